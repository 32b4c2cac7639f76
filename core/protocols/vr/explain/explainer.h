// The explainer: it turns a replica's reports into pseudo-code lines and notes. All of Viewstamped
// Replication's text for steps is in this directory.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with an empty RuleSet, `{}`, which enables every rule.
#pragma once

#include "replica/report_writers.h"
#include "vr/reports.h"

namespace paxoscope::vr::detail {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

inline const char* status_name(const ReplicaState& own) {
  if (own.status == Status::normal) return "normal";
  return own.status == Status::changing ? "view-change" : "recovering";
}

// normal_operation.cpp
void write_lines(const LineWriter&, const OperationProposed&);
void write_lines(const LineWriter&, const RequestOffered&);
void write_lines(const LineWriter&, const RequestReceived&);
void write_lines(const LineWriter&, const RequestChecked&);
void write_notes(const NoteWriter&, const RequestChecked&);
void write_lines(const LineWriter&, const PrepareChecked&);
void write_notes(const NoteWriter&, const PrepareChecked&);
void write_lines(const LineWriter&, const PrepareOkReceived&);
void write_lines(const LineWriter&, const PrepareOkCounted&);
void write_notes(const NoteWriter&, const PrepareOkCounted&);
void write_lines(const LineWriter&, const CommitReceived&);
void write_lines(const LineWriter&, const CommitChecked&);
void write_lines(const LineWriter&, const HeartbeatDue&);
void write_notes(const NoteWriter&, const HeartbeatDue&);
void write_lines(const LineWriter&, const ResendTimedOut&);
void write_lines(const LineWriter&, const PrepareResent&);

// view_change.cpp
void write_lines(const LineWriter&, const ViewTimedOut&);
void write_lines(const LineWriter&, const ViewAbandoned&);
void write_notes(const NoteWriter&, const ViewAbandoned&);
void write_lines(const LineWriter&, const TimeoutDoubled&);
void write_notes(const NoteWriter&, const TimeoutDoubled&);
void write_lines(const LineWriter&, const ViewChangeStarted&);
void write_lines(const LineWriter&, const VoteSent&);
void write_lines(const LineWriter&, const OwnVoteCounted&);
void write_lines(const LineWriter&, const LateVoteRepeated&);
void write_lines(const LineWriter&, const VoteReceived&);
void write_lines(const LineWriter&, const VoteChecked&);
void write_lines(const LineWriter&, const VoteCounted&);
void write_lines(const LineWriter&, const LogReceived&);
void write_lines(const LineWriter&, const LogChecked&);
void write_lines(const LineWriter&, const LogsCounted&);
void write_lines(const LineWriter&, const LogChosen&);
void write_notes(const NoteWriter&, const LogChosen&);
void write_lines(const LineWriter&, const StartViewSent&);
void write_lines(const LineWriter&, const StartViewReceived&);
void write_lines(const LineWriter&, const ViewEntered&);
void write_notes(const NoteWriter&, const ViewEntered&);

// catching_up.cpp
void write_lines(const LineWriter&, const RestartedFromDisk&);
void write_lines(const LineWriter&, const RecoveryStarted&);
void write_lines(const LineWriter&, const RecoverySent&);
void write_lines(const LineWriter&, const OldIncarnationHeard&);
void write_lines(const LineWriter&, const CountedReplicaRestarted&);
void write_lines(const LineWriter&, const ReceivedWhileRecovering&);
void write_lines(const LineWriter&, const RecoveryReceived&);
void write_lines(const LineWriter&, const RecoveryReplyReceived&);
void write_lines(const LineWriter&, const RecoveryRepliesCounted&);
void write_notes(const NoteWriter&, const RecoveryRepliesCounted&);
void write_lines(const LineWriter&, const StateNeeded&);
void write_lines(const LineWriter&, const GetStateReceived&);
void write_lines(const LineWriter&, const NewStateSent&);
void write_lines(const LineWriter&, const NewStateReceived&);
void write_lines(const LineWriter&, const LogsMerged&);
void write_notes(const NoteWriter&, const LogsMerged&);
void write_lines(const LineWriter&, const SnapshotTaken&);

}  // namespace paxoscope::vr::detail
