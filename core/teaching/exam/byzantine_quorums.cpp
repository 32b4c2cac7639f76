// Kind 14: quorum sizes with Byzantine servers. The answer comes from attacking a PBFT cluster that uses
// these quorums, once with silence and once with equivocation.
#include <algorithm>
#include <set>

#include "base/quantity.h"
#include "base/text.h"
#include "exam/kinds.h"
#include "exam/pbft_draft.h"

namespace paxoscope::exam {
namespace {

/// The traitors are the first servers, so they include the primary.
struct QuorumCase {
  uint32_t servers = 0;
  uint32_t traitors = 0;
  uint32_t quorum = 0;  ///< At least a majority.
};

struct AttackResult {
  bool succeeded = false;
  Moment end;
};

/// PBFT derives its quorum from the number of faults that it is told to tolerate, so this sets that number to
/// get the wanted size. A bare majority of an odd cluster also needs the switch that subtracts one.
Draft cluster_with_traitors(const QuorumCase& sizes) {
  const uint32_t tolerated = 2 * sizes.quorum - sizes.servers - 1;
  Draft run({.title = "Byzantine quorums",
             .protocol = "pbft",
             .servers = sizes.servers,
             .cluster = concat("[byzantine]\ntolerated = ", std::max(tolerated, 1U),
                               "\nreplies = ", sizes.traitors + 1, "\n"),
             .head = tolerated == 0 ? "without = [\"Z1.size\"]\n" : ""},
            1);
  for (const ServerId id : servers_in(all_servers(sizes.traitors))) run.act("byzantine " + server_label(id));
  return run;
}

/// The traitors cast no votes. The attack succeeds if a request that reaches all servers does not commit.
AttackResult attack_with_silence(const QuorumCase& sizes) {
  Draft run = cluster_with_traitors(sizes);
  for (const ServerId id : servers_in(all_servers(sizes.traitors)))
    for (const char* vote : {"Prepare", "Commit"})
      run.act(concat("withhold every ", vote, " ", server_label(id), ">all"));
  run.act("propose A x=1");
  run.settle();
  return {run.host(sizes.servers).facts.decided == 0, run.moment()};
}

/// The traitors support x=1 at one half of the correct servers and y=2 at the other. The attack succeeds if
/// both halves commit. No other division does better, because the smaller half must reach a quorum too.
AttackResult attack_with_equivocation(const QuorumCase& sizes) {
  Draft run = cluster_with_traitors(sizes);
  const ServerId first_correct = sizes.traitors + 1;
  const ServerId first_misled = sizes.servers - (sizes.servers - sizes.traitors) / 2 + 1;
  sign_without_sending(run, "y=2");
  for (const ServerId traitor : servers_in(all_servers(sizes.traitors)))
    for (ServerId id = first_misled; id <= sizes.servers; ++id)
      run.act(concat("lie every message ", server_label(traitor), ">", server_label(id), " request y=2"));
  run.act("propose A x=1");
  run.settle();
  const World::Host& one = run.host(first_correct);
  const World::Host& other = run.host(sizes.servers);
  const bool both_committed = one.facts.decided > 0 && other.facts.decided > 0;
  return {both_committed && one.storage().identity(1) != other.storage().identity(1), run.moment()};
}

std::string cluster_sentence(const QuorumCase& sizes) {
  return concat("PBFT runs on ", sizes.servers, " servers, and ",
                sizes.traitors == 1 ? "one" : concat("up to ", sizes.traitors), " of them may be Byzantine.");
}

std::string overlap_sentence(const QuorumCase& sizes, bool safe) {
  return concat("Two quorums of ", sizes.quorum, safe ? " share at least " : " may share just ",
                quantity(2 * sizes.quorum - sizes.servers, "server"),
                safe ? ", so they share a correct one." : ", so they may share no correct one.");
}

void ask_for_smallest_quorum(QuorumCase sizes, Question& question) {
  const uint32_t majority = sizes.servers / 2 + 1;
  for (sizes.quorum = majority;; ++sizes.quorum) {
    const AttackResult attack = attack_with_equivocation(sizes);
    question.proofs.push_back({concat("Quorum of ", sizes.quorum), attack.end});
    if (!attack.succeeded) break;
    PAXO_ASSERT(sizes.quorum < sizes.servers);
  }
  // The last two runs show where safety begins.
  if (question.proofs.size() > 2) question.proofs.erase(question.proofs.begin(), question.proofs.end() - 2);
  const std::set<uint32_t> offered = {majority, 2 * sizes.traitors + 1, sizes.quorum - 1, sizes.quorum,
                                      std::min(sizes.quorum + 1, sizes.servers)};
  for (const uint32_t size : offered)
    question.options.push_back({.words = quantity(size, "server"),
                                .right = size == sizes.quorum,
                                .proof = size < sizes.quorum ? 0 : question.proofs.size() - 1});
  question.text = cluster_sentence(sizes) + " What is the smallest safe quorum?";
  question.detail =
      "Safe means that correct servers never commit different requests at one index. Ignore progress.";
  question.answer = concat("The smallest safe quorum is ", sizes.quorum, ".");
  question.rule = concat(overlap_sentence(sizes, true),
                         " Quorums of q out of n overlap in 2q − n servers, which must exceed f.");
  question.at = cluster_with_traitors(sizes).moment();
}

void ask_about_given_quorum(const QuorumCase& sizes, Question& question) {
  const AttackResult equivocation = attack_with_equivocation(sizes);
  const AttackResult silence = attack_with_silence(sizes);
  const bool safe = !equivocation.succeeded;
  const bool live = !silence.succeeded;
  question.proofs = {{"Equivocation", equivocation.end}, {"Silence", silence.end}};
  const size_t telling_proof = safe && !live ? 1 : 0;
  question.options = {{.words = "Safe and live", .right = safe && live, .proof = telling_proof},
                      {.words = "Safe, but not live", .right = safe && !live, .proof = 1},
                      {.words = "Live, but not safe", .right = !safe && live, .proof = telling_proof},
                      {.words = "Neither safe nor live", .right = !safe && !live, .proof = telling_proof}};
  question.text = concat(cluster_sentence(sizes), " Are quorums of ", sizes.quorum, " safe and live?");
  question.detail =
      "Safe: correct servers never disagree. Live: requests can commit without any traitor's vote.";
  question.answer = std::find_if(question.options.begin(), question.options.end(),
                                 [](const Option& option) { return option.right; })
                        ->words +
                    ".";
  question.rule = concat(overlap_sentence(sizes, safe), " The ", sizes.servers - sizes.traitors,
                         " correct servers ", live ? "can" : "cannot", " form a quorum by themselves.");
  question.at = cluster_with_traitors(sizes).moment();
}

}  // namespace

bool draw_byzantine_quorums(Rng& rng, Level level, Question& question) {
  // Each level has more than kMostQuestions different cases.
  QuorumCase sizes;
  sizes.servers = static_cast<uint32_t>(rng.between(by_level(level, 3, 4, 7), by_level(level, 9, 9, 10)));
  sizes.traitors =
      1 + static_cast<uint32_t>(rng.below(std::min(by_level(level, 2, 3, 4), (sizes.servers - 1) / 2)));
  if (wanted(question, 3) == 0) {
    ask_for_smallest_quorum(sizes, question);
    return true;
  }
  sizes.quorum = static_cast<uint32_t>(rng.between(sizes.servers / 2 + 1, sizes.servers));
  ask_about_given_quorum(sizes, question);
  return true;
}

}  // namespace paxoscope::exam
