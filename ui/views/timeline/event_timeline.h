// The timeline in event order: every event has its own column, so what happens at one instant can be told
// apart.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Events follow each other to the right, or downwards in a narrow column. Dragging moves the playhead, and
/// the wheel zooms or scrolls.
void draw_event_timeline(Context& context, const Rect& area, bool downwards);

}  // namespace paxoscope::ui
