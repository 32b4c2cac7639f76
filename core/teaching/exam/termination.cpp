// Kind 22: how does three-phase commit's termination protocol end a transaction?
#include <optional>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {
namespace {

struct TerminationEnding {
  const char* option;
  const char* rule;
};

/// Harder levels draw from more of these.
enum TerminationEndingId : uint8_t { kAllCommit, kAllAbort, kOutcomesSplit, kAllBlock };
constexpr TerminationEnding kTerminationEndings[] = {
    {"They all commit",
     "A backup coordinator commits if it, or any operational server that it reaches, is pre-committed."},
    {"They all abort",
     "A backup coordinator aborts if every operational server that it reaches is in doubt. A server that has "
     "crashed does not count."},
    {"Some commit and others abort",
     "Each side takes the other for crashed and applies the termination rule alone. Only a side with an "
     "operational, pre-committed server commits."},
    {"They all block",
     "A restarted server may have missed the decision. With no operational server left, it must wait for "
     "those that are down."}};

/// The running servers, by how the transaction has ended for them.
struct TerminationOutcomes {
  ServerSet committed = 0, aborted = 0, blocked = 0;

  explicit TerminationOutcomes(const Draft& run) {
    for (const ServerId id : servers_in(run.running())) {
      const World::Host& host = run.host(id);
      (host.facts.decided == 0                 ? blocked
       : host.storage().at(1)->label().empty() ? aborted
                                               : committed) |= server_bit(id);
    }
  }

  /// Returns nothing if only some of the servers block.
  std::optional<TerminationEndingId> ending() const {
    if (blocked != 0) return (committed | aborted) == 0 ? std::optional(kAllBlock) : std::nullopt;
    return aborted == 0 ? kAllCommit : committed == 0 ? kAllAbort : kOutcomesSplit;
  }
};

/// Returns " B commits." or " B and C commit.", or nothing for no servers.
std::string sentence_about(ServerSet servers, const char* singular, const char* plural) {
  return servers == 0
             ? ""
             : concat(" ", listed_servers(servers), " ", count_of(servers) == 1 ? singular : plural, ".");
}

}  // namespace

bool draw_termination(Rng& rng, Level level, Question& question) {
  const auto servers = static_cast<uint32_t>(by_level(level, 4, 5, 6) + rng.below(2));
  const ServerSet all = all_servers(servers), participants = all & ~server_bit(1);
  const auto up_to = [&rng](uint32_t most, ServerSet from) {
    return pick_set(rng, from, static_cast<uint32_t>(rng.below(most + 1)));
  };
  const ServerSet pre_committed = up_to(3, participants);
  const ServerSet running = participants & ~up_to(servers - 3, participants);
  const ServerSet restarted = level == Level::hard ? up_to(2, running) : 0;
  const ServerSet cut_off = level == Level::easy ? 0 : up_to(count_of(running) / 2, running);

  Draft run({.title = "How does the transaction end?",
             .protocol = "3pc",
             .servers = servers,
             .election_timeout = "400ms"},
            1);
  run.act(concat("propose A x=", rng.between(1, 9)));
  run.pass(25'000);  // The votes are in, and PreCommit is in flight.
  for (const ServerId id : servers_in(participants & ~pre_committed))
    run.act("lose PreCommit A>" + server_label(id));
  run.act("crash A");
  run.settle();
  for (const ServerId id : servers_in((participants & ~running) | restarted))
    run.act("crash " + server_label(id));
  if (cut_off != 0) run.act(concat("partition ", letters(cut_off), "|", letters(all & ~cut_off)));
  for (const ServerId id : servers_in(restarted)) run.act("restart " + server_label(id));
  run.settle();
  question.at = run.moment();

  while (TerminationOutcomes(run).blocked != 0 && run.step(2'000'000)) continue;
  const TerminationOutcomes outcomes(run);
  const uint64_t ending = wanted(question, by_level(level, 2, 3, 4));
  if (outcomes.ending() != static_cast<TerminationEndingId>(ending)) return false;

  question.text =
      "In three-phase commit without quorums, what do the running servers do with the transaction?";
  question.detail =
      concat("Participants B to ", server_label(servers), " voted Yes. The coordinator, A, crashed ",
             pre_committed == 0 ? "before sending PreCommit"
                                : "after sending PreCommit to " + listed_servers(pre_committed),
             ".", sentence_about(participants & ~running, "is down too", "are down too"),
             sentence_about(restarted, "has since crashed and restarted", "have since crashed and restarted"),
             sentence_about(cut_off, "is partitioned from the rest", "are partitioned from the rest"),
             " Nothing is repaired.");
  for (const TerminationEnding& one : kTerminationEndings)
    question.options.push_back({one.option, &one == &kTerminationEndings[ending]});
  question.answer = concat(sentence_about(outcomes.committed, "commits", "commit"),
                           sentence_about(outcomes.aborted, "aborts", "abort"),
                           sentence_about(outcomes.blocked, "blocks", "block"))
                        .substr(1);
  question.rule = kTerminationEndings[ending].rule;
  question.proofs.push_back({"The termination protocol runs", run.moment()});
  return true;
}

}  // namespace paxoscope::exam
