// Which elections count as leader changes, in the same way for every protocol.
#pragma once

#include "base/types.h"

namespace paxoscope {

class World;  // world/world.h

/// Returns whether `leader` leads only because the protocol has a fixed first view, from which it is about to
/// hand over to the setup's first leader. That hand-over is the first election, and no leader change.
bool is_placeholder_leader(const World& world, ServerId leader);

}  // namespace paxoscope
