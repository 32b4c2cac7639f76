#include "ui/views/tools/metrics/metrics_panel.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <memory>

#include "analysis/metrics/experiment.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/tools/metrics/plot.h"
#include "ui/views/tools/metrics/summary_card.h"

namespace paxoscope::ui {
namespace {

constexpr auto kSimulationPerFrame = std::chrono::milliseconds(10);
constexpr uint64_t kEventsPerClockReading = 64;
constexpr float kSummaryCardWidth = 300, kMinWidthBesideCard = 820, kStackedPlotsHeight = 338;
constexpr float kMinWidthForBothPlots = 600;

struct MetricsPanelState {
  std::shared_ptr<Experiment> experiment;  ///< Shared because Memory holds only copyable types.
  Scroll scroll;
  PlotKind narrow_plot = PlotKind::latency;
};

void simulate_for_one_frame(Context& context, Experiment& experiment) {
  if (experiment.finished_seeds() >= experiment.seeds()) return;
  context.animating = true;
  const auto deadline = std::chrono::steady_clock::now() + kSimulationPerFrame;
  while (experiment.advance(kEventsPerClockReading) && std::chrono::steady_clock::now() < deadline) continue;
}

void draw_simulation_progress(Context& context, const Rect& area, double progress) {
  constexpr char kLabel[] = "Simulating the whole run";
  const ImVec2 middle = area.middle();
  text(canvas(), {middle.x, middle.y - px(14)}, Align::centre, Font::regular, 13, ink.text2, kLabel);
  const Rect bar = around({middle.x, middle.y + px(8)}, px(100), px(2));
  canvas().AddRectFilled(bar.min, bar.max, ink.bg3);
  canvas().AddRectFilled(bar.min, {bar.min.x + bar.width() * static_cast<float>(progress), bar.max.y},
                         ink.accent);
  context.semantics.add("metrics progress", SemanticRole::text, kLabel, "", area);
}

void draw_both_plots(Context& context, const Rect& area, std::span<const MetricsSeries> series) {
  const float split = area.min.y + std::round((area.height() - px(kTimeAxisHeight - 6)) / 2);
  draw_metrics_plot(context, {area.min, {area.max.x, split}}, series, {PlotKind::latency, true, false});
  draw_metrics_plot(context, {{area.min.x, split}, area.max}, series, {PlotKind::throughput, false, true});
  // The two title rows share the legend, because one may be too short for all of it.
  draw_metrics_legend(area.min.x + px(210), area.max.x - px(12), area.min.y + px(16), {});
  draw_metrics_legend(area.min.x + px(286), area.max.x - px(12), split + px(16), series, false);
}

void draw_one_plot(Context& context, const Rect& area, std::span<const MetricsSeries> series,
                   PlotKind& shown) {
  const float bottom = area.min.y + px(48), split = std::round(area.middle().x);
  for (const PlotKind kind : {PlotKind::latency, PlotKind::throughput}) {
    const bool first = kind == PlotKind::latency;
    const Rect rect{{first ? area.min.x : split + px(4), area.min.y + px(4)},
                    {first ? split - px(4) : area.max.x, bottom}};
    const char* word = first ? "Latency" : "Throughput";
    if (!button(context, concat("plot ", word), rect, ButtonStyle::outline, concat("Plot: ", word), word,
                nullptr, true, kind == shown))
      continue;
    shown = kind;
    context.animating = true;
  }
  draw_metrics_plot(context, {{area.min.x, bottom}, {area.max.x, area.max.y - px(24)}}, series,
                    {shown, true, true});
  if (shown == PlotKind::latency) draw_metrics_legend(area.min.x, area.max.x, area.max.y - px(10), series);
}

bool has_operations(const Experiment& experiment) {
  const auto has_figures = [](const MetricsSeries& side) {
    return side.runs.front().total.completed > 0 || side.runs.front().timeouts > 0;
  };
  return experiment.finished_seeds() > 0 &&
         std::any_of(experiment.series().begin(), experiment.series().end(), has_figures);
}

/// Advances the experiment and returns it. If it has no results, draws the reason and returns null.
Experiment* results_or_reason(Context& context, const Rect& area, MetricsPanelState& state) {
  const Run& run = *context.frame.run;
  if (!state.experiment || !state.experiment->matches(run))
    state.experiment = std::make_shared<Experiment>(run, ExperimentOptions{});
  Experiment& experiment = *state.experiment;
  simulate_for_one_frame(context, experiment);
  if (has_operations(experiment)) return &experiment;
  if (experiment.finished_seeds() == 0) {
    draw_simulation_progress(context, area, experiment.progress());
    return nullptr;
  }
  const Rect link = around({std::round(area.middle().x), area.max.y - px(30)}, px(120), px(22));
  draw_nothing_yet(
      context, {area.min, {area.max.x, link.min.y}}, "No operation completes in this run",
      "This panel plots the latency and throughput of client operations. Add clients in the Setup tab, or "
      "propose a command.");
  draw_start_sweep(context, link);
  return nullptr;
}

void draw_summary_column(Context& context, const Rect& area, MetricsPanelState& state) {
  const float margin = px(16), height = std::max(summary_card_height() + 2 * margin, area.height());
  state.scroll.begin(context, area, height);
  const Within within(context, area);
  const Rect content{{area.min.x, state.scroll.top()}, {area.max.x, state.scroll.top() + height}};
  draw_summary_card(context, grown(content, -margin), *state.experiment);
  state.scroll.end(height);
}

}  // namespace

void draw_metrics_summary(Context& context, const Rect& area) {
  auto& state = context.memory.of<MetricsPanelState>("metrics");
  if (results_or_reason(context, area, state) != nullptr) draw_summary_column(context, area, state);
}

void draw_metrics_plots(Context& context, const Rect& area) {
  const auto& experiment = context.memory.of<MetricsPanelState>("metrics").experiment;
  if (!experiment || !has_operations(*experiment)) return;
  const std::vector<MetricsSeries>& series = experiment->series();
  const float split = std::round(area.middle().x), margin = px(16);
  const Rect latency{{area.min.x + margin, area.min.y}, {split - margin, area.max.y}};
  draw_metrics_plot(context, latency, series, {PlotKind::latency, true, true});
  draw_metrics_legend(latency.min.x + px(210), latency.max.x - px(12), area.min.y + px(16), series);
  draw_metrics_plot(context, {{split + margin, area.min.y}, {area.max.x - margin, area.max.y}}, series,
                    {PlotKind::throughput, true, true});
}

void draw_metrics(Context& context, const Rect& area) {
  auto& state = context.memory.of<MetricsPanelState>("metrics");
  if (results_or_reason(context, area, state) == nullptr) return;
  Experiment& experiment = *state.experiment;
  const std::vector<MetricsSeries>& series = experiment.series();
  if (area.width() >= px(kMinWidthBesideCard)) {
    const float split = area.max.x - px(kSummaryCardWidth + 32);
    if (area.height() < px(kStackedPlotsHeight - 40))
      draw_metrics_plots(context, {area.min, {split + px(16), area.max.y}});
    else
      draw_both_plots(context, {{area.min.x + px(16), area.min.y + px(4)}, {split, area.max.y - px(4)}},
                      series);
    return draw_summary_column(context, {{split, area.min.y}, area.max}, state);
  }
  const float margin = px(8), plots_height = px(kStackedPlotsHeight);
  const float height = std::max(plots_height + summary_card_height() + 2 * margin, area.height());
  state.scroll.begin(context, area, height);
  {
    const Within within(context, area);
    const Rect content{{area.min.x + px(16), state.scroll.top()},
                       {area.max.x - px(16), state.scroll.top() + height - margin}};
    const Rect card{{content.min.x, content.min.y + plots_height + margin}, content.max};
    const Rect plots{{content.min.x, content.min.y + px(4)}, {content.max.x, content.min.y + plots_height}};
    if (area.width() < px(kMinWidthForBothPlots))
      draw_one_plot(context, plots, series, state.narrow_plot);
    else
      draw_both_plots(context, plots, series);
    draw_summary_card(context, card, experiment);
  }
  state.scroll.end(height);
}

}  // namespace paxoscope::ui
