// The lab's Metrics panel: latency and throughput over the whole run, for one protocol or two.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the panel for `context.frame.run`, which must not be null. A copy of the run is simulated to its end
/// in a part of each frame, and again whenever the user acts.
void draw_metrics(Context& context, const Rect& area);
/// These two draw the same in parts, for a layout that has the plots in another place than the numbers. Only
/// the summary advances the simulation, so draw it first.
void draw_metrics_summary(Context& context, const Rect& area);
void draw_metrics_plots(Context& context, const Rect& area);

}  // namespace paxoscope::ui
