// The lab's log column: its heading, the View menu, every server's log, and a legend.
#pragma once

#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the whole column. Protocols without a replicated log get their state table instead of the grid.
/// The heading ends at `heading_right` unless that is 0. A `name` replaces its title.
void draw_log_area(Context& context, const Rect& area, float heading_right = 0, std::string_view name = {});

/// Returns the part of the logs to observe for the next frame. `memory` is the one that the column is drawn
/// with, and `last` is the latest observation, of any window.
LogWindow log_area_window(Memory& memory, const Observation& last);

/// Returns whether the column draws shadow entries, which it does by default if the protocol has them.
bool shows_shadow_entries(Memory& memory, const Observation& seen);
void show_shadow_entries(Memory& memory, bool shown);

}  // namespace paxoscope::ui
