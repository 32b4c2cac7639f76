#include "checks/follower_commit.h"

#include "checks/entry_names.h"

namespace paxoscope::testing::checks {

bool explain_follower_commit(const Moment& now, const Event& applied, FailureBuilder& failure) {
  const Evidence& evidence = now.evidence;
  if (!evidence.wire().reliable()) return false;
  // A deposed leader may never have sent the entry, so that only Start() has told us its index and term.
  const EventIndex proposed = evidence.commands().facts(applied.command).proposed;
  const WireEntry* entry = evidence.wire().entry_of(applied.command);
  if (entry == nullptr && proposed == kNever) return false;
  const int64_t index = entry != nullptr ? entry->index : applied.index;
  const int64_t term = entry != nullptr ? entry->term : now.transcript.events[proposed].term;

  const Message* cause = nullptr;
  for (EventIndex i = evidence.server(applied.server).started; i < now.index && cause == nullptr; ++i) {
    const Event& event = now.transcript.events[i];
    if (&event == &applied) break;
    if (event.type != EventType::delivered) continue;
    const Message& append = now.transcript.message(event.message);
    if (append.to != applied.server || !(append.raft.leader_commit >= index) || !(append.raft.term > term))
      continue;
    const MessageId reply = evidence.message(append.id).reply;
    const bool refused = reply != 0 && now.transcript.message(reply).raft.accepted == false;
    if (!refused || event.time_us == applied.time_us) cause = &append;
  }
  if (cause == nullptr) return false;
  const WireEntry* leaders = evidence.wire().sent_by_leader(*cause->raft.term, index);
  if (leaders != nullptr && leaders->command == applied.command) return false;

  const std::string name = now.name(applied.server);
  const bool stops_short = cause->raft.log_index && last_index_of(*cause) < index;
  // The story may number entries as the service does, so an index from a message would mislead.
  const bool numbered = !EntryNames(now.transcript, evidence).differ();
  failure.step(now.arrival(*cause),
               numbered ? concat(name, " hears that index ", *cause->raft.leader_commit, " is committed")
                        : concat(name, " hears the leader's commit index"),
               concat("That refers to ", now.name(cause->from), "'s log, not to ", name, "'s entry of term ",
                      term, "."));
  failure.advice(
      "A follower may advance commitIndex only after the prevLogIndex check has passed, also in a heartbeat, "
      "and only "
      "to min(leaderCommit, prevLogIndex + number of entries). Its log may have stale entries beyond that.");
  failure.lesson(lessons::kLogRepair);
  failure.blame(*cause);
  if (stops_short) {
    failure.remark(RaftField::log_index,
                   numbered ? concat("the request vouches only up to index ", last_index_of(*cause))
                            : concat("the request ends before ", command_text(applied.command)));
    failure.same_bug_as("R6.last_new");
  }
  failure.remark(
      RaftField::leader_commit,
      concat(name, "'s entry ", numbered ? concat(index) : concat("with ", command_text(applied.command)),
             " is not the leader's"),
      true);
  return true;
}

}  // namespace paxoscope::testing::checks
