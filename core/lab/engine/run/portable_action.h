// Lets an action on a numbered message apply to another run, in which messages may have other numbers.
#pragma once

#include <string_view>

#include "world/world.h"

namespace paxoscope {

/// Returns `action` with its message named by type and link. A traitor's choice also keeps the number,
/// because a tray often holds several messages of one type for one receiver. Pass the result through
/// resolve_portable() before performing it.
Action make_portable(Action action, std::string_view type, ServerId from, ServerId to);

/// Returns the action to perform in `world`. It uses the number if that message has the same type and link
/// there, and otherwise the name, which means the newest such message.
Action resolve_portable(const World& world, Action action);

}  // namespace paxoscope
