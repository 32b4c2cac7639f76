#include "checks/completeness_check.h"

#include "checks/entry_names.h"
#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

namespace {

/// Adds the last vote that the leader received from a server that once had the command.
void add_decisive_vote(const Moment& now, FailureBuilder& failure, int64_t term, int64_t command) {
  for (EventIndex i = now.index; i-- > 0;) {
    const Event& event = now.transcript.events[i];
    if (event.type != EventType::delivered) continue;
    const Message& vote = now.transcript.message(event.message);
    if (vote.raft.type != RaftType::vote_reply || vote.raft.accepted != true || vote.to != now.server() ||
        now.request_of(vote).raft.term != term ||
        !contains(now.evidence.commands().holders(command), vote.from))
      continue;
    return failure.step(vote.sent,
                        concat(now.name(vote.from), " votes for ", now.name(vote.to), " in term ", term),
                        concat("It had received ", command_text(command), "."));
  }
}

/// `evidence` says how we know that the leader lacks the command.
FailureBuilder incomplete_leader(const Moment& now, int64_t term, int64_t command,
                                 const std::string& evidence) {
  const CommandFacts& facts = now.evidence.commands().facts(command);
  const std::string name = now.name(now.server());
  const Event& commit = now.transcript.events[facts.applied];
  const std::string applier = now.name(commit.server);
  const bool answered = commit.type == EventType::answered, announced = commit.type == EventType::sent;
  const std::string entry = EntryNames(now.transcript, now.evidence).entry(command, facts.applied_index);
  FailureBuilder failure(now.transcript, RaftCheck::leader_complete, now.server());
  failure.verdict(name, " leads term ", term, " without ", entry, " (", command_text(command), "), which ",
                  applier, " had already ",
                  answered    ? "confirmed to a client."
                  : announced ? "announced as committed."
                              : "applied.");
  failure.rule(
      "A committed entry is in the log of every leader of a later term (Raft paper, Figure 3 and §5.4).");
  failure.advice(
      "Either a voter did not compare the logs correctly, or the entry was committed too early, or a server "
      "lost it. "
      "Check the up-to-date test, that only entries of the current term are committed by counting, and that "
      "the "
      "leader too persists its new entries.");
  failure.lesson(lessons::kElectionRestriction);
  failure.step(facts.applied,
               concat(applier,
                      answered    ? " confirms"
                      : announced ? " commits"
                                  : " applies",
                      " ", entry),
               concat("It has ", command_text(command), ", and is committed."));
  if (contains(facts.had, now.server()) && now.evidence.server(now.server()).restarted_since(facts.applied))
    failure.restart_steps(now.evidence, now.server(), "It reads its persisted state.");
  add_decisive_vote(now, failure, term, command);
  failure.leadership_step(now.index, now.server(), term, evidence);
  return failure;
}

}  // namespace

std::optional<Failure> CompletenessCheck::observe(const Moment& now) {
  const Evidence& evidence = now.evidence;
  const CommandTracker& commands = evidence.commands();
  if (const WireEntry* entry = evidence.wire().entry_of(evidence.newly_committed()))
    applied_commands_.try_emplace(entry->index, entry->command);

  const std::optional<int64_t> term = evidence.claimed_term();
  // A node's snapshot does not say which commands it covers.
  if (!term || (now.transcript.front_end.clients && !evidence.wire_is_complete())) return std::nullopt;
  const bool shows_log =
      now.event.type == EventType::state && now.event.state->log && commands.logs_keep_applied();
  const bool elected = evidence.leader_of(*term)->event == now.index && commands.visible_in_messages();
  if (shows_log || elected)
    for (const int64_t command : commands.applied()) {
      const CommandFacts& facts = commands.facts(command);
      if (facts.applied_term >= *term || evidence.snapshot_covers(now.server(), command)) continue;
      if (elected && !contains(facts.received, now.server()))
        return incomplete_leader(now, *term, command, "It has never received that entry.").finish();
      if (shows_log && !contains(facts.stored, now.server()))
        return incomplete_leader(now, *term, command, "That entry is in neither its log nor its snapshot.")
            .finish();
    }
  const Message* append = now.sent(RaftType::append);
  return append != nullptr ? check_entries(now, *append) : std::nullopt;
}

std::optional<Failure> CompletenessCheck::check_entries(const Moment& now, const Message& append) const {
  if (append.raft.entries.empty() || !now.evidence.wire().reliable()) return std::nullopt;
  const int64_t first = *append.raft.log_index + 1;
  const auto end = applied_commands_.upper_bound(last_index_of(append));
  for (auto applied = applied_commands_.lower_bound(first); applied != end; ++applied) {
    const int64_t command = applied->second;
    const int64_t sent = append.raft.entries[applied->first - first].command;
    if (sent == command || now.evidence.commands().facts(command).applied_term >= *append.raft.term ||
        now.evidence.wire().entry_of(command) == nullptr)
      continue;
    FailureBuilder failure = incomplete_leader(
        now, *append.raft.term, command, concat("It sends ", command_text(sent), " in that entry's place."));
    failure.blame(append);
    failure.remark(RaftField::entries, concat("entry ", applied->first, " must have ", command_text(command)),
                   true);
    return failure.finish();
  }
  return std::nullopt;
}

}  // namespace paxoscope::testing::checks
