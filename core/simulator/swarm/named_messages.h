// Rewrites actions to name a message by its type and link instead of its number.
#pragma once

#include "world/action.h"
#include "world/world.h"

namespace paxoscope {

/// Returns "deliver Prepare A>B" for "deliver 42" if that selects the same message, and otherwise `action`.
/// Such an action is easier to read, and keeps its meaning when earlier actions are removed.
Action with_named_message(const World& world, const Action& action);

}  // namespace paxoscope
