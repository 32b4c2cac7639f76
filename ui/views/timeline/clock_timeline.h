// The Clocks mode of the lab's timeline.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The selected event follows the playhead, and pressing an event moves the playhead there. The clocks are
/// computed only while this is drawn.
void draw_clock_timeline(Context& context, const Rect& area);

}  // namespace paxoscope::ui
