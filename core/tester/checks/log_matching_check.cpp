#include "checks/log_matching_check.h"

#include <algorithm>

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

namespace {

Failure two_commands_for_one_entry(const Moment& now, const Message& second, const WireEntry& entry) {
  const Message& first = now.transcript.message(entry.first_message);
  const int64_t command = second.raft.entries[entry.index - *second.raft.log_index - 1].command;
  FailureBuilder failure(now.transcript, RaftCheck::log_matching, second.from);
  failure.verdict("Two different commands, ", entry.command, " and ", command, ", were sent as entry ",
                  entry.index, " of term ", entry.term, ".");
  failure.rule(
      "A leader creates at most one entry for an index in its term, and never changes it (Raft paper, "
      "§5.3).");
  failure.advice(
      "Check the role, choose the index and append the entry in one critical section. Persist the entry "
      "before "
      "sending it, and copy the entries into a request instead of sharing the log's memory.");
  failure.lesson(lessons::kLogRepair);
  failure.step(
      first.sent, concat(now.name(first.from), " sends ", payload_text(first), " to ", now.name(first.to)),
      concat("Entry ", entry.index, " of term ", entry.term, " has ", command_text(entry.command), "."));
  failure.step(now.index,
               concat(now.name(second.from), " sends ", payload_text(second), " to ", now.name(second.to)),
               concat("Here the same entry has ", command_text(command), "."));
  failure.blame(second);
  failure.remark(RaftField::entries, concat("entry ", entry.index, " had ", command_text(entry.command)),
                 true);
  return failure.finish();
}

/// Whether the receiver of an AppendEntries with entries certainly lacks the entry before them.
bool lacks_previous_entry(const Evidence& evidence, const Message& append) {
  if (!evidence.wire_is_complete()) return false;
  // An entry that no request has carried may be the dummy.
  const WireEntry* previous = evidence.wire().find(*append.raft.log_index, *append.raft.log_term);
  return previous != nullptr && previous->term > 0 && !contains(evidence.receivers(*previous), append.to);
}

bool stores_entries_of(const Evidence& evidence, const Message& append) {
  return std::any_of(append.raft.entries.begin(), append.raft.entries.end(), [&](const LogEntry& entry) {
    return contains(evidence.commands().facts(entry.command).stored, append.to);
  });
}

Failure accepted_without_previous_entry(const Moment& now, const Message& reply) {
  const Message& append = now.request_of(reply);
  const int64_t index = *append.raft.log_index;
  const int64_t term = *append.raft.log_term;
  const std::string name = now.name(append.to);
  FailureBuilder failure(now.transcript, RaftCheck::log_matching, append.to);
  failure.verdict(name, " accepted ", payload_text(append), ", although it never received entry ", index,
                  " of term ", term, ", which comes just before.");
  failure.rule(
      "A follower refuses AppendEntries unless its log has an entry at prevLogIndex whose term is "
      "prevLogTerm (Raft "
      "paper, Figure 2 and §5.3).");
  failure.advice(
      "Refuse if the log is too short, and also if the term at prevLogIndex differs. After a snapshot, take "
      "its "
      "offset into account.");
  failure.lesson(lessons::kLogRepair);
  failure.same_bug_as("R3.previous");
  failure.step(append.sent, concat(now.name(append.from), " sends ", payload_text(append), " to ", name),
               concat("The previous entry is entry ", index, " of term ", term, "."));
  failure.step(reply.sent, concat(name, " replies with success"),
               "No message has brought it that previous entry.");
  failure.step(now.index, concat(name, " stores ", payload_text(append)),
               "Its log differs from the leader's before that.");
  failure.blame(append);
  failure.remark(RaftField::log_index, concat(name, " has to check this entry"));
  failure.remark(RaftField::log_term, concat(name, " has no such entry ", index), true);
  return failure.finish();
}

}  // namespace

std::optional<Failure> LogMatchingCheck::observe(const Moment& now) {
  const Evidence& evidence = now.evidence;
  if (!evidence.wire().reliable()) return std::nullopt;
  if (const Message* append = now.sent(RaftType::append)) {
    const WireEntry* earlier = evidence.wire().contradicted();
    if (earlier == nullptr) return std::nullopt;
    return two_commands_for_one_entry(now, *append, *earlier);
  }

  if (const Message* reply = now.sent(RaftType::append_reply)) {
    const Message& append = now.request_of(*reply);
    if (reply->raft.accepted != true || append.raft.entries.empty()) return std::nullopt;
    const bool took_none = reply->raft.log_index && reply->raft.log_index <= append.raft.log_index;
    if (took_none || !lacks_previous_entry(evidence, append)) return std::nullopt;
    if (!evidence.commands().logs_readable() || stores_entries_of(evidence, append))
      return accepted_without_previous_entry(now, *reply);
    suspect_replies_[reply->from - 1] = reply->id;
  } else if (now.event.type == EventType::state && suspect_replies_[now.server() - 1] != 0) {
    const Message& suspect = now.transcript.message(suspect_replies_[now.server() - 1]);
    const Message& append = now.request_of(suspect);
    if (stores_entries_of(evidence, append) && lacks_previous_entry(evidence, append))
      return accepted_without_previous_entry(now, suspect);
  }
  return std::nullopt;
}

}  // namespace paxoscope::testing::checks
