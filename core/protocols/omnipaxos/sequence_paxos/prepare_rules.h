// The rules of the prepare phase (Omni-Paxos §4.1, Figure 3), as pure functions.
//
// A new leader must continue a log that contains every chosen entry. It gets promises from a quorum, adopts
// the most up-to-date of their logs, and makes each follower's log a prefix of that.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "omnipaxos/config/rule_set.h"
#include "omnipaxos/messages/messages.h"
#include "omnipaxos/messages/roles.h"

namespace paxoscope::omnipaxos::detail {

// ---- The election names a leader

struct ElectedInputs {
  Ballot elected;
  ServerId self = 0;
  Ballot promised;
  RoleState state;
};
enum class ElectedOutcome : uint8_t { lead, step_down, ignore };

inline ElectedOutcome check_elected(const ElectedInputs& in, const RuleSet& rules) {
  // The promise survives a restart, so a server never leads the same ballot twice (P10).
  if (in.elected.server == in.self && in.elected > in.promised) return ElectedOutcome::lead;
  // With explicit rejection, a leader keeps working until the higher ballot's Prepare or a NotAccepted
  // arrives.
  if (in.state.is_leader() && in.elected > in.state.ballot && !rules.has(Optimization::explicit_rejection))
    return ElectedOutcome::step_down;
  return ElectedOutcome::ignore;
}

// ---- Prepare

struct PrepareInputs {
  Ballot ballot;
  Ballot promised;
  bool is_one_way_link = false;  ///< The sender does not receive this server's messages.
};
enum class PrepareOutcome : uint8_t { promise, one_way_link, lower_ballot };

inline PrepareOutcome check_prepare(const PrepareInputs& in, const RuleSet& rules) {
  // The Promise could not arrive. This server would then miss the ballot's owner and outbid it, for ever
  // (P9).
  if (rules.has(Switch::P9_one_way) && in.ballot > in.promised && in.is_one_way_link)
    return PrepareOutcome::one_way_link;
  // A higher ballot's leader relies on this log not changing in any lower ballot (P1).
  if (rules.has(Switch::P1_order) && in.ballot < in.promised) return PrepareOutcome::lower_ballot;
  return PrepareOutcome::promise;
}

enum class LogBallot : uint8_t { newer, same, older };

/// The entries that a Promise carries.
struct PromiseSuffix {
  LogBallot own_ballot = LogBallot::older;  ///< Compared with the leader's.
  LogIndex from = 1;
};

/// Chooses the entries that the leader would lack if it adopted this follower's log (P2).
inline PromiseSuffix choose_promise_suffix(const LogSummary& own, const LogSummary& leader,
                                           const RuleSet& rules) {
  // Logs of different ballots are known to agree only on decided entries.
  if (own.accepted > leader.accepted || rules.is_disabled(Switch::P3_order))
    return {LogBallot::newer, std::min(leader.decided, own.length) + 1};
  // Of two logs of the same ballot, one is a prefix of the other.
  if (own.accepted == leader.accepted) return {LogBallot::same, std::min(leader.length, own.length) + 1};
  // An older log is never adopted.
  return {LogBallot::older, own.length + 1};
}

// ---- Promise: the choice of a log

/// Returns whether a leader must prefer log `a` to log `b` (P3).
///
/// A chosen entry was accepted by a write quorum, so one of the logs in a prepare quorum has it. Every leader
/// of a later ballot adopted it too. It is therefore in the log with the highest accepted ballot, and among
/// those in the longest. Length alone proves nothing: an old leader can append entries that nobody else
/// accepts.
inline bool is_more_up_to_date(const LogSummary& a, const LogSummary& b, const RuleSet& rules) {
  if (rules.is_disabled(Switch::P3_order))
    return std::pair(a.length, a.accepted) > std::pair(b.length, b.accepted);
  return std::pair(a.accepted, a.length) > std::pair(b.accepted, b.length);
}

struct PromiseInputs {
  bool is_new_session = false;  ///< The leader has neither this Promise nor a later one from its sender.
  Phase phase = Phase::prepare;
  LogSummary log;
  std::optional<LogSummary> best_log;  ///< The most up-to-date among the earlier promises.
};
enum class PromiseOutcome : uint8_t { duplicate, late, best_so_far, outranked };

inline PromiseOutcome check_promise(const PromiseInputs& in, const RuleSet& rules) {
  // An old Promise describes a log that its sender may have replaced since.
  if (!in.is_new_session) return PromiseOutcome::duplicate;
  // A quorum's logs already held every chosen entry, so the sender only needs to be synchronized.
  if (in.phase == Phase::accept) return PromiseOutcome::late;
  if (!in.best_log || is_more_up_to_date(in.log, *in.best_log, rules)) return PromiseOutcome::best_so_far;
  return PromiseOutcome::outranked;
}

// ---- Synchronization: the sync index

struct SyncInputs {
  LogSummary follower;  ///< From its Promise.
  Ballot leader_ballot;
  LogIndex leader_length = 0;   ///< Only a disabled rule uses it.
  Ballot adopted_ballot;        ///< The ballot in which the adopted log had been accepted.
  LogIndex adopted_length = 0;  ///< Its length before this leader appended to it.
};
enum class SyncCase : uint8_t { leader_ballot, adopted_ballot, other_ballot };

struct SyncChoice {
  SyncCase reason = SyncCase::other_ballot;
  /// The follower keeps its entries up to here, and the leader sends its own after them.
  LogIndex index = 0;
};

/// Chooses the longest prefix of a follower's log that is certain to equal the leader's (P4).
inline SyncChoice choose_sync_index(const SyncInputs& in, const RuleSet& rules) {
  // The follower has been synchronized in this ballot before, so its whole log came from this leader.
  if (in.follower.accepted == in.leader_ballot && rules.has(Optimization::resumed_sync))
    return {SyncCase::leader_ballot, in.follower.length};

  // Its log and the adopted one came from the same leader, so they agree as far as the shorter one goes. A
  // late follower may have the longer one, but this leader has since put other entries at those indexes.
  if (in.follower.accepted == in.adopted_ballot) {
    LogIndex common = std::min(in.follower.length, in.adopted_length);
    if (rules.is_disabled(Switch::P4_atmost)) common = std::min(in.follower.length, in.leader_length);
    // A new member's snapshot can hold decided entries that came from a later ballot (C4).
    return {SyncCase::adopted_ballot, std::max(common, in.follower.decided)};
  }

  // Its log came from another leader, so only its decided entries are known to agree.
  return {SyncCase::other_ballot, in.follower.decided};
}

// ---- AcceptSync

struct AcceptSyncInputs {
  Ballot ballot;
  Ballot promised;
  Session session;      ///< The Promise that the message answers.
  Session own_session;  ///< The follower's latest Promise.
  Phase phase = Phase::prepare;
  LogIndex sync_index = 0;
  bool has_snapshot = false;
  LogSummary log;
  LogIndex trimmed_to = 0;
};
enum class AcceptSyncOutcome : uint8_t {
  apply,
  other_ballot,
  old_session,
  duplicate,
  gap,
  truncates_decided
};

inline AcceptSyncOutcome check_accept_sync(const AcceptSyncInputs& in, const RuleSet& rules) {
  if (in.ballot != in.promised) return AcceptSyncOutcome::other_ballot;
  // Applying an old AcceptSync, or one twice, would remove entries that this follower has acknowledged since,
  // and that the leader may have counted as chosen (P5).
  if (rules.has(Switch::P5_session) && in.session != in.own_session) return AcceptSyncOutcome::old_session;
  if (rules.has(Switch::P5_phase) && in.phase != Phase::prepare) return AcceptSyncOutcome::duplicate;

  // choose_sync_index() rules these two out, unless a rule is disabled or a disk was lost.
  if (!in.has_snapshot && in.sync_index > in.log.length) return AcceptSyncOutcome::gap;
  if (in.sync_index < (rules.has(Switch::P5_decided) ? in.log.decided : in.trimmed_to))
    return AcceptSyncOutcome::truncates_decided;
  return AcceptSyncOutcome::apply;
}

// ---- NotAccepted

struct RejectionInputs {
  NotAccepted rejection;
  Ballot promised;
};
enum class RejectionOutcome : uint8_t {
  stale,
  give_way,  ///< Step down, and leave the higher ballot's owner to lead.
  compete,   ///< Step down, and let the election exceed the higher ballot.
};

inline RejectionOutcome check_rejection(const RejectionInputs& in, const RuleSet& rules) {
  if (in.rejection.promised <= in.promised) return RejectionOutcome::stale;
  // Two leaders that cannot reach each other would otherwise take turns at outbidding each other (P9).
  if (in.rejection.heard)
    return rules.is_disabled(Switch::P9_heard) ? RejectionOutcome::compete : RejectionOutcome::give_way;
  // No heartbeat carries an unreachable owner's ballot, so only this tells the election what to exceed.
  return rules.is_disabled(Switch::P9_refusal) ? RejectionOutcome::give_way : RejectionOutcome::compete;
}

}  // namespace paxoscope::omnipaxos::detail
