// What an event did to the system as a whole, which no server can know and so no protocol's narration says.
#pragma once

#include "engine/run/run_state.h"
#include "view/observation.h"

namespace paxoscope {

/// Adds to the sentences of `event`, which led from `before` to `after`, that it made a Paxos value chosen or
/// violated an invariant.
void add_global_outcomes(EventView& event, const RunState& before, const RunState& after,
                         const std::vector<std::string>& names);

}  // namespace paxoscope
