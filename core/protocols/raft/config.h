// How one Raft server is set up.
#pragma once

#include "base/result.h"
#include "base/rules.h"
#include "raft/state/lease.h"
#include "raft/membership/membership.h"
#include "raft/rules/optimizations.h"
#include "raft/rules/rules.h"
#include "replica/options.h"

namespace paxoscope::raft {

/// Times are ticks; the host decides how long a tick is. Servers check it with `validate` when they start.
struct Config {
  ServerId id = 0;
  /// Of a first start; storage that was used before knows better. Empty: it waits for a leader that adds it.
  Membership initial;
  uint32_t election_ticks = 10;   ///< least election timeout; the timeout is drawn from this to less than its double, ≥ 1
  uint32_t heartbeat_ticks = 2;   ///< ≥ 1, < election_ticks unless that is 1
  uint64_t seed = 0;              ///< of the election timeouts; another one for each server and start
  bool pre_vote = false;          ///< R8
  bool check_quorum = false;      ///< R9, with the stickiness of its followers
  ReadPath reads = ReadPath::read_index;  ///< leases need check_quorum
  uint32_t clock_drift_permille = 50;     ///< a clock may gain so much on another; shortens leases
  uint32_t window_entries = 1 << 16;      ///< sent ahead of a follower's answer, at most, ≥ 1
  uint32_t max_message_entries = 4096;    ///< ≥ 1
  bool empty_probes = false;              ///< until it is known where the logs agree, messages carry no entries (R15)
  uint32_t max_uncommitted = 100'000;     ///< entries in the leader's log that are not committed, at most, ≥ 1
  uint32_t max_waiting = 100'000;         ///< proposals, and reads, that wait at this server, at most, ≥ 1
  uint32_t chunk_items = 1024;            ///< parts of the state in one snapshot message, ≥ 1
  SwitchSet switches;                     ///< rules that are off
  bool explain = true;                    ///< an observer that keeps notes is told them
  bool trace = false;                     ///< and one that keeps steps, these
  SwitchSet optimizations = {};           ///< By Optimization. Only the simulator's servers can turn any off.

  bool on(Switch which) const { return raft::on(switches, which); }
  bool pre_votes() const { return pre_vote && on(Switch::R8_prevote); }
  bool sticky() const { return check_quorum && on(Switch::R9_sticky); }
  /// What this server promises a leader with each heartbeat reply: nothing, unless it is configured for leases.
  LeasePromise lease_promise() const {
    return reads == ReadPath::lease ? LeasePromise{election_ticks, clock_drift_permille} : LeasePromise{};
  }
  /// How long this server, as leader, relies on a follower's promise. The larger of their two drift bounds applies.
  uint32_t lease_ticks(const LeasePromise& promise) const {
    const uint32_t drift = on(Switch::R12_drift) ? std::max(clock_drift_permille, promise.drift_permille) : 0;
    return usable_ticks({promise.ticks, drift});
  }
  /// The longest lease that this server holds, counted from when it sent a heartbeat.
  uint32_t lease_ticks() const { return lease_ticks({election_ticks, clock_drift_permille}); }
};

/// A sentence for the first thing that is wrong, or nothing.
Result<void> validate(const Config& config);

}  // namespace paxoscope::raft
