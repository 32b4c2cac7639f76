// The lab's bar at the top, and the open menu.
#pragma once

#include "ui/chrome/top_bar_view.h"

namespace paxoscope::ui {

/// The lab's bar.
void draw_top_bar(Context& context, const Rect& area, TopBarView& view);
/// Replaces it in presenter mode: the title and the way out. Unless `panel_open` is null, it has a toggle for
/// the panel. It also has the script's current step, unless that is `script_shown` as the tool.
void draw_presenter_bar(Context& context, const Rect& area, bool* panel_open, bool offers_subjects,
                        bool script_shown, bool offers_vote = false);
/// The scenario's title, as a button that opens its menu. It fills `rect`, but has a frame only off phones.
void draw_scenario_picker(Context& context, const Rect& rect, TopBarView& view);
/// The open menu, above everything; call after the views.
void draw_top_menu(Context& context, const Rect& whole, const Rect& bar, TopBarView& view);

}  // namespace paxoscope::ui
