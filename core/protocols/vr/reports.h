// What the parts of a replica report to their observer. A report is valid only during the call that passes
// it, and `own` is the state before the handler acts on the decision.
#pragma once

#include <cstddef>
#include <cstdint>

#include "vr/safety_rules.h"

namespace paxoscope::vr::detail {

// ---- Normal operation

struct OperationProposed {
  const Command& operation;
};
struct RequestOffered {
  bool is_sent;
};
struct RequestReceived {
  const Request& request;
  bool is_primary;
};
struct RequestChecked {
  const ReplicaState& own;
  const Request& request;
  RequestOutcome outcome;
};
struct PrepareChecked {
  const ReplicaState& own;
  const Prepare& prepare;
  PrepareOutcome outcome;
};
struct PrepareOkReceived {
  const ReplicaState& own;
  const PrepareOk& ok;
  bool is_stale;
};
struct PrepareOkCounted {
  const ReplicaState& own;
  ServerId sender;
  LogIndex prepared_before;
  LogIndex prepared;
  LogIndex by_majority;
  bool commits;
};
struct CommitReceived {
  View view;
  LogIndex commit;
};
struct CommitChecked {
  const ReplicaState& own;
  View view;
  LogIndex commit;
  CommitOutcome outcome;
};
struct HeartbeatDue {
  const ReplicaState& own;
  LogIndex announced;
  bool was_stalled;
  bool is_stalled;
  bool is_withheld;
};
struct ResendTimedOut {
  size_t overdue_requests;
};
struct PrepareResent {
  LogIndex op_number;
};

// ---- View change

struct ViewTimedOut {
  View next_view;
};
struct ViewAbandoned {
  View view;
  View next_view;
};
struct TimeoutDoubled {
  uint32_t factor;
};
struct ViewChangeStarted {
  const ReplicaState& own;
  View view;
};
struct VoteSent {
  View view;
  bool repeats_log;
};
struct OwnVoteCounted {
  const ReplicaState& own;
  ServerSet votes;
};
struct LateVoteRepeated {
  View view;
};
struct VoteReceived {
  View view;
  View own_view;
};
struct VoteChecked {
  const ReplicaState& own;
  View view;
  bool is_stale;
};
struct VoteCounted {
  const ReplicaState& own;
  ServerSet votes;
  bool has_sent_log;
  bool sends_log;
};
struct LogReceived {
  const DoViewChange& message;
  View own_view;
};
struct LogChecked {
  bool is_stale;
};
struct LogsCounted {
  const ReplicaState& own;
  ServerSet senders;
  bool has_quorum;
};
struct LogChosen {
  const DoViewChanges& logs;
  const Received<DoViewChange>& chosen;
  LogIndex commit;
};
struct StartViewSent {
  const ReplicaState& own;
};
struct StartViewReceived {
  const ReplicaState& own;
  const StartView& start;
};
struct ViewEntered {
  const ReplicaState& own;
  const StartView& start;
  LogIndex commit;
  bool acknowledges;
};

// ---- Restart and recovery

struct RestartedFromDisk {
  const ReplicaState& own;
  const Values& restored;
  LogIndex restored_op_number;
  bool is_changing;
};
struct RecoveryStarted {
  uint32_t nonce;
};
struct RecoverySent {};
struct OldIncarnationHeard {
  uint32_t incarnation;
  uint32_t newest_incarnation;
};
struct CountedReplicaRestarted {
  ServerId replica;
};
struct ReceivedWhileRecovering {
  ServerId sender;
  bool is_view_change;
};
struct RecoveryReceived {
  const ReplicaState& own;
  uint32_t nonce;
};
struct RecoveryReplyReceived {
  const ReplicaState& own;
  const RecoveryAnswer& reply;
};
struct RecoveryRepliesCounted {
  const ReplicaState& own;
  const RecoveryReplies& replies;  ///< The newest is last.
  const Received<RecoveryAnswer>* chosen;
};

// ---- State transfer and snapshots

struct StateNeeded {
  const ReplicaState& own;
  View view;
  bool sends_request;
};
struct GetStateReceived {
  const GetState& request;
  bool can_answer;
};
struct NewStateSent {
  const NewState& state;
  LogIndex op_number;
};
struct NewStateReceived {
  const ReplicaState& own;
  const NewState& state;
  bool is_accepted;
};
struct LogsMerged {
  const ReplicaState& own;
  const NewState& state;
  const MergedLog& merged;
};
struct SnapshotTaken {
  LogIndex first;
  LogIndex last;
};

}  // namespace paxoscope::vr::detail
