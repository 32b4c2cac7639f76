// How a proposal gets into the leader's log exactly once (F1, F2, C10), as pure functions.
#pragma once

#include <cstddef>
#include <cstdint>

#include "omnipaxos/config/rule_set.h"
#include "omnipaxos/messages/roles.h"
#include "omnipaxos/relay/route.h"
#include "storage/stop_sign.h"

namespace paxoscope::omnipaxos::detail {

inline constexpr uint32_t kMaxEntriesPerMessage = 4096;
/// A leader in the prepare phase keeps this many Forward messages. Their proposers repeat the others.
inline constexpr size_t kMaxBufferedForwards = 64;

// ---- At the proposer

struct DestinationInputs {
  Ballot promised;
  Phase phase = Phase::accept;
  Route route;
  Ballot reported_ballot;  ///< The highest ballot whose sync a relay has reported as decided.
};

struct Destination {
  Ballot ballot;  ///< New shadow entries get this ballot, and go to its leader.
  bool is_relayed = false;
  bool is_route_outdated = false;
};

inline Destination choose_destination(const DestinationInputs& in, const RuleSet& rules) {
  // A server that is synchronized in a higher ballot has applied F5 already, and would never cancel these.
  const bool is_relayed = in.route.next != 0 && (in.route.ballot >= in.promised || in.phase != Phase::accept);
  if (!is_relayed) return {in.promised, false, false};
  // A route is renewed only once per heartbeat round. Meanwhile each Report would cancel what is sent in its
  // outdated ballot, and each retry would cause another Report (F9).
  const bool is_outdated = in.reported_ballot > in.route.ballot;
  return {is_outdated && rules.has(Switch::F9_newest) ? in.reported_ballot : in.route.ballot, true,
          is_outdated};
}

// ---- At the leader: a whole message

struct ForwardInputs {
  Ballot ballot;
  Ballot leader_ballot;
  Phase phase = Phase::accept;
};
enum class ForwardOutcome : uint8_t { append, old_ballot, buffer };

inline ForwardOutcome check_forward(const ForwardInputs& in, const RuleSet& rules) {
  // The proposer may have cancelled an older ballot's entry already, or the adopted log may hold it (F1).
  if (rules.has(Switch::F1_tag) && in.ballot < in.leader_ballot) return ForwardOutcome::old_ballot;
  return in.phase == Phase::accept ? ForwardOutcome::append : ForwardOutcome::buffer;
}

// ---- At the leader: a stop-sign

/// Returns whether `stop` names servers that are not among `members`. Without Service, `members` is empty,
/// and the host migrates the log itself.
inline bool adds_members(const StopSignRef& stop, ServerSet members) {
  return stop && members != 0 && (stop->members & ~members) != 0;
}

struct StopSignInputs {
  bool adds_members = false;
  bool is_log_trimmed = false;
  bool is_log_stopped = false;
};

/// New members could never fetch a log that was trimmed without a snapshot (C10). Once this holds, the leader
/// has appended no such stop-sign and never will, so the proposer may cancel it.
inline bool refuses_stop_sign(const StopSignInputs& in, const RuleSet& rules) {
  return in.adds_members && in.is_log_trimmed && !in.is_log_stopped && rules.has(Switch::C10_refuse);
}

// ---- At the leader: one entry

struct ForwardedEntryInputs {
  uint64_t counter = 0;
  uint64_t previous_counter = 0;  ///< The proposer's previous counter in this ballot, or 0.
  uint64_t last_counter = 0;      ///< Its last counter that this leader has appended, or 0.
  bool is_duplicate = false;
  StopSignInputs stop;
};
enum class ForwardedEntryOutcome : uint8_t { append, refuse_stop_sign, duplicate, gap, log_stopped };

inline ForwardedEntryOutcome check_forwarded_entry(const ForwardedEntryInputs& in, const RuleSet& rules) {
  if (refuses_stop_sign(in.stop, rules)) return ForwardedEntryOutcome::refuse_stop_sign;
  if (rules.has(Switch::F2_repeat) && in.is_duplicate) return ForwardedEntryOutcome::duplicate;
  // Deciding this entry would cancel the missing one (F4), although it might still arrive and be appended.
  if (rules.has(Switch::F2_gap) && in.previous_counter > in.last_counter) return ForwardedEntryOutcome::gap;
  if (in.stop.is_log_stopped) return ForwardedEntryOutcome::log_stopped;
  return ForwardedEntryOutcome::append;
}

}  // namespace paxoscope::omnipaxos::detail
