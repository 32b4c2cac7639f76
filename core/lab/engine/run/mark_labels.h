// A timeline's labels have the scenario's server names. A slide may use others.
#pragma once

#include <string>
#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope {

/// Returns the label of an action or a violation on the simulation's timeline, with `names` for A, B, C….
std::string mark_label(const Simulation& simulation, const MarkRecord& mark,
                       const std::vector<std::string>& names);

}  // namespace paxoscope
