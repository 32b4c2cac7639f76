// The Progress tool: whether requests would be answered, why not, and what would help.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Requires Frame::progress.
void draw_progress_panel(Context& context, const Rect& area);

}  // namespace paxoscope::ui
