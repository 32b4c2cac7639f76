// The lab's Metrics panel: latency and throughput over the whole run, for one protocol or two.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the panel for `context.frame.run`, which must not be null. A copy of the run is simulated to its end
/// in a part of each frame, and again whenever the user acts.
void draw_metrics(Context& context, const Rect& area);

}  // namespace paxoscope::ui
