#include "ui/views/metrics/summary_card.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/metrics/plot.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kSummarySeeds = 100;
constexpr float kSummaryHead = 58, kMinCardRow = 30, kMetricNameWidth = 96;

float card_button_height() {
  return px(phone() ? 44 : 30);
}
float card_foot_height() {
  return 2 * card_button_height() + px(20);
}

/// Returns "104–118 ms", which names the unit once if both ends have the same.
std::string format_range(MetricDefinition::Unit unit, const MetricSpread& spread) {
  std::string low = format_metric(unit, spread.min);
  const std::string high = format_metric(unit, spread.max);
  if (const size_t space = low.find(' '); space != std::string::npos && high.ends_with(low.substr(space)))
    low.erase(space);
  return concat(low, "\u2013", high);
}

/// Returns the right edge of a series' column.
float column_right(const Rect& row, size_t side, size_t sides) {
  return row.max.x - (row.width() - px(kMetricNameWidth)) / 2 * static_cast<float>(sides - 1 - side);
}

void draw_card_head(Context& context, const Rect& row, const Experiment& experiment) {
  const std::vector<MetricsSeries>& series = experiment.series();
  const RunMetrics& first = series.front().runs.front();
  const uint32_t finished = experiment.finished_seeds();
  const bool truncated = std::any_of(series.begin(), series.end(), [](const MetricsSeries& side) {
    return std::any_of(side.runs.begin(), side.runs.end(),
                       [](const RunMetrics& run) { return run.truncated; });
  });
  const bool many = experiment.seeds() > 1;
  const std::string title = !many ? (truncated ? "Start of the run" : "Whole run")
                            : finished < experiment.seeds()
                                ? concat(finished, " of ", experiment.seeds(), " seeds")
                                : concat(finished, " seeds");
  const std::string scope = truncated ? "cut off at a size limit"
                            : many    ? "median and range"
                                      : concat(format_metric(MetricDefinition::Unit::duration, first.end_us),
                                               ", seed ", first.seed, first.has_clients ? "" : ", no clients");
  const float middle = row.min.y + px(20);
  const float used = text({row.min.x, middle}, Font::semibold, 14, ink.text, title);
  elided_text({row.max.x, middle}, Font::regular, 12, truncated ? ink.danger : ink.text2, scope,
              row.width() - used - px(12), Align::right);
  context.semantics.add("metrics scope", SemanticRole::heading, title, scope,
                        {row.min, {row.max.x, middle + px(12)}});
  const float room = (row.width() - px(kMetricNameWidth)) / static_cast<float>(series.size()) - px(18);
  for (size_t side = 0; side < series.size(); ++side) {
    const ImVec2 end{column_right(row, side, series.size()), row.max.y - px(13)};
    // The first column can spread over the metrics' names.
    const float width = elided_text(end, Font::semibold, 12, series_colour(side), series_name(series[side]),
                                    room + px(side == 0 ? kMetricNameWidth : 0), Align::right);
    draw_series_marker({end.x - width - px(9), end.y}, side);
  }
}

void draw_metric_row(Context& context, const Rect& row, const MetricDefinition& metric,
                     const Experiment& experiment) {
  const std::vector<MetricsSeries>& series = experiment.series();
  const float middle = std::round(row.middle().y);
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  text({row.min.x, middle}, Font::regular, 13, ink.text2, metric.name);
  if (hovered(row)) tooltip(metric.definition);
  const float column = (row.width() - px(kMetricNameWidth)) / 2;
  for (size_t side = 0; side < series.size(); ++side) {
    const MetricSpread spread = spread_of(metric, series[side].runs);
    const float right = column_right(row, side, series.size());
    const bool has_range = experiment.seeds() > 1 && spread.runs > 0;
    std::string value = spread.runs == 0 ? "none" : format_metric(metric.unit, spread.median);
    const bool is_down = metric.grows_while_stuck && series[side].count(RunOutcome::stuck) > 0 &&
                         !context.frame.progress_is_hidden;
    if (is_down) value = kStillDown;
    text(canvas(), {right, middle - px(has_range ? 7 : 0)}, Align::right, Font::mono, 12,
         is_down ? ink.danger : ink.text, value);
    if (has_range) {
      const std::string range = format_range(metric.unit, spread);
      elided_text({right, middle + px(7)}, Font::regular, 11, ink.text2, range, column - px(4), Align::right);
      value += concat(" (", range, ")");
    }
    context.semantics.add(concat("metric ", metric.key, side), SemanticRole::text,
                          concat(metric.name, ", ", series_name(series[side])), value,
                          Rect{{right - column, row.min.y}, {right, row.max.y}});
  }
}

