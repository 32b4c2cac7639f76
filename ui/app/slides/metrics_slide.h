// The Metrics panel's plots on a slide.
#pragma once

#include "ui/screens/slide/slide.h"
#include "ui/views/tools/metrics/plot.h"

namespace paxoscope::ui {

/// Stacks `plots` over one time axis. `series` must outlive the result.
Slide metrics_slide(const std::string& title, std::span<const MetricsSeries> series,
                    std::vector<PlotKind> plots);

}  // namespace paxoscope::ui
