// What stands below the lab's controls: the timeline with its header, or the scrubber that it folds into.
#pragma once

#include "ui/views/menus/run_menu.h"

namespace paxoscope::ui {

/// Draws the timeline with its header.
void draw_timeline_area(Context& context, const Rect& area, RunMenu& menu);
/// Draws the whole run in one row, which is 44 to 52 CSS pixels high. On a phone, the menus that it would
/// offer are in the top bar's menu. Unless `offers_tool` is false, a button opens the timeline as a tool.
void draw_scrubber(Context& context, const Rect& row, RunMenu& menu, bool offers_tool);

}  // namespace paxoscope::ui
