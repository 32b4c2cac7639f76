// The marked moment and the present one, side by side: what differs.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

void draw_compare(Context& context, const Rect& area);

}  // namespace paxoscope::ui
