// Finds the request of an old leader that a server has refused.
#pragma once

#include "view/observation.h"
#include "view/timeline.h"

namespace paxoscope {

/// Returns the latest request that arrived after its receiver had joined the highest epoch that there is now.
/// The picture of a leader change names it. Returns null if there is none.
const ArrowRecord* latest_refused_request(const Timeline& timeline, const Observation& seen);

}  // namespace paxoscope
