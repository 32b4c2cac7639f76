#include "ui/app/slides/metrics_slide.h"

#include <cmath>

#include "base/text.h"

namespace paxoscope::ui {

Slide metrics_slide(const std::string& title, std::span<const MetricsSeries> series,
                    std::vector<PlotKind> plots) {
  bool truncated = false;
  for (const MetricsSeries& side : series) truncated |= side.runs.front().truncated;
  Slide slide;
  slide.title = title;
  slide.caption_lines = 0;
  slide.footnote = concat("Simulated with seed ", series.front().runs.front().seed,
                          truncated ? ", cut off at a size limit" : "");
  slide.draw = [series, plots = std::move(plots)](Context& context, const Rect& area) {
    const float height = std::round((area.height() - px(kTimeAxisHeight)) / static_cast<float>(plots.size()));
    float top = area.min.y;
    for (const PlotKind kind : plots) {
      const bool last = kind == plots.back();
      draw_metrics_plot(context, {{area.min.x, top}, {area.max.x, last ? area.max.y : top + height}}, series,
                        {kind, kind == plots.front(), last});
      top += height;
    }
    const bool percentiles = plots.front() == PlotKind::latency;
    draw_metrics_legend(area.min.x + px(percentiles ? 210 : 310), area.max.x - px(12), area.min.y + px(16),
                        series, percentiles);
    return SymbolSet();
  };
  return slide;
}

}  // namespace paxoscope::ui
