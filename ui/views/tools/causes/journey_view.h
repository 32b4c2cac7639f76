// The Journey tool: how the selected entry got into one server's log.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Requires Frame::causes.
void draw_journey(Context& context, const Rect& area);

/// If the selected entry is the proposal `attempt_id`, says at the foot of `area` how its server got it, as a
/// link to the tool. Returns the height that this takes.
float draw_journey_link(Context& context, const Rect& area, uint64_t attempt_id);

}  // namespace paxoscope::ui
