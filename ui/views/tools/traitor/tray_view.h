// The tray in which the messages of a played server wait for the user's choice. The lab shows it as the
// Traitor tool, and a lesson inside a task.
#pragma once

#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct TrayStyle {
  bool heading = true;  ///< Says whom the user plays, and explains the tray where there is room.
  bool twins = true;
  bool stop_playing = true;  ///< The user may also choose which servers to play.
  /// A sent message can be changed. The view then asks for cmd::SeekEvent before it returns the action.
  bool rewrites = false;
};

/// Draws the tray from the frame's observation, and scrolls it inside `area`. Returns the actions that the
/// user has chosen in this frame, in order; the caller performs them.
std::vector<Action> draw_tray(Context& context, const Rect& area, const TrayStyle& style = {});

/// Draws the lab's Traitor tool.
void draw_traitor_panel(Context& context, const Rect& area);

}  // namespace paxoscope::ui
