// Output for programs calls the servers by their letters, whatever names the scenario gives them.
#pragma once

#include <memory>

#include "scenarios/run/run.h"

namespace paxoscope {

/// Returns a copy of `run` without server names, at the same event. Returns null if it has no names.
std::unique_ptr<Run> lettered_copy(const Run& run);

}  // namespace paxoscope
