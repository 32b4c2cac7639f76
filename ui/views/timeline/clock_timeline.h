// The Clocks mode of the lab's timeline.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The selected event follows the playhead, and pressing an event moves the playhead there. The clocks are
/// computed only while this is drawn. It begins with a row of options, unless is_large_timeline().
void draw_clock_timeline(Context& context, const Rect& area);
/// Draws the choice of clocks and "Show timestamps" from the left of `row`, and returns their right edge.
float draw_clock_options(Context& context, const Rect& row);
/// Returns whether a diagram in `area` fills the stage. Its header then has room for the clocks' options.
bool is_large_timeline(const Rect& area);
/// Carries the Clocks mode over to a run that has replaced another, such as with fewer servers.
void keep_clock_mode(const TimelineView& before, TimelineView& view);

}  // namespace paxoscope::ui
