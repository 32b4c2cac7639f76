// The sentences under the headline of a step in a tested run.
#pragma once

#include <string>

#include "engine/recording/event_store.h"

namespace paxoscope::traces {

/// Returns what the test says about the event if it is part of the story, and otherwise what its server did
/// beyond the headline. The result is empty for a trace that no test wrote.
std::string step_effects(const EventStore& store, uint64_t event);

}  // namespace paxoscope::traces
