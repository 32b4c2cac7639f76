// What Sequence Paxos reports to its observer: each decision, with the values that led to it.
// A report's references are valid only during the call.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "omnipaxos/log/proposer_table.h"
#include "omnipaxos/sequence_paxos/accept_rules.h"
#include "omnipaxos/sequence_paxos/prepare_rules.h"

namespace paxoscope::omnipaxos::detail {

/// The entries [from, from + count) in a message.
struct EntryRange {
  LogIndex from = 1;
  uint64_t count = 0;
};

// ---- Prepare phase

struct ElectedHandled {
  ElectedInputs inputs;
  ElectedOutcome outcome;
  LogSummary log;
};
struct DesignatedLeaderStarted {
  Ballot ballot;
};
/// A message or a step depends on the promise being on disk.
struct PromiseWriteChecked {
  enum class Before : uint8_t { prepare, promise, adoption } before;
  bool is_on_disk;
};
struct PrepareSent {
  Ballot ballot;
  LogSummary log;
};
struct BallotPromised {
  Ballot ballot;
  Ballot previous;
  Session session;
  LogSummary log;
};
struct PromiseSent {
  Prepare prepare;
  LogSummary log;
  Session session;
  LogBallot own_ballot;
  uint64_t suffix_length;
};
struct PromiseReceived {
  Ballot ballot;
  Session session;
  LogSummary log;
  uint64_t suffix_length;
  RoleState state;
  bool is_current;
};
struct PromiseHandled {
  ServerId from;
  Ballot ballot;
  PromiseInputs inputs;
  PromiseOutcome outcome;
  uint32_t promises;
  uint32_t quorum;
};
struct PromisesCounted {
  uint32_t promises;
  uint32_t quorum;
  bool has_quorum;
};
struct LogSelected {
  LogSummary own;
  std::optional<LogSummary> best_promise;
  bool takes_promise;
  uint32_t promises;
  uint32_t write_quorum;
  uint32_t members;
};
struct LogAdopted {
  const LeaderProgress& leader;
  LogSummary previous;
};
/// The adopted log lacks some of the leader's own proposals. Only a disabled rule cancels any at this point.
struct AdoptionCheckedFutures {
  uint64_t cancelled;
};
struct AcceptPhaseStarted {
  LogSummary log;
  LogIndex adopted_length;
};
struct SyncIndexChosen {
  ServerId follower;
  SyncInputs inputs;
  SyncChoice choice;
};
struct SyncSourceChosen {
  ServerId follower;
  LogIndex sync_index;
  LogIndex trimmed_to;
  bool has_snapshot;
  bool is_stranded;
};
struct AcceptSyncSent {
  Ballot ballot;
  Session session;
  EntryRange suffix;
  Decision decision;
};
struct AcceptSyncReceived {
  AcceptSyncInputs inputs;
  AcceptSyncOutcome outcome;
  uint64_t suffix_length;
  Decision decision;
};
struct LogSynchronized {
  Ballot ballot;
  LogSummary previous;
  EntryRange suffix;
  bool has_snapshot;
  LogIndex leader_decided;
};
/// The synchronized log lacks some of the follower's proposals. Only a disabled rule cancels any at this
/// point.
struct SyncCheckedFutures {
  uint64_t cancelled;
  LogIndex leader_decided;
};

// ---- Accept phase

struct AcceptSent {
  ServerId follower;
  Ballot ballot;
  EntryRange entries;
  Decision decision;
};
struct AcceptReceived {
  AcceptInputs inputs;
  AcceptOutcome outcome;
  Decision decision;
};
struct EntriesAccepted {
  Ballot ballot;
  LogIndex previous_length;
  LogIndex length;
};
struct AcceptedSent {
  Ballot ballot;
  LogIndex length;
};
struct AcceptedReceived {
  const Accepted& message;
  RoleState state;
  bool is_current;
};
struct AcceptanceRecorded {
  ServerId from;
  const Accepted& message;
  LogIndex previous_length;
  const LeaderProgress& leader;
  LogOnDisk disk;
  LogIndex decided;
  uint32_t quorum;
};
struct AcceptancesCounted {
  const LeaderProgress& leader;  ///< Before the result takes effect.
  LogOnDisk disk;
  uint32_t quorum;
  LogIndex decided;
  std::optional<LogIndex> chosen;
  bool completes_sync;
};
struct DecideSent {
  ServerId follower;
  Ballot ballot;
  Decision decision;
};
struct DecideReceived {
  DecideInputs inputs;
  DecideOutcome outcome;
  Decision decision;
};
struct DecisionLearned {
  enum class From : uint8_t { accept_sync, accept, decide } from;
  Decision decision;
  LogIndex previous_chosen;
  LogIndex chosen;
};
struct SyncFlagChecked {
  bool is_news;
};
struct SyncDecided {
  Ballot ballot;
  uint64_t cancelled;  ///< The number of this server's shadow entries that it cancelled.
  bool resubmits;
};
struct DecidedIndexChecked {
  ServerRole role;
  Ballot ballot;
  LogIndex chosen;
  LogOnDisk disk;
  LogIndex decided;
  LogIndex decidable;
};

// ---- Recovery

struct Restarted {
  uint32_t incarnation;
  Ballot promised;
};
struct Reconnected {
  ServerId peer;
  ServerRole role;
};
struct PrepareRequestHandled {
  ServerId from;
  Ballot promised;
  RoleState state;
  bool is_ignored;
  bool is_answered;
};
struct NotAcceptedHandled {
  ServerId from;
  RejectionInputs inputs;
  RejectionOutcome outcome;
  RoleState state;
};
struct ResendTimedOut {
  ServerRole role;
};
struct RetransmissionChosen {
  const FollowerProgress& follower;
  Retransmission choice;
};
struct FollowerResent {
  Phase phase;
  bool requests_prepare;
  bool repeats_promise;
  uint64_t unsettled;
};
struct PrepareRepeatedForSnapshot {
  const FollowerProgress& follower;
  LogIndex trimmed_to;
};

// ---- Compaction

struct CompactReceived {
  ServerId from;
  CompactInputs inputs;
  CompactOutcome outcome;
  bool was_stranded;
};
/// Reported before the entries are dropped.
struct LogCompacted {
  LogIndex trimmed_to;
  LogIndex index;
  LogSummary log;
  bool has_state;
  const ProposerTable& records;
  const ProposerTable* previous_records;  ///< Null if there was no snapshot.
  const AttemptLog& shadow_entries;
  const std::vector<SealedConfiguration>& sealed;
};
struct SnapshotReceived {
  LogIndex index;
  bool is_delta;
};
struct DeltaMerged {
  const ProposerTable& merged;
  const ProposerTable& delta;
};
struct SnapshotInstalled {
  LogIndex index;
  LogSummary previous;
};

}  // namespace paxoscope::omnipaxos::detail
