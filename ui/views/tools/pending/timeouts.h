// The buttons that fire a server's timeouts, at the bottom of the Pending tool.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the height that draw_timeouts() needs in a column of this width; 0 if no timer is running.
float timeouts_height(const Observation& observation, float width);
void draw_timeouts(Context& context, const Rect& area);

}  // namespace paxoscope::ui
