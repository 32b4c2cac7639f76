// What each voter holds at one moment, in the terms by which a new leader chooses its log.
#pragma once

#include <compare>
#include <string>
#include <vector>

#include "base/result.h"
#include "world/world.h"

namespace paxoscope {

/// How a protocol makes sure that a new leader has everything that is committed.
enum class RecoveryRule : uint8_t {
  by_votes,      ///< Voters refuse a candidate with a less up-to-date log, and the winner keeps its own.
  whole_log,     ///< The leader adopts the most recent log of a quorum.
  per_slot,      ///< For each slot, the leader adopts the entry with the highest ballot in a quorum.
  single_value,  ///< As per_slot, with one slot and no lasting leader.
};

/// Fails if the protocol has no such rule, or if its servers forget their logs in a crash.
Result<RecoveryRule> recovery_rule(const ProtocolInfo& protocol);

/// Returns the quorum sizes of configuration `id`, which `log` knows, with every rule enabled.
QuorumSizes quorums_of(const World& world, const Durable<Command>& log, ConfigurationId id, ServerSet voters);

/// Orders logs: the higher one is more up-to-date.
struct LogRank {
  Epoch epoch;  ///< The last entry's term, or the ballot or view in which the log was accepted.
  LogIndex length = 0;
  auto operator<=>(const LogRank&) const = default;
};

struct HeldEntry {
  uint64_t identity = 0;  ///< Equal for the same entry on all servers; 0 for a gap.
  uint64_t term = 0;      ///< The number that the lab shows on the entry.
  Epoch accepted_in = {};
  std::string label = {};  ///< Empty for a typed entry, which has no command.
  bool is_no_op = false;
  bool operator==(const HeldEntry&) const = default;
};

struct ServerLog {
  ServerId id = 0;
  Epoch promised = {};  ///< With RecoveryRule::by_votes, its owner is the server's vote.
  LogRank rank = {};
  LogIndex base = 0;
  std::vector<HeldEntry> entries = {};  ///< Those after `base`.

  /// Returns an entry without identity where the server has none.
  [[nodiscard]] const HeldEntry& at(LogIndex index) const;
  [[nodiscard]] bool has_same_entries(const ServerLog& other) const {
    return rank == other.rank && entries == other.entries;
  }
};

struct Holdings {
  RecoveryRule rule = RecoveryRule::by_votes;
  ServerSet voters = 0;
  QuorumSizes quorums = {0, 0};
  LogIndex base = 0;                 ///< The entries up to here are committed, and are not examined.
  std::vector<ServerLog> logs = {};  ///< One for each voter, ascending.

  [[nodiscard]] const ServerLog& of(ServerId voter) const { return logs[place_in(voters, voter)]; }
  [[nodiscard]] bool ranks_slots() const {
    return rule == RecoveryRule::per_slot || rule == RecoveryRule::single_value;
  }
  /// Returns what a new leader compares when it settles the entry at `index`.
  [[nodiscard]] LogRank rank(const ServerLog& log, LogIndex index) const {
    return ranks_slots() ? LogRank{log.at(index).accepted_in} : log.rank;
  }
  /// Returns the log that a server has in `world`, which may be a later moment.
  [[nodiscard]] ServerLog read(const World& world, ServerId id) const;
};

/// Fails if the protocol has no recovery rule, or during a reconfiguration.
Result<Holdings> read_holdings(const World& world);

}  // namespace paxoscope
