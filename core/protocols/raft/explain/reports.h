// What a Raft server reports to its observer: each decision, with the values that led to it.
// A report's references are valid only during the call.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/config.h"
#include "raft/rules/election_rules.h"
#include "raft/rules/replication_rules.h"
#include "raft/state/election_state.h"
#include "raft/state/steps.h"

namespace paxoscope::raft::detail {

// ---- All servers

struct Started {
  Term term;
  ServerId voted_for;
  LogIndex length;
  LogIndex commit_index;
};
/// A step of Config::trace. It has no line and no note.
template <class Server>
struct StepTaken {
  Server& server;
  Move move;
  const Mark* mark = nullptr;  ///< The mark of an entry that is about to be appended.
};
struct DiskProgressed {
  uint64_t write;
};
template <class T>
struct MessageReceived {
  const Message<T>& message;
};
template <class T>
struct TermChecked {
  const Message<T>& message;
  TermInputs inputs;
  TermOutcome outcome;
  bool checks_disruption;
  ServerId leader;
  ServerId voted_for;
};
struct CandidateIgnored {
  ServerId candidate;
  Term term;
};
struct MembershipInEffect {
  LogIndex index;
};
struct CommitIndexAdvanced {
  LogIndex previous;
  bool is_replay;  ///< This is the first commit since a restart that lost the commit index.
};

// ---- Elections

struct ElectionTimedOut {
  Term term;
  bool is_bound_by_lease;
};
struct CampaignChosen {
  CampaignInputs inputs;
  Campaign campaign;
  Role role;
  ServerId leader;
  Term term;
  LogPosition log;
  uint32_t timeout;
  const Servers& voters;
};
struct PreVoteStarted {
  Term term;  ///< The term in which the server would be a candidate.
};
struct ElectionStarted {
  Term previous_term;
  ServerId previous_vote;
  Term term;
  LogPosition log;
  bool is_on_disk;
};
struct VoteChecked {
  VoteInputs inputs;
  VoteOutcome outcome;
  Term term;
};
struct VoteSent {
  ServerId candidate;
  Term term;
  bool is_on_disk;
};
struct PreVoteChecked {
  ServerId candidate;
  PreVoteInputs inputs;
  PreVoteOutcome outcome;
  ServerId leader;
};
struct VoteReceived {
  bool is_pre_vote;
  bool is_awaited;
  bool is_granted;
  const VoteTally& tally;
};
struct VotesCounted {
  const VoteTally& tally;
  const Membership& membership;
  VoteResult result;
  Role role;
  bool counts_own_vote;
  bool follows_reply;
};
struct BecameLeader {
  Term term;
  uint32_t votes;
  LogIndex length;
};
struct QuorumChecked {
  bool is_enforced;
  bool has_heard_quorum;
  bool steps_down;
  uint32_t heard;
  uint32_t voters;
  Term term;
};
struct LeaderDiskChecked {
  bool blocks_commits;
  bool steps_down;
  Term term;
  LogIndex commit_index;
  LogIndex length;
};
struct LeaderTimedOut {
  Term term;
  ServerId transfer_target;
  bool aborts_transfer;
};
struct TransferStarted {
  ServerId target;
};
struct TransferTargetChecked {
  LogIndex match_index;
  LogIndex length;
  bool is_ready;
};
struct TimeoutNowReceived {
  Term term;
};

// ---- Adaptive timeouts

struct LateReplyReceived {
  ServerId from;
  Term term;
  bool is_chronic;
  bool lengthens;
  uint32_t previous_timeout;
  uint32_t timeout;
  uint32_t factor;
};
struct TimeoutHalved {
  uint32_t timeout;
  uint32_t factor;
};
struct ElectionPostponed {
  Term term;
};

// ---- Followers

struct LeaderMessageReceived {
  enum class Kind : uint8_t { append_entries, heartbeat, install_snapshot } kind;
  Role role;
};
struct ConsistencyChecked {
  ServerId leader;
  HeartbeatPart beat;
  ConsistencyInputs inputs;
  Consistency outcome;
};
struct AppendEntriesRejected {
  LogIndex prev_index;
  Term prev_term;
  std::optional<LogIndex> hint;
};
struct MergePlanned {
  MergeInputs inputs;
  Merge merge;
  LogIndex commit_index;
  bool writes_take_time;
  bool is_refused;
};
struct LogTruncated {
  bool had_written_more;
  LogIndex membership_index;
  bool loses_membership;
};
struct MembershipReverted {
  LogIndex index;
};
struct EntriesAppended {
  LogIndex first;
  LogIndex last;
  Term term;
};
struct LeaderCommitReceived {
  LogIndex leader_commit;
  LogIndex last_new;
  LogIndex length;
  LogIndex commit_index;
};
struct CommitLearned {
  LogIndex index;
  Term term;
};
struct AppendEntriesHandled {
  LogIndex previous_commit;
  LogIndex commit_index;
};
struct ReplyDelayed {};
struct AppendReplySent {
  Term term;
  LogIndex match_index;
  LogIndex durable_length;
  bool is_term_on_disk;
};
struct HeartbeatReceived {
  ServerId leader;
};
struct HeartbeatChecked {
  const Heartbeat& message;
  LogIndex previous_commit;
  LogIndex commit_index;
  LogIndex length;
  bool has_lost_entries;
};
struct LeasePromised {
  uint32_t ticks;
};
struct HeartbeatAnswered {
  Term term;
  uint64_t round;
  LogIndex matched_index;
};

// ---- Snapshots

struct SnapshotTaken {
  LogIndex index;
};
struct SnapshotChecked {
  ServerId leader;
  LogIndex index;
  LogIndex commit_index;
  bool is_old;
  bool is_identical;  ///< It has one part, this server has it already, and no entry follows it.
};
struct SnapshotPartStored {
  uint32_t stored;
  uint32_t parts;
  bool is_complete;
};
struct SnapshotInstalling {
  LogIndex index;
  LogIndex commit_index;
  bool keeps_log;
};
struct SnapshotInstalled {
  LogIndex previous_commit;
  LogIndex commit_index;
};
struct SnapshotPartSent {
  ServerId follower;
  LogIndex index;
  uint32_t part;
  uint32_t parts;
};
struct SnapshotAcknowledged {
  LogIndex previous_next;
  LogIndex next;
};

// ---- Leaders: proposals and replies

template <class T>
struct ProposalReceived {
  const T& entry;
};
struct ProposalRouted {
  Role role;
  ServerId leader;
};
struct ProposalsAppended {
  LogIndex length;
  bool writes_take_time;
};
struct ProposalOverdue {};
template <class T>
struct AppendReplyReceived {
  const AppendAnswer& reply;
  const Progress<T>* follower;  ///< Null unless this server leads, and the sender is a member.
  LogIndex length;
};
struct AppendReplyChecked {
  AppendReply outcome;
};
struct NextIndexLowered {
  LogIndex previous_next;
  LogIndex next;
  LogIndex rejected_index;
};
struct MatchIndexReset {
  ServerId follower;
  LogIndex previous_match;
  LogIndex follower_length;
};
struct MatchIndexChecked {
  const AppendAnswer& reply;
  LogIndex previous_match;
  LogIndex next;
  bool has_advanced;
};
template <class T>
struct CommitChecked {
  LogIndex index;  ///< The highest index that a majority has.
  const Membership& membership;
  const std::vector<Progress<T>>& followers;
  const MarkLog& terms;
  const RaftValues& values;
  LogIndex durable_length;
  bool follows_reply;
};
struct Committed {
  LogIndex index;
  Term term;
  LogIndex length;
};
struct AppendReplyHandled {
  LogIndex previous_commit;
  LogIndex commit_index;
};
struct HeartbeatReplyReceived {
  bool is_from_follower;
};
struct LossChecked {
  ServerId follower;
  LogIndex received;
  bool resends;
  bool blocks_follower;  ///< Without the rule, nothing else will repair this follower.
};

// ---- Leaders: sending

struct HeartbeatTimedOut {
  Term term;
};
struct HeartbeatWaitChecked {
  bool waits_for_disk;
};
struct RoundStarted {
  uint64_t round;
};
struct FollowerDueHeartbeat {
  ServerId follower;
};
struct RequestUnanswered {
  ServerId follower;
};
struct CompactionChecked {
  LogIndex next;
  LogIndex snapshot_index;
  bool needs_snapshot;
};
struct AppendEntriesSent {
  ServerId follower;
  Term term;
  LogIndex prev_index;
  Term prev_term;
  uint32_t count;
  LogIndex leader_commit;
};
struct NextIndexAdvanced {
  LogIndex previous;
  LogIndex next;
};
struct CommitAnnounced {
  ServerId follower;
  LogIndex commit_index;
};
struct HeartbeatSent {
  ServerId follower;
  Term term;
  const Heartbeat& message;
  uint64_t round;
  LogIndex commit_index;
};

// ---- Membership changes

struct ReconfigurationRequested {
  const Servers& voters;
};
struct ChangeChecked {
  ChangeInputs inputs;
  ChangePermission permission;
  LogIndex membership_index;
  LogIndex commit_index;
};
struct NoOpNeeded {
  LogIndex index;
};
struct LearnersChecked {
  bool must_wait;
};
struct JointChecked {
  const Membership& next;
};
struct MembershipAppended {
  ChangeInputs inputs;
  LogIndex previous_index;
  LogIndex commit_index;
  const Membership& membership;
  LogIndex index;
};
struct JointCommitted {
  LogIndex index;
  const Servers& voters;
};
struct RemovalCommitted {
  LogIndex index;
  bool steps_down;
};
struct ReconfigurationAbandoned {};
struct ProposalsAbandoned {};

// ---- Reads and leases

/// A leader's lease at one moment. All times are ticks since the server started.
struct LeaseStatus {
  bool is_configured = false;
  bool is_given_up = false;  ///< The leader is transferring its leadership, or has tried to.
  bool is_promised = false;  ///< A majority's promises not to vote still hold.
  uint64_t end = 0;
  bool holds = false;
};

struct ReadReceived {};
struct ReadRouted {
  Role role;
  ServerId leader;
};
struct ReadQueued {
  bool is_logged;
};
struct ReadChecked {
  bool has_committed_in_term;
  bool has_entry_in_term;
  LeaseStatus lease;
};
struct NoOpNeededForRead {
  LogIndex index;
};
struct ReadIndexChosen {
  LogIndex index;
  uint64_t next_round;
  bool has_lease;
};
struct LeadershipChecked {
  bool has_lease;
  uint64_t confirmed_round;
  uint64_t needed_round;
  bool is_confirmed;
};
struct ReadAnswered {
  PendingRead read;
};
struct ReadReleased {
  LogIndex index;
};
struct ReadsCancelled {};
struct LeasePromiseRecorded {
  uint64_t until;
};
struct RoundCounted {
  uint64_t previous;
  uint64_t round;
  bool is_new;
};
struct LeaseExtended {
  const Config& config;
  uint64_t sent_at;
  uint64_t start;
  uint64_t until;
};

}  // namespace paxoscope::raft::detail
