// The Source tool of the desktop app: the file and line of each rule that the current event ran, and
// the C++ of its conditions.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

bool has_source_panel(const Frame& frame);
void draw_source_panel(Context& context, const Rect& area);

}  // namespace paxoscope::ui
