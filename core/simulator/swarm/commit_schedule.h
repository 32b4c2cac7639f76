// The fuzzer's message-by-message schedule for atomic commit.
#pragma once

#include <cstdint>

#include "swarm/controlled_network.h"

namespace paxoscope {

/// Starts a transaction and plays it in a random order of deliveries, losses, timeouts and restarts. Timed
/// faults rarely let a participant time out before the coordinator does, which several rules exist for.
void interleave_transaction(uint64_t draw, ControlledNetwork& network);

}  // namespace paxoscope
