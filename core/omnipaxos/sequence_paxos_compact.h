// Sequence Paxos, trimming and snapshots: what may go, what stands for it, and how a server that lacks it catches up.
// Part of sequence_paxos.h.
#pragma once

namespace paxoscope::omnipaxos {

template <class T, PaxosState State>
Result<void> SequencePaxos<T, State>::take_snapshot(LogIndex index) {
  if (!StateOf<T>::exists) return fail("this entry type does not support snapshots");
  if (!has_state()) return fail("the log was trimmed without a snapshot, so no snapshot can be taken here");
  const LogIndex most = decided_before_stop();
  if (index > most)
    return fail(concat("a snapshot can cover only decided entries, which end at index ", most));
  const LogIndex upto = index == 0 ? most : index;
  if (upto <= storage_.log.trimmed_to()) return fail("there are no new entries since the last snapshot");
  compact(upto, true);
  return {};
}

template <class T, PaxosState State>
LogIndex SequencePaxos<T, State>::decided_everywhere() const {
  LogIndex least = std::min(durable_decided_, decided_before_stop());
  for (const Follower& follower : leader_.followers) least = std::min(least, follower.durable_decided);
  return least;
}

/// What all members have durably decided no server of this configuration will ever ask for.
template <class T, PaxosState State>
Result<void> SequencePaxos<T, State>::compact_everywhere(LogIndex index, bool keep_state) {
  if (!leading_ || phase_ != Phase::accept) return fail("only the leader can do this, because only it knows what every member has decided");
  if (keep_state && !has_state()) return fail("the log was trimmed without a snapshot, so no snapshot can be taken here");
  if (!keep_state && stopped()) return fail("cannot trim during a reconfiguration: new members may still need the log");
  const LogIndex most = decided_everywhere();
  if (index > most)
    return fail(concat("not every member is known to have decided beyond index ", most));
  const LogIndex upto = index == 0 ? most : index;
  if (upto <= storage_.log.trimmed_to()) return fail("no new entries have been decided by every member");
  compact(upto, keep_state);
  for (const Follower& follower : leader_.followers) send_to<Compact>(ready_, follower.id, upto, keep_state);
  return {};
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_compact(ServerId from, const Compact& m) {
  // Between a promise and its AcceptSync, what the promise said of the own log still has to be true.
  PAXO_LINE(lines_, "compact-request.on", "{}", m.index);
  if (PAXO_IF(lines_, "compact-request.phase", phase_ == Phase::prepare, "{}", phase_name(phase_))) {
    const bool lacks_trimmed =
        !m.keep_state && m.index > values().decided && from == values().promised.server;
    if (PAXO_IF(lines_, "compact-request.lost", lacks_trimmed && !leading_, "{} > {}", m.index,
                values().decided) &&
        !std::exchange(stranded_, true))
      note(Rule::C8,
           "{s} cannot catch up: it has lost its disk, and {0} has trimmed the log up to index {1} without a "
           "snapshot",
           {note_server("leader", from), note_index("trimmed up to", m.index)});
    PAXO_LINE(lines_, "compact-request.return", "");
    return;
  }
  const LogIndex upto = std::min(m.index, decided_before_stop());
  // C10: until a quorum has accepted this ballot's log, a stop-sign that the log lacks may still be chosen.
  const bool discards_log = !m.keep_state && !storage_.snapshot && upto != 0;
  if (PAXO_RULE(lines_, "compact-request.needed", on(Switch::C10_keep),
                discards_log && (!sync_decided_ || adds_members(values().stop)), ""))
    return;
  PAXO_LINE(lines_, "compact-request.compact", "{}", upto);
  if (upto > storage_.log.trimmed_to()) compact(upto, m.keep_state);
}

/// Snapshot, trimmed log and trimmed shadow log are one write.
template <class T, PaxosState State>
void SequencePaxos<T, State>::compact(LogIndex index, bool keep_state) {
  PAXO_ASSERT(index <= values().decided && index > storage_.log.trimmed_to());
  stirred_ = true;
  // What has a state keeps it.
  SnapshotRef<T> snapshot = summed_up(index, keep_state || storage_.snapshot);
  PAXO_LINE(lines_, "compact.on", "{}", index);
  PAXO_LINE(lines_, "compact.state", snapshot->has_state ? "snapshot" : "trimmed");
  if (PAXO_TRACING(lines_)) trace_records(snapshot->proposers, index);
  PAXO_LINE(lines_, "compact.drop", "{}..{}", storage_.log.trimmed_to() + 1, index);
  storage_.snapshot = std::move(snapshot);
  storage_.log.trim(index);
  storage_.attempts.trim(index);
  note(Rule::P11, storage_.snapshot->has_state ? "{s} compacts its log up to index {0} into a snapshot"
                                               : "{s} trims its log up to index {0}: every member has decided those entries",
       {note_index("up to", index), note_index("decided index", values().decided),
        note_index("log length", storage_.log.length())});
  commit_log();
}

/// Replaces the log up to the snapshot's index; what comes after it is gone too. The caller commits.
template <class T, PaxosState State>
bool SequencePaxos<T, State>::install(const SnapshotRef<T>& snapshot) {
  PaxosValues& values = edit();
  SnapshotRef<T> complete = snapshot;
  PAXO_LINE(lines_, "install.on", "up to {}", snapshot->index);
  if (PAXO_IF(lines_, "install.delta", snapshot->is_delta(), "")) {
    if (!fact(snapshot->from == values.decided && has_state(), "a delta snapshot starts at the decided index given in the Promise"))
      return false;
    complete = merged(*summed_up(values.decided, true), *snapshot, config_.switches);
    (void)PAXO_STEP(lines_, "install.records", on(Switch::F8_merge),
                    !complete->proposers.same_records(snapshot->proposers), "");
  }
  PAXO_LINE(lines_, "install.drop", "length {}", storage_.log.length());
  PAXO_LINE(lines_, "install.decided", "{}, {}", values.decided, complete->index);
  storage_.snapshot = complete;
  storage_.log.reset_to(complete->index);
  storage_.attempts.reset_to(complete->index);
  values.decided = std::max(values.decided, complete->index);
  values.stop = nullptr;
  proposer_.installed(complete->proposers, config_.switches);
  return true;
}

/// What the follower lacks and this log no longer holds entry by entry, or what is shorter to say as a delta.
template <class T, PaxosState State>
SnapshotRef<T> SequencePaxos<T, State>::snapshot_for(const Follower& follower, LogIndex* sync_index) const {
  const LogIndex trimmed = storage_.log.trimmed_to();
  if (*sync_index < trimmed) {
    if (!has_state()) return nullptr;
    *sync_index = trimmed;
    return storage_.snapshot;
  }
  const LogIndex upto = decided_before_stop();
  if (config_.delta_after == 0 || upto < *sync_index + config_.delta_after) return nullptr;
  if (!follower.takes_delta || !has_state() || follower.decided_then < trimmed || follower.decided_then > *sync_index)
    return nullptr;
  *sync_index = upto;
  const SnapshotRef<T> complete = summed_up(upto, true);
  return follower.decided_then == 0 ? complete : delta_of(*complete, storage_.log, follower.decided_then);
}

}  // namespace paxoscope::omnipaxos
