// The filter at the top of the Pending tool.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/tools/pending/pending_list.h"

namespace paxoscope::ui {

/// Draws a letter for each server, or a menu if they do not fit, and the menu of message kinds.
void draw_pending_filter(Context& context, const Rect& area, PendingFilter& filter);

}  // namespace paxoscope::ui
