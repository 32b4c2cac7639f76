// The explainer: it turns Raft's reports into pseudo-code lines and notes.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with that rule enabled. An empty RuleSet, `{}`, enables them all.
#pragma once

#include "raft/explain/reports.h"
#include "replica/report_writers.h"

namespace paxoscope::raft::detail {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

const char* describe(Invariant invariant);
const char* describe(ChangePermission permission);

// elections.cpp
void write_lines(const LineWriter&, const Started&);
void write_lines(const LineWriter&, const DiskProgressed&);
void write_lines(const LineWriter&, const MessageReceived<Command>&);
void write_lines(const LineWriter&, const TermChecked<Command>&);
void write_notes(const NoteWriter&, const CandidateIgnored&);
void write_lines(const LineWriter&, const ElectionTimedOut&);
void write_notes(const NoteWriter&, const ElectionTimedOut&);
void write_lines(const LineWriter&, const CampaignChosen&);
void write_notes(const NoteWriter&, const PreVoteStarted&);
void write_lines(const LineWriter&, const ElectionStarted&);
void write_notes(const NoteWriter&, const ElectionStarted&);
void write_lines(const LineWriter&, const VoteChecked&);
void write_notes(const NoteWriter&, const VoteChecked&);
void write_lines(const LineWriter&, const VoteSent&);
void write_lines(const LineWriter&, const PreVoteChecked&);
void write_notes(const NoteWriter&, const PreVoteChecked&);
void write_lines(const LineWriter&, const VoteReceived&);
void write_lines(const LineWriter&, const VotesCounted&);
void write_lines(const LineWriter&, const BecameLeader&);
void write_notes(const NoteWriter&, const BecameLeader&);
void write_lines(const LineWriter&, const LeaderTimedOut&);
void write_notes(const NoteWriter&, const LeaderTimedOut&);
void write_lines(const LineWriter&, const QuorumChecked&);
void write_notes(const NoteWriter&, const QuorumChecked&);
void write_lines(const LineWriter&, const LeaderDiskChecked&);
void write_notes(const NoteWriter&, const LeaderDiskChecked&);
void write_lines(const LineWriter&, const TransferStarted&);
void write_notes(const NoteWriter&, const TransferStarted&);
void write_lines(const LineWriter&, const TransferTargetChecked&);
void write_lines(const LineWriter&, const TimeoutNowReceived&);
void write_notes(const NoteWriter&, const TimeoutNowReceived&);
void write_lines(const LineWriter&, const LateReplyReceived&);
void write_notes(const NoteWriter&, const LateReplyReceived&);
void write_lines(const LineWriter&, const TimeoutHalved&);
void write_notes(const NoteWriter&, const TimeoutHalved&);
void write_lines(const LineWriter&, const ElectionPostponed&);
void write_notes(const NoteWriter&, const ElectionPostponed&);

// followers.cpp
void write_lines(const LineWriter&, const LeaderMessageReceived&);
void write_lines(const LineWriter&, const ConsistencyChecked&);
void write_notes(const NoteWriter&, const AppendEntriesRejected&);
void write_lines(const LineWriter&, const MergePlanned&);
void write_notes(const NoteWriter&, const MergePlanned&);
void write_lines(const LineWriter&, const LogTruncated&);
void write_lines(const LineWriter&, const MembershipInEffect&);
void write_notes(const NoteWriter&, const MembershipReverted&);
void write_lines(const LineWriter&, const EntriesAppended&);
void write_notes(const NoteWriter&, const EntriesAppended&);
void write_lines(const LineWriter&, const LeaderCommitReceived&);
void write_lines(const LineWriter&, const CommitIndexAdvanced&);
void write_notes(const NoteWriter&, const CommitLearned&);
void write_lines(const LineWriter&, const AppendEntriesHandled&);
void write_lines(const LineWriter&, const ReplyDelayed&);
void write_lines(const LineWriter&, const AppendReplySent&);
void write_lines(const LineWriter&, const HeartbeatReceived&);
void write_lines(const LineWriter&, const HeartbeatChecked&);
void write_lines(const LineWriter&, const LeasePromised&);
void write_lines(const LineWriter&, const HeartbeatAnswered&);
void write_lines(const LineWriter&, const SnapshotTaken&);
void write_notes(const NoteWriter&, const SnapshotTaken&);
void write_lines(const LineWriter&, const SnapshotChecked&);
void write_lines(const LineWriter&, const SnapshotPartStored&);
void write_lines(const LineWriter&, const SnapshotInstalling&);
void write_notes(const NoteWriter&, const SnapshotInstalling&);
void write_lines(const LineWriter&, const SnapshotInstalled&);

// leaders.cpp
void write_lines(const LineWriter&, const ProposalReceived<Command>&);
void write_lines(const LineWriter&, const ProposalRouted&);
void write_lines(const LineWriter&, const ProposalsAppended&);
void write_lines(const LineWriter&, const ProposalOverdue&);
void write_lines(const LineWriter&, const AppendReplyReceived<Command>&);
void write_lines(const LineWriter&, const AppendReplyChecked&);
void write_lines(const LineWriter&, const NextIndexLowered&);
void write_lines(const LineWriter&, const MatchIndexReset&);
void write_notes(const NoteWriter&, const MatchIndexReset&);
void write_lines(const LineWriter&, const SnapshotAcknowledged&);
void write_lines(const LineWriter&, const MatchIndexChecked&);
void write_lines(const LineWriter&, const AppendReplyHandled&);
void write_lines(const LineWriter&, const HeartbeatReplyReceived&);
void write_lines(const LineWriter&, const LossChecked&);
void write_notes(const NoteWriter&, const LossChecked&);
void write_lines(const LineWriter&, const CommitChecked<Command>&);
void write_notes(const NoteWriter&, const Committed&);
void write_lines(const LineWriter&, const HeartbeatTimedOut&);
void write_lines(const LineWriter&, const HeartbeatWaitChecked&);
void write_lines(const LineWriter&, const RoundStarted&);
void write_lines(const LineWriter&, const FollowerDueHeartbeat&);
void write_lines(const LineWriter&, const RequestUnanswered&);
void write_lines(const LineWriter&, const CompactionChecked&);
void write_lines(const LineWriter&, const AppendEntriesSent&);
void write_lines(const LineWriter&, const NextIndexAdvanced&);
void write_lines(const LineWriter&, const CommitAnnounced&);
void write_lines(const LineWriter&, const HeartbeatSent&);
void write_lines(const LineWriter&, const SnapshotPartSent&);
void write_notes(const NoteWriter&, const SnapshotPartSent&);

// membership_changes.cpp
void write_lines(const LineWriter&, const ReconfigurationRequested&);
void write_lines(const LineWriter&, const ChangeChecked&);
void write_lines(const LineWriter&, const NoOpNeeded&);
void write_lines(const LineWriter&, const LearnersChecked&);
void write_lines(const LineWriter&, const JointChecked&);
void write_lines(const LineWriter&, const MembershipAppended&);
void write_notes(const NoteWriter&, const MembershipAppended&);
void write_lines(const LineWriter&, const JointCommitted&);
void write_lines(const LineWriter&, const RemovalCommitted&);
void write_notes(const NoteWriter&, const RemovalCommitted&);
void write_notes(const NoteWriter&, const ReconfigurationAbandoned&);
void write_lines(const LineWriter&, const ProposalsAbandoned&);

// reads.cpp
void write_lines(const LineWriter&, const ReadReceived&);
void write_lines(const LineWriter&, const ReadRouted&);
void write_lines(const LineWriter&, const ReadQueued&);
void write_lines(const LineWriter&, const ReadChecked&);
void write_lines(const LineWriter&, const NoOpNeededForRead&);
void write_lines(const LineWriter&, const ReadIndexChosen&);
void write_lines(const LineWriter&, const LeadershipChecked&);
void write_lines(const LineWriter&, const ReadAnswered&);
void write_notes(const NoteWriter&, const ReadAnswered&);
void write_lines(const LineWriter&, const ReadReleased&);
void write_lines(const LineWriter&, const ReadsCancelled&);
void write_lines(const LineWriter&, const LeasePromiseRecorded&);
void write_lines(const LineWriter&, const RoundCounted&);
void write_lines(const LineWriter&, const LeaseExtended&);

}  // namespace paxoscope::raft::detail
