// The settings and the limits of one Multi-Paxos server.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/hash_members.h"
#include "multipaxos/rules.h"
#include "replica/rule_set.h"

namespace paxoscope::multipaxos {

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  uint32_t promises = 0;  ///< The size of a phase 1 quorum. It must intersect every phase 2 quorum (S5).
  uint32_t accepts = 0;   ///< The size of a phase 2 quorum.
  uint32_t election_ticks = 100;  ///< The election timeout of the server that is next in line (M5).
  uint32_t resend_ticks = 250;
  bool candidates_beat = true;  ///< A candidate sends heartbeats, whether or not it can win.
  bool reads_in_log = false;    ///< A read takes a slot, as a write does.
  /// A proposal that may be lost is forwarded again, so it may be decided twice. If this is false, it ends
  /// with an unknown outcome.
  bool offers_again = true;
  SwitchSet switches = {};
  bool explain = false;  ///< Keep notes on the rules that act, for MultiPaxos::take_notes().

  bool on(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
};

enum class Role : uint8_t { follower, candidate, leader };

namespace detail {

enum class NoOptimization : uint8_t {};
using RuleSet = paxoscope::detail::RuleSet<Switch, NoOptimization>;

/// The deadline of a timer that is not running.
inline constexpr uint64_t kNoDeadline = UINT64_MAX;
/// How many slots may be undecided at once: the paper's α.
inline constexpr size_t kMaxOpenSlots = 1024;
/// How many requests may be pending at a server. A leader queues as many per server, and as many reads.
inline constexpr size_t kMaxRequests = 1024;

/// What a server believes about who leads. A crash loses it.
struct Leadership {
  Role role = Role::follower;
  Ballot ballot;         ///< The server's own latest ballot.
  Ballot leader_ballot;  ///< The highest ballot whose owner it has heard of.

  [[nodiscard]] bool leads() const { return role == Role::leader; }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(role, ballot, leader_ballot)); }
};

}  // namespace detail
}  // namespace paxoscope::multipaxos
