// The scrolling part of the Traitor tool: the standing lies, and a card for each group of messages.
#pragma once

#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the cards into `area`, and adds the user's choices to `actions`. With `rewrites`, a message that has
/// been sent can be changed: the run is first asked to go back to the event before it was sent.
void draw_tray_cards(Context& context, const Rect& area, bool rewrites, std::vector<Action>& actions);

}  // namespace paxoscope::ui
