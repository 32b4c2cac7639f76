// The Pending tool: the messages in flight, to deliver or drop one by one, and the timeouts that can fire.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

void draw_next(Context& context, const Rect& area);

}  // namespace paxoscope::ui
