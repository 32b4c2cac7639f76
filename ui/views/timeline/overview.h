// The whole run in one strip, with its leaders and partitions.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Dragging in `grip` moves the playhead. A `labelled` strip names what it shows. One without labels stands
/// above the timeline, and frames the part that is in view there.
void draw_overview(Context& context, const Rect& strip, const Rect& grip, bool labelled);

}  // namespace paxoscope::ui
