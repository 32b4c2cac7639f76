// Faults that schedule messages one by one. Independent random faults almost never line up the dozen or more
// steps that some bugs need, so these faults fix the shape of a schedule and draw its details at random.
#pragma once

#include <cstdint>

#include "swarm/controlled_network.h"
#include "swarm/swarm_case.h"

namespace paxoscope {

/// Whether faults of this kind are played by `play_schedule` instead of `make_fault`.
bool is_schedule(FaultKind kind);

/// How many variants of a schedule to rehearse on copies of `world` in search of a violation. A schedule that
/// can strike only once in a run needs many; one that can strike repeatedly needs none.
uint32_t schedule_rehearsals(FaultKind kind, const World& world);

/// Plays one schedule of this kind. `draw` determines all random choices.
void play_schedule(FaultKind kind, uint64_t draw, ControlledNetwork& network);

}  // namespace paxoscope
