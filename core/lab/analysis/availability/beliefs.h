// What each running server believes about who leads.
#pragma once

#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope {

/// Servers that believe the same.
struct SharedBelief {
  enum class Kind : uint8_t { leads, follows, campaigns, in_doubt, catching_up, no_leader, outdated };

  Kind kind = Kind::no_leader;
  ServerId leader = 0;  ///< With `follows`.
  bool is_stale =
      false;  ///< They lead without reaching a quorum, or cannot hear the server that they follow.
  ServerSet servers = 0;
  /// For stale followers: the time since any of them last heard from the leader. Negative if it is not known.
  TimeUs age_us = -1;
};

/// Returns the beliefs at the simulation's current event, in the order of their kinds. In a protocol without
/// leaders, servers that wait for nothing are left out.
std::vector<SharedBelief> shared_beliefs(const Simulation& simulation);

}  // namespace paxoscope
