// The decisions that keep Viewstamped Replication from losing a committed operation, as pure functions. The
// sections are those of Viewstamped Replication Revisited.
//
// On a first reading, take `rules.has(…)` to be true and `rules.is_disabled(…)` to be false. An
// `Optimization` is the exception: the paper has none.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <utility>

#include "vr/received.h"
#include "vr/replica_state.h"

namespace paxoscope::vr::detail {

// ---- Normal operation (§4.1)

enum class RequestOutcome : uint8_t { append, ignore_committed, ignore_prepared, hold };

/// The primary appends each request once, in its sender's order. The log serves as the client-table (V9).
inline RequestOutcome check_request(const Origin& request, const ReplicaState& own, const RuleSet& rules) {
  const auto covers_request = [&](const Origin& newest) {
    return std::pair(newest.incarnation, newest.number) >= std::pair(request.incarnation, request.number);
  };
  const Origin newest = own.log().newest_of(request.server, own.op_number());
  if (!covers_request(newest)) {
    const uint64_t previous = newest.incarnation == request.incarnation ? newest.number : 0;
    return request.number == previous + 1 ? RequestOutcome::append : RequestOutcome::hold;
  }
  if (covers_request(own.log().newest_of(request.server, own.commit_number())))
    return RequestOutcome::ignore_committed;
  // The uncommitted copy can still commit, and a second one would then execute the request twice.
  return rules.has(Switch::V9_prepared) ? RequestOutcome::ignore_prepared : RequestOutcome::append;
}

/// Returns whether the replica is in a view change, with its log from `view`.
inline bool is_leaving(View view, const ReplicaState& own) {
  return own.status == Status::changing && view == own.last_normal_view();
}

enum class PrepareOutcome : uint8_t { append, duplicate, gap, other_view };

inline PrepareOutcome check_prepare(const Prepare& prepare, const ReplicaState& own, const RuleSet& rules) {
  // A replica that is leaving a view may have sent its log to the next primary. If it prepared anything
  // more, that operation could commit although the next view lacks it (V1).
  const bool ignores_status = rules.is_disabled(Switch::V1_status) && is_leaving(prepare.view, own);
  if (!own.is_normal_in(prepare.view) && !ignores_status) return PrepareOutcome::other_view;
  // Appending in order keeps every log of a view a prefix of its primary's log.
  if (prepare.number == own.op_number() + 1) return PrepareOutcome::append;
  return prepare.number > own.op_number() ? PrepareOutcome::gap : PrepareOutcome::duplicate;
}

/// For each replica, at its ID - 1: the op-number up to which it has sent PrepareOk in this view.
using PreparedNumbers = std::array<LogIndex, kMaxServers>;

/// Returns the highest op-number that a majority has prepared. It is committed, because every later view
/// change hears from one of those replicas (V2).
inline LogIndex prepared_by_majority(PreparedNumbers prepared, const ReplicaState& own) {
  const uint32_t last = own.majority() - 1;
  std::nth_element(prepared.begin(), prepared.begin() + last, prepared.end(), std::greater<>());
  // With a rule disabled, a primary can lose operations that its backups have acknowledged.
  return std::min(prepared[last], own.op_number());
}

enum class CommitOutcome : uint8_t { learn, learn_and_fetch, fetch_view, ignore_old_view };

/// A primary's commit-number refers to the log of its own view. A log from another view may have different
/// operations at the same op-numbers (V8).
inline CommitOutcome check_commit(View view, LogIndex commit, const ReplicaState& own) {
  if (view < own.view()) return CommitOutcome::ignore_old_view;
  if (!own.is_normal_in(view)) return CommitOutcome::fetch_view;
  return commit > own.op_number() ? CommitOutcome::learn_and_fetch : CommitOutcome::learn;
}

// ---- View change (§4.2)

/// A replica sends DoViewChange only once a majority has left the old view. If it then crashes and
/// forgets the view change, its recovery cannot take it back to that view (V3).
inline bool has_vote_quorum(ServerSet votes, const ReplicaState& own) {
  return count_of(votes) >= own.majority();
}

/// Fewer logs than a majority could all lack a committed operation. The new primary's own must be among
/// them, as §4.2 requires (V4).
inline bool has_log_quorum(ServerSet senders, const ReplicaState& own) {
  return count_of(senders) >= own.majority() && contains(senders, own.config.id);
}

/// The new primary's choice of log: the highest last normal view wins, and then the highest op-number (V4).
/// Unlike Raft's terms, the views that the operations carry play no part.
///
/// Suppose that an operation committed in view v. A majority prepared it in v, so one of these senders did,
/// and the winner's last normal view is at least v. If it is v, the winner has the operation, because the
/// logs of one view are prefixes of each other, and it is the longest. If it is higher, that view began with
/// a log that was chosen in this way, and which by induction has the operation. Length alone will not do: a
/// deposed primary's log may be long with operations that never committed.
inline const Received<DoViewChange>& choose_log(const DoViewChanges& logs, const RuleSet& rules) {
  const auto rank = [&](const DoViewChange& candidate) {
    const uint64_t last_normal_view = candidate.last_normal;
    const uint64_t op_number = candidate.log.length();
    if (rules.is_disabled(Switch::V4_order)) return std::pair(op_number, last_normal_view);
    return std::pair(last_normal_view, op_number);
  };
  const Received<DoViewChange>* best = &logs.front();
  for (const Received<DoViewChange>& log : logs)
    if (rank(log.message) > rank(best->message)) best = &log;
  return *best;
}

/// The chosen log has every committed operation, so any sender's commit-number is valid for it.
inline LogIndex highest_commit_number(const DoViewChanges& logs) {
  LogIndex highest = 0;
  for (const Received<DoViewChange>& log : logs) highest = std::max(highest, log.message.commit);
  return highest;
}

/// A backup installs a view's log only once. A duplicate StartView would erase the operations that it has
/// prepared in that view since (V5).
inline bool accepts_start_view(View view, const ReplicaState& own, const RuleSet& rules) {
  if (view != own.view()) return view > own.view();
  return own.status == Status::changing || rules.is_disabled(Switch::V5_late);
}

/// A log that arrives whole stands in for Prepare messages, so its uncommitted operations need a PrepareOk.
inline bool acknowledges_log(LogIndex commit, LogIndex op_number, const RuleSet& rules) {
  return commit < op_number || rules.has(Optimization::eager_prepare_ok);
}

// ---- Restart from a disk, which §4.3 mentions as an alternative to recovery

inline Values values_after_restart(Values stored, const RuleSet& rules) {
  // With too low a last normal view, the log would lose against older ones in a view change (V5).
  if (rules.is_disabled(Switch::V5_write)) stored.last_normal = 1;
  // Without its view-number, the replica would prepare operations in a view that it has left (V6).
  if (rules.is_disabled(Switch::V6_view)) stored.view = stored.last_normal;
  return stored;
}

/// An operation above the replica's own commit-number may have committed thanks to its PrepareOk (V6).
inline LogIndex op_number_after_restart(const ReplicaState& own, const RuleSet& rules) {
  return rules.has(Switch::V6_log) ? own.op_number() : std::max(own.commit_number(), own.log().gone());
}

// ---- Recovery without a disk (§4.3)

/// A recovering replica has forgotten what it prepared, so its empty log must not count in a view change
/// (V7).
inline bool drops_while_recovering(bool is_view_change, const RuleSet& rules) {
  return rules.has(Switch::V7_silent) || !is_view_change;
}

/// Only the primary is sure to have every operation that the recovering replica prepared in this view (V7).
inline bool replies_with_log(const ReplicaState& own, const RuleSet& rules) {
  return own.is_primary() || rules.is_disabled(Switch::V7_primary);
}

/// A reply to an earlier recovery lacks whatever the replica has done since (V7).
inline bool has_current_nonce(const RecoveryAnswer& reply, const ReplicaState& own, const RuleSet& rules) {
  return reply.nonce == own.incarnation() || rules.is_disabled(Switch::V7_nonce);
}

/// Returns how many other replicas it takes to meet every majority that this one was part of: f + 1 of 2f
/// + 1.
inline uint32_t recovery_quorum(const ReplicaState& own) {
  return count_of(own.config.members) - own.majority() + 1;
}

inline View highest_view(const RecoveryReplies& replies) {
  View highest = 0;
  for (const Received<RecoveryAnswer>& reply : replies) highest = std::max(highest, reply.message.view);
  return highest;
}

/// Returns the reply whose log a recovering replica adopts, or null if it must wait. A quorum names a view
/// at least as high as any that it took part in, and only that view's primary will do (V7).
inline const Received<RecoveryAnswer>* choose_recovery_log(const RecoveryReplies& replies,
                                                           const ReplicaState& own, const RuleSet& rules) {
  if (replies.size() < recovery_quorum(own) && rules.has(Switch::V7_quorum)) return nullptr;
  const View highest = highest_view(replies);
  for (const Received<RecoveryAnswer>& reply : replies) {
    const bool is_latest = reply.message.view == highest || rules.is_disabled(Switch::V7_highest);
    if (reply.message.has_log && is_latest) return &reply;
  }
  return nullptr;
}

// ---- State transfer (§5.2)

inline bool is_newer_than_log(View view, const ReplicaState& own) {
  return view > own.last_normal_view();
}

/// Returns the op-number after which a replica asks for operations. A newer view may have replaced all that
/// are not committed (V8).
inline LogIndex transfer_start(View view, const ReplicaState& own, const RuleSet& rules) {
  return is_newer_than_log(view, own) && rules.has(Switch::V8_cut) ? own.commit_number() : own.op_number();
}

/// As with a Prepare, a replica takes no operations from a view that it has left.
inline bool accepts_new_state(View view, const ReplicaState& own) {
  return view >= own.view() && (own.status == Status::normal || is_newer_than_log(view, own));
}

struct MergedLog {
  Log log;
  bool has_new_snapshot = false;
  LogIndex kept = 0;     ///< The operations after this op-number are the sender's.
  bool has_gap = false;  ///< The sender's operations do not continue the log, so `log` is unusable.
};

/// Within a view, one log continues the other. A log from an older view matches the sender's only up to the
/// op-number that GetState named.
inline MergedLog merge_logs(const NewState& state, const ReplicaState& own) {
  const bool is_newer = is_newer_than_log(state.view, own);
  MergedLog merged{own.log()};
  Log& log = merged.log;
  merged.has_new_snapshot =
      state.snapshot && state.snapshot->index > (is_newer ? own.commit_number() : log.length());
  if (merged.has_new_snapshot) {
    log.operations.reset_to(state.after);
    log.snapshot = state.snapshot;
  }
  const LogIndex kept = merged.kept = std::max(is_newer ? state.after : log.length(), log.gone());
  merged.has_gap = kept > log.length() || kept < state.after || kept - state.after > state.operations.size();
  if (merged.has_gap) return merged;
  log.operations.truncate(kept);
  log.operations.append(state.operations, static_cast<uint32_t>(kept - state.after));
  return merged;
}

}  // namespace paxoscope::vr::detail
