// An adversary that controls the network and the liars through several views of a Byzantine fault-tolerant
// protocol.
#pragma once

#include <cstdint>

#include "swarm/controlled_network.h"

namespace paxoscope {

/// Plays two to four views. For each, it draws a partition of the servers and their twins (as in Twins, by
/// Bano et al.), up to two phases that only some servers hear, and up to two lies (as in ByzzFuzz, by Winter
/// et al.). Messages that a view holds back may arrive in a later one. `draw` determines all random choices.
void attack_views(uint64_t draw, ControlledNetwork& network);

}  // namespace paxoscope
