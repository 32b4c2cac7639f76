// The verdict on progress at the end of `paxoscope run`.
#pragma once

#include <string>
#include <vector>

#include "base/json_writer.h"
#include "engine/run/simulation.h"

namespace paxoscope::command {

/// Returns the verdict's line and, if the cluster is stuck or unstable, those of its cause and its repair.
std::vector<std::string> progress_lines(const Simulation& simulation);
Json progress_json(const Simulation& simulation);

}  // namespace paxoscope::command
