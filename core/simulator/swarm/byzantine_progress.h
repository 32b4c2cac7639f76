// The progress phase of a protocol that tolerates Byzantine faults.
#pragma once

#include <cstdint>
#include <optional>

#include "swarm/controlled_network.h"
#include "swarm/swarm.h"

namespace paxoscope {

/// Repairs the correct servers and makes the links among them and their clients timely, while the liars keep
/// lying. Every open request must then complete, and so must later ones, and every correct server must catch
/// up. Returns the stall, if there is one. `draw` determines what the liars do.
std::optional<SwarmFailure> check_progress_despite_liars(const ControlledNetwork::Simulation& simulation,
                                                         uint64_t draw);

}  // namespace paxoscope
