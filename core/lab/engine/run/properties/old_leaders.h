// Which leaders have been replaced, according to a run's history.
#pragma once

#include <cstdint>

#include "view/observation.h"
#include "view/timeline.h"

namespace paxoscope {

/// Calls each leader an old leader if a later one had been elected by `event`, even if that one has since
/// crashed or stepped down.
void mark_old_leaders(const Timeline& timeline, uint64_t event, Observation& seen);

}  // namespace paxoscope
