// What can happen next in a simulator, and what cannot and why.
#pragma once

#include <vector>

#include "engine/run/run_types.h"
#include "world/world.h"

namespace paxoscope {

/// Returns the messages, timeouts, disk writes and client requests that are due, soonest first, followed by
/// the servers and links that are blocked.
std::vector<PendingItem> pending_items(const World& world);

}  // namespace paxoscope
