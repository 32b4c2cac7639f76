// Checks of a healed cluster that go beyond "something is decided": who is served while a partial partition
// lasts, and whether a reconfiguration disturbs its leader.
#pragma once

#include <cstdint>
#include <optional>

#include "swarm/controlled_network.h"
#include "swarm/swarm.h"

namespace paxoscope {

/// Returns whether heartbeats and disk writes are so fast that only a fault can cause an election.
bool is_timely(const World& world);

/// Returns the server that leads in the highest epoch, or null.
const World::Host* newest_leader(const World& world);

/// Returns the servers that have two-way links to `leader`, directly or through as many relays as the
/// protocol uses. Only running `members` count.
ServerSet served_by(const World& world, ServerId leader, ServerSet members);

/// With the links as they are, requires that one leader emerges and stays, and that every kind of operation
/// completes at each server that it serves. Some member must have two-way links to a quorum.
std::optional<SwarmFailure> check_service(const ControlledNetwork::Simulation& simulation, ServerSet members);

/// Cuts random links in one or both directions, but leaves one of `members` connected to `quorum` of them.
/// Then calls check_service(), and heals the links.
std::optional<SwarmFailure> check_partial_partition(const ControlledNetwork::Simulation& simulation,
                                                    ServerSet members, uint32_t quorum, uint64_t draw);

/// Hands over to a random subset of `candidates` with the same leader, and requires that no election follows.
std::optional<SwarmFailure> check_reconfiguration_keeps_leader(
    const ControlledNetwork::Simulation& simulation, ServerSet candidates, uint64_t draw);

}  // namespace paxoscope
