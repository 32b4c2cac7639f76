// What Byzantine servers do in a fuzzed run: lie, withhold, split into twins, forget, and raise false alarms.
#pragma once

#include <vector>

#include "base/address.h"
#include "base/rng.h"
#include "swarm/swarm_faults.h"

namespace paxoscope {

/// Adds the actions of a liar's fault to `deeds`. It adds none if no server is marked. Only
/// FaultKind::twin_partition affects a link between two correct servers.
void make_liar_fault(const World& world, FaultKind kind, Rng& rng, std::vector<Deed>& deeds);

/// Returns a lie of any kind that `liar` could tell, with a random request or victim.
Lie draw_lie(const World& world, ServerId liar, Rng& rng);

/// Returns one member of a set that is not empty.
ServerId draw_member(ServerSet servers, Rng& rng);

/// Returns the action that alters the travelling message `id`.
Action lie_action(uint64_t id, const Lie& lie);

/// Returns the action that partitions the network into `groups`, leaving out those that are empty.
Action partition_action(const std::vector<InstanceSet>& groups);

}  // namespace paxoscope
