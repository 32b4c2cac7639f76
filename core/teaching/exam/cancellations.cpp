// Kind 24: does a proposer know enough to cancel its future?
#include "base/text.h"
#include "exam/kinds.h"
#include "exam/omnipaxos_draft.h"

namespace paxoscope::exam {
namespace {

enum CancellationVerdict : uint8_t { kMayCancel, kStillDecidable, kLacksProof };

struct CancellationWording {
  const char* option;
  const char* answer;
  const char* rule;
};

constexpr CancellationWording kCancellationWordings[] = {
    {"Yes, it has proof", "Yes: `x=1` can never be decided, and it has proof.",
     "A Decide in the new ballot shows that a majority has accepted that ballot's log, which lacks x=1. "
     "Every "
     "later leader builds on that log."},
    {"No, x=1 can still be decided", "No: `x=1` can still be decided.",
     "No majority has accepted a newer log without x=1, so a leader can still adopt a log that contains it."},
    {"No, x=1 is lost, but it cannot know", "No: `x=1` is lost, but the proposer has no proof.",
     "A majority has accepted a newer log without x=1, but only a message can tell the proposer so. Neither "
     "a Prepare nor an AcceptSync from before then does."}};

/// Describes the last that `proposer` has heard from the leader of `ballot`.
const char* proposer_knowledge(const Draft& run, ServerId proposer, ServerId leader, const Epoch& ballot) {
  if (run.host(proposer).facts.promised != ballot) return "has received nothing in that ballot";
  if (accepted_ballot(run, proposer) != ballot)
    return "has promised that ballot, but has not received its log";
  return run.host(proposer).facts.decided == run.host(leader).facts.length
             ? "has received that ballot's log, and a Decide for y=9"
             : "has received that ballot's log, but no word of who else has";
}

}  // namespace

bool draw_cancellation(Rng& rng, Level level, Question& question) {
  const uint64_t verdict = wanted(question, 3);
  const uint32_t servers = by_level(level, 5, 5, 7), majority = servers / 2 + 1;
  const ServerSet all = all_servers(servers);
  const ServerId first = pick(rng, all), second = pick(rng, all & ~server_bit(first));
  // A leader knows more than its messages say, so the proposer is neither of them.
  const ServerId proposer = pick(rng, all & ~server_bit(first) & ~server_bit(second));
  const ServerSet holders =
      server_bit(first) | pick_set(rng, all & ~server_bit(first), rng.below(majority - 1));
  const ServerSet voters =
      pick_set(rng, all & ~server_bit(second) & ~server_bit(first), rng.between(majority - 1, majority));
  const ServerSet synchronized =
      server_bit(second) | (verdict == kStillDecidable ? pick_set(rng, voters, rng.below(majority - 1))
                                                       : pick_set(rng, voters, majority - 1));

  Draft run = start_omnipaxos(question, "May the future be cancelled?", servers, first);
  for (uint64_t earlier = rng.below(by_level(level, 2, 4, 4)); earlier > 0; --earlier)
    run.act(concat("propose ", server_label(first), " y=", earlier));
  run.settle();
  propose_to_minority(run, proposer, first, holders);
  const Epoch old_ballot = run.host(first).facts.leads;
  if (!take_over(run, second, server_bit(second) | voters)) return false;
  const Epoch ballot = run.host(second).facts.leads;
  const std::string name = server_label(proposer), leader = server_label(second);
  connect_star(run, second, synchronized);
  run.act(concat("propose ", leader, " y=9"));
  if (verdict != kMayCancel && contains(synchronized, proposer)) {
    while (accepted_ballot(run, proposer) != ballot && run.busy() && run.step()) continue;
    run.act(concat("cut ", leader, ">", name));
  }
  run.settle();
  if (run.busy() || is_known_decided(run, "x=1")) return false;

  const History& history = run.world().history();
  bool cancelled = false;
  for (uint64_t i = 1; i <= history.length(); ++i)
    cancelled |= history.at(i).kind == HistoryEventKind::failed;
  if (cancelled != (verdict == kMayCancel) || holders_of(run, "x=1") == 0) return false;
  const std::optional<AdoptionTrials> trials = try_every_majority(run, second, "x=1");
  if (!trials || trials->kept.has_value() != (verdict == kStillDecidable)) return false;

  question.text = concat("In OmniPaxos, may **", name, "** cancel its future for `x=1` yet?");
  question.detail =
      concat(name, " proposed it in ballot ", epoch_label(old_ballot), ". Now ", leader, " leads ballot ",
             epoch_label(ballot), ", and ", name, " ", proposer_knowledge(run, proposer, second, ballot),
             ". Any other message to it was lost.");
  if (question.textbook) question.detail += concat(" ", find_kind(question.kind)->origin);
  for (const CancellationWording& wording : kCancellationWordings)
    question.options.push_back({wording.option, &wording == &kCancellationWordings[verdict]});
  question.answer = kCancellationWordings[verdict].answer;
  question.rule = kCancellationWordings[verdict].rule;
  question.at = run.moment();
  question.proofs = {{trials->kept ? "The next leader decides x=1" : "The next leader's log lacks x=1",
                      (trials->kept ? trials->kept : trials->dropped)->run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
