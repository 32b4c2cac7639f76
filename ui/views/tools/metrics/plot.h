// The plots of the Metrics panel: latency or throughput over simulated time, with faults shaded.
#pragma once

#include <span>
#include <string>

#include "analysis/metrics/metrics.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

enum class PlotKind : uint8_t { latency, throughput };

struct PlotOptions {
  PlotKind kind = PlotKind::latency;
  bool names_faults = true;
  bool has_time_axis = true;
};

/// The height under a plot that its time axis takes, in CSS pixels.
inline constexpr float kTimeAxisHeight = 38;

/// Draws the first run of each series, with a title above. Hovering reads out a window, and a click seeks.
void draw_metrics_plot(Context& context, const Rect& area, std::span<const MetricsSeries> series,
                       const PlotOptions& options);
/// Draws the key to the lines so that it ends at `right`. Entries that would reach beyond `left` are left
/// out.
void draw_metrics_legend(float left, float right, float middle, std::span<const MetricsSeries> series,
                         bool percentiles = true);

/// Returns "Raft" or "Raft without R5.term".
std::string series_name(const MetricsSeries& series);
ImU32 series_colour(size_t series);
/// Draws a dot for the first series and a square for the second, so that they differ without colour.
void draw_series_marker(ImVec2 centre, size_t series);

}  // namespace paxoscope::ui
