// The servers' lanes on the timeline in event order: their terms, who leads, who is down, and what the user
// did.
#pragma once

#include "ui/views/timeline/event_plane.h"

namespace paxoscope::ui {

/// Draws what lies under the arrows.
void draw_event_lanes(const Context& context, const EventPlane& plane);
/// Draws the leaders, the candidates and the crashes, with their labels where `room` allows.
void draw_event_spans(Context& context, const EventPlane& plane, LabelRoom& room);
/// Marks where other branches leave this one. Pressing a mark shows its branch.
void draw_event_forks(Context& context, const EventPlane& plane, LabelRoom& room);
/// Marks actions, stop-signs and violations, and names them where `room` allows.
void draw_event_marks(Context& context, const EventPlane& plane, LabelRoom& room);

}  // namespace paxoscope::ui
