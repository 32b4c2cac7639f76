// How a server of any protocol may be set up. A protocol passes over what it does not know. Times are in ticks; the host
// decides how long a tick is.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/rules.h"
#include "base/types.h"

namespace paxoscope {

/// How reads are answered where they need not be entries of the log (R12).
enum class ReadPath : uint8_t {
  log,         ///< by an entry of their own
  read_index,  ///< after a round of heartbeats that began after the read
  lease,       ///< at once while a lease lasts; otherwise as read_index
};

/// Paxos: who does what. A server may have any of the roles; as it stands, all have all of them.
struct Roles {
  static constexpr ServerSet kAll = UINT32_MAX;  ///< more than any simulated world has; real clusters have no roles

  ServerSet proposers = kAll;
  ServerSet acceptors = kAll;
  ServerSet learners = kAll;

  /// Each role has a server, and each server a role.
  bool fit(ServerSet servers) const {
    const bool filled = (servers & proposers) != 0 && (servers & acceptors) != 0 && (servers & learners) != 0;
    return filled && (servers & ~(proposers | acceptors | learners)) == 0;
  }
  bool operator==(const Roles&) const = default;
};

/// The settings of a protocol that tolerates Byzantine faults.
struct ByzantineOptions {
  uint32_t tolerated = 0;            ///< f. 0: the most that the servers can tolerate, such as (n - 1) / 3.
  uint32_t checkpoint_interval = 4;  ///< A checkpoint follows every index that is a multiple of this.
  uint32_t window = 8;               ///< The distance between the watermarks; at least the checkpoint interval.
  uint32_t replies = 0;              ///< The matching replies that a client waits for. 0: f + 1.

  bool operator==(const ByzantineOptions&) const = default;
};

struct ReplicaOptions {
  TimeUs tick_us = 1'000;          ///< for those who look; the protocol counts ticks
  uint32_t election_ticks = 100;   ///< a round of OmniPaxos' election; Raft's least timeout
  uint32_t resend_ticks = 250;     ///< repair of what may have been lost
  uint32_t batch_entries = 1;      ///< a leader sends new entries once it has so many…
  uint32_t batch_ticks = 5;        ///< …or after this time
  bool leads_first = false;        ///< of servers that never ran before this one
  uint32_t priority = 0;           ///< breaks ties between ballots
  uint32_t read_quorum = 0;        ///< 0: a majority
  uint32_t write_quorum = 0;
  Roles roles = {};
  uint32_t delta_after = 0;        ///< a server that lacks so many decided entries gets a delta snapshot; 0: entries
  uint32_t message_entries = 0;    ///< one message carries at most so many entries; 0: as many as it likes
  uint32_t snapshot_items = 4;     ///< a snapshot travels in parts of so many: few, so that a person sees them
  uint32_t clock_drift_permille = 50;  ///< what a lease allows for: a clock may gain so much on another
  ReadPath reads = ReadPath::read_index;
  bool empty_probes = false;       ///< entries are sent only once it is known where the logs agree
  bool calm_takeover = false;      ///< who misses the leader waits while a neighbour hears it
  bool relay = true;               ///< servers pass on proposals of one without a path to the leader
  bool resubmit = true;            ///< what was cancelled is proposed again; false: who asked is told
  bool sessions = true;            ///< a register stores what a client repeats once
  bool one_at_a_time = false;      ///< a coordinator of a register works on one request, the others wait
  uint32_t mark_step = 64;         ///< As omnipaxos::Config::mark_step.
  uint32_t cleanup_batch = 64;     ///< As omnipaxos::Config::cleanup_batch.
  uint32_t heartbeat_ticks = 0;    ///< A leader's heartbeat interval; 0: derived from election_ticks.
  std::optional<bool> pre_vote = {};  ///< Overrides whether this Raft server uses PreVote.
  ServerSet learners = 0;          ///< The servers that receive the log without a vote in the first configuration.
  SwitchSet optimizations = {};    ///< Which are on, by position in TextbookInfo::optimizations. All are, by default.
  ByzantineOptions byzantine = {};
};

struct QuorumSizes {
  uint32_t read;   ///< that must promise, or tell what they hold
  uint32_t write;  ///< that must accept
};
/// Majorities, unless others are asked for. `meet`: whoever reads asks so many that they share a server with every write.
inline QuorumSizes quorum_sizes(const ReplicaOptions& options, uint32_t members, bool meet) {
  const uint32_t majority = members / 2 + 1;
  QuorumSizes sizes{options.read_quorum != 0 ? options.read_quorum : majority,
                    options.write_quorum != 0 ? options.write_quorum : majority};
  if (sizes.read > members || sizes.write > members) return {majority, majority};  // they were meant for more
  if (meet) sizes.read = std::max(sizes.read, members + 1 - sizes.write);
  return sizes;
}

}  // namespace paxoscope
