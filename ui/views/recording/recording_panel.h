// The Recording tab: what a recording lacks, what its checks found, and a search of its events.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Requires `context.frame.recording`.
void draw_recording_panel(Context& context, const Rect& area);

}  // namespace paxoscope::ui
