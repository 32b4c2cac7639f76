// The menus of the lab's top bar that lead elsewhere: Menu, and the scenario's menu.
#pragma once

#include "engine/run/experiment_file.h"
#include "ui/chrome/top_bar_view.h"

namespace paxoscope::ui {

/// The key in Memory of a bool: the user wants their actions replayed when they choose another protocol.
inline constexpr char kReplaysActions[] = "replays actions";

// Each of these draws its menu below `top`. Call them after the views.

/// Draws Menu. On a phone it also holds what the bars have no room for.
void draw_lab_menu(Context& context, const Rect& whole, float top, TopBarView& view);
void draw_speed_menu(Context& context, const Rect& whole, float top, TopBarView& view);
void draw_scenario_menu(Context& context, const Rect& whole, float top, TopBarView& view);
/// Asks for the name under which the run is saved in My work.
void draw_naming_card(Context& context, float top, TopBarView& view);

}  // namespace paxoscope::ui
