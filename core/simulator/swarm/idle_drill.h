// Checks that progress does not depend on the cluster's history, or on a client at the right server.
//
// Requests at every server hide a whole class of stalls: each one makes a leader send something, and the
// reply corrects whatever that leader wrongly believes.
#pragma once

#include <cstdint>
#include <optional>

#include "swarm/controlled_network.h"
#include "swarm/swarm.h"

namespace paxoscope {

struct IdleDrill {
  ServerSet members = 0;   ///< The current configuration. All of its members are running.
  uint32_t quorum = 0;     ///< How many of them are needed to elect a leader and to decide.
  TimeUs patience_us = 0;  ///< How long the client waits for its answer.
  uint64_t draw = 0;       ///< Determines every random choice.
  /// The last network is a star, with the client at any server. Some protocols survive that, although they
  /// do not survive every network with a hub.
  bool ends_in_star = false;
};

/// Removes the clients, and plays one or two random networks, with crashes and restarts. In some draws, one
/// client keeps sending requests meanwhile over links that duplicate messages. Leaves the last network as it
/// is.
void play_idle_networks(const ControlledNetwork::Simulation& simulation, ServerSet members, uint64_t draw);

/// Calls play_idle_networks(), and then sets up the least connected network in which the protocol promises
/// progress. A single client at one server must get an answer there.
std::optional<SwarmFailure> check_idle_history(const ControlledNetwork::Simulation& simulation,
                                               const IdleDrill& drill);

}  // namespace paxoscope
