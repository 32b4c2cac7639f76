// The Byzantine parts of an Observation: marks, the tray, standing lies and the progress of signing clients.
#pragma once

#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// Completes an observation that already has its messages and clients. Held messages join the messages.
void describe_byzantine(const World& world, Observation& seen);

}  // namespace paxoscope
