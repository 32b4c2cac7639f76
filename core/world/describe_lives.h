// Turns the recorded lives of futures into text: each stage, and why the outcome is certain or not yet.
#pragma once

#include <vector>

#include "view/observation.h"

namespace paxoscope {

class World;

/// Describes the lives that `world` keeps, oldest first. `seen` must already describe the world's servers.
std::vector<FutureLife> describe_lives(const World& world, const Observation& seen);

}  // namespace paxoscope
