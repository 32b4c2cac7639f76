// A server's state in the inspector, grouped as the papers do: persistent, volatile and leader-only.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the groups from the top of `area`, inside the inspector's scrolling. Returns the y at which they
/// end.
float draw_state_groups(Context& context, const Rect& area, const ServerView& server);

}  // namespace paxoscope::ui
