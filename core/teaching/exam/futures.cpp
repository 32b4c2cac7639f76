// Kind 13: after a leader change, is a future resolved, cancelled or still open?
#include "base/text.h"
#include "exam/kinds.h"
#include "exam/omnipaxos_draft.h"

namespace paxoscope::exam {

namespace {

enum class FutureOutcome : uint8_t { resolved, cancelled, open };

/// Returns what the client of the newest proposal has been told. All earlier proposals must have ended.
FutureOutcome newest_outcome(const Draft& run) {
  const History& history = run.world().history();
  const HistoryEventKind last = history.at(history.length()).kind;
  if (last == HistoryEventKind::ok) return FutureOutcome::resolved;
  return last == HistoryEventKind::failed ? FutureOutcome::cancelled : FutureOutcome::open;
}

/// Heals the network, and runs until the future has had time to settle.
void heal_and_settle(Draft& run, ServerId leader, ServerSet all) {
  run.act("heal all");
  for (const ServerId id : servers_in(all & ~server_bit(leader)))
    run.act(concat("reconnect ", server_label(id), "-", server_label(leader)));
  run.settle();
}

std::string why_open(const std::string& proposer, bool synchronized) {
  return synchronized
             ? "Only a minority has accepted the new log, so a later leader may still adopt a different one."
             : concat(
                   proposer,
                   " has not received the new log. Regardless of what the others know, it has no proof yet.");
}

}  // namespace

bool draw_future(Rng& rng, Level level, Question& question) {
  const auto outcome = static_cast<FutureOutcome>(wanted(question, 3));
  // With three servers, an old leader that can promise is still quorum-connected, and nobody takes over.
  const uint32_t servers = by_level(level, 5, 5, 7), majority = servers / 2 + 1;
  const ServerSet all = all_servers(servers);
  const ServerId first = pick(rng, all), proposer = pick(rng, all);
  const ServerId second = pick(rng, all & ~server_bit(first));
  const ServerSet holders =
      server_bit(first) | pick_set(rng, all & ~server_bit(first), rng.below(majority - 1));
  const ServerSet voters = pick_set(rng, all & ~server_bit(second), majority - 1);
  const bool only_minority = level != Level::easy && rng.below(3) == 0;
  const ServerSet synchronized =
      server_bit(second) | (only_minority ? pick_set(rng, voters, rng.below(majority - 1)) : voters);

  Draft run = start_omnipaxos(question, "Resolved, cancelled or unsettled?", servers, first);
  for (uint64_t earlier = rng.below(4); earlier > 0; --earlier)
    run.act(concat("propose ", server_label(first), " y=", earlier));
  run.settle();
  propose_to_minority(run, proposer, first, holders);
  const Epoch old_ballot = run.host(first).facts.leads;
  if (!take_over(run, second, server_bit(second) | voters)) return false;
  connect_star(run, second, synchronized);
  run.settle();
  if (newest_outcome(run) != outcome) return false;
  // Whether this proposer has heard that a majority has the new log would depend on an optimization.
  if (question.textbook && outcome == FutureOutcome::open && !only_minority &&
      contains(synchronized, proposer))
    return false;

  const std::string name = server_label(proposer);
  question.text = concat("In OmniPaxos, what is the state of **", name, "**'s future for `x=1`?");
  question.detail = concat(
      name, " proposed it in ballot ", epoch_label(old_ballot), ". The log of the new ballot, ",
      epoch_label(run.host(second).facts.leads), ", has been accepted only by ", listed_servers(synchronized),
      ". All replies to that ballot's leader have arrived, no messages are in flight, and "
      "nothing is retried.");
  if (question.textbook) question.detail += concat(" ", find_kind(question.kind)->origin);
  question.options = {{"Resolved", outcome == FutureOutcome::resolved},
                      {"Cancelled", outcome == FutureOutcome::cancelled},
                      {"Still unsettled", outcome == FutureOutcome::open}};
  question.at = run.moment();
  if (outcome == FutureOutcome::open) {
    question.answer = "The future is still unsettled.";
    question.rule = why_open(name, contains(synchronized, proposer));
    heal_and_settle(run, second, all);
  } else if (outcome == FutureOutcome::resolved) {
    question.answer = "The future is resolved.";
    question.rule = concat("The new leader adopted a log with x=1. A majority has accepted it, and ", name,
                           " has learned that the entry is decided.");
  } else {
    question.answer = "The future is cancelled.";
    question.rule = concat(name, " knows that a majority has accepted a higher ballot's log without x=1. ",
                           "Every later leader builds on that log.");
  }
  question.proofs = {
      {outcome == FutureOutcome::open ? "The links recover" : "The leader change", run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