void draw_card_buttons(Context& context, const Rect& row, Experiment& experiment) {
  const float split = std::round(row.min.x + row.width() * 0.45f),
              second = std::round((split + row.max.x) / 2);
  const Rect left{row.min, {split - px(4), row.max.y}};
  const bool running = experiment.finished_seeds() < experiment.seeds();
  const bool single = experiment.seeds() == 1;
  const std::string label = running  ? "Stop"
                            : single ? concat("Run ", kSummarySeeds, " seeds")
                                     : "This run only";
  if (running)
    canvas().AddRectFilled(
        left.min, {left.min.x + left.width() * static_cast<float>(experiment.progress()), left.max.y},
        with_alpha(ink.accent, 0.25f), px(6));
  if (button(context, "metrics seeds", left, ButtonStyle::outline, label, label, nullptr)) {
    experiment.set_seeds(running ? experiment.finished_seeds() : single ? kSummarySeeds : 1);
    context.animating = true;
  }
  if (button(context, "metrics csv", {{split + px(4), row.min.y}, {second - px(2), row.max.y}},
             ButtonStyle::outline, "Export CSV", "CSV", icon::save))
    ask(context, cmd::Share{ShareKind::metrics_csv, metrics_csv(experiment.series())});
  if (button(context, "metrics plots", {{second + px(2), row.min.y}, row.max}, ButtonStyle::outline,
             "Export plots", "Plots", icon::save))
    ask(context, cmd::Share{ShareKind::metrics_slide});
}

}  // namespace

float summary_card_height() {
  return px(kSummaryHead) + px(kMinCardRow) * static_cast<float>(metric_definitions().size()) +
         card_foot_height();
}

void draw_summary_card(Context& context, const Rect& card, Experiment& experiment) {
  rounded_rect(canvas(), card, px(8), ink.bg1, ink.line, px(1));
  const float left = card.min.x + px(14), right = card.max.x - px(14);
  float y = card.min.y + px(kSummaryHead);
  draw_card_head(context, {{left, card.min.y}, {right, y}}, experiment);
  for (const MetricDefinition& metric : metric_definitions()) {
    draw_metric_row(context, {{left, y}, {right, y + px(kMinCardRow)}}, metric, experiment);
    y += px(kMinCardRow);
  }
  const float buttons = card.max.y - card_foot_height() + px(8),
              link = buttons + card_button_height() + px(4);
  constexpr char kNote[] =
      "Only completed client operations count. Downtime varies with the seed, so compare many runs.";
  if (y + px(12) + paragraph(nullptr, {}, right - left, 12, 18, 0, kNote) <= buttons)
    paragraph(&canvas(), {left, y + px(6)}, right - left, 12, 18, ink.text2, kNote);
  draw_card_buttons(context, {{left, buttons}, {right, buttons + card_button_height()}}, experiment);
  draw_connectivity_link(context, {{left, link}, {right, link + card_button_height()}});
}

void draw_connectivity_link(Context& context, const Rect& rect) {
  constexpr char kLabel[] = "Partial-connectivity table";
  if (button(context, "connectivity table", rect, ButtonStyle::plain, kLabel, kLabel, icon::external))
    ask(context, cmd::Share{ShareKind::connectivity_table});
}

}  // namespace paxoscope::ui
