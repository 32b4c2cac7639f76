// What a lesson step can show beyond the protocol's own description of the run.
#pragma once

#include "engine/file/emphasis.h"
#include "engine/run/run.h"

namespace paxoscope {

/// Adds the lost messages that `emphasis` names to `seen`, and gives the servers that it names details such
/// as their disk's state. `seen` must describe the run's present event.
void add_emphasized(const Emphasis& emphasis, const Run& run, Observation& seen);

}  // namespace paxoscope
