#include "ui/views/tools/metrics/summary_card.h"

#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/metrics/plot.h"

namespace paxoscope::ui {
namespace {

constexpr float kSummaryHead = 58, kMinCardRow = 23, kMetricNameWidth = 96;

float card_button_height() {
  return px(phone() ? 44 : 30);
}
float card_foot_height() {
  return 2 * card_button_height() + px(20);
}

/// Returns the right edge of a series' column.
float column_right(const Rect& row, size_t side, size_t sides) {
  return row.max.x - (row.width() - px(kMetricNameWidth)) / 2 * static_cast<float>(sides - 1 - side);
}

void draw_card_head(Context& context, const Rect& row, const Experiment& experiment) {
  const std::vector<MetricsSeries>& series = experiment.series();
  const RunMetrics& first = series.front().runs.front();
  const bool truncated = first.truncated || series.back().runs.front().truncated;
  const char* title = truncated ? "Start of the run" : "Whole run";
  const std::string scope = truncated
                                ? "cut off at a size limit"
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
    std::string value = spread.runs == 0 ? "none" : format_metric(metric.unit, spread.median);
    const bool is_down = metric.grows_while_stuck && series[side].count(RunOutcome::stuck) > 0 &&
                         !context.frame.progress_is_hidden;
    if (is_down) value = kStillDown;
    text(canvas(), {right, middle}, Align::right, Font::mono, 12, is_down ? ink.danger : ink.text, value);
    context.semantics.add(concat("metric ", metric.key, side), SemanticRole::text,
                          concat(metric.name, ", ", series_name(series[side])), value,
                          Rect{{right - column, row.min.y}, {right, row.max.y}});
  }
}

void draw_card_buttons(Context& context, const Rect& row, const Experiment& experiment) {
  const float split = std::round(row.middle().x);
  if (button(context, "metrics csv", {row.min, {split - px(2), row.max.y}}, ButtonStyle::outline,
             "Export CSV", "CSV", icon::save))
    ask(context, cmd::Share{ShareKind::metrics_csv, metrics_csv(experiment.series())});
  if (button(context, "metrics plots", {{split + px(2), row.min.y}, row.max}, ButtonStyle::outline,
             "Export plots", "Plots", icon::save))
    ask(context, cmd::Share{ShareKind::metrics_slide});
}

}  // namespace

float summary_card_height() {
  return px(kSummaryHead) + px(kMinCardRow) * static_cast<float>(metric_definitions().size()) +
         card_foot_height();
}

void draw_summary_card(Context& context, const Rect& card, const Experiment& experiment) {
  rounded_rect(canvas(), card, px(8), ink.bg1, ink.line, px(1));
  const float left = card.min.x + px(14), right = card.max.x - px(14);
  float y = card.min.y + px(kSummaryHead);
  draw_card_head(context, {{left, card.min.y}, {right, y}}, experiment);
  for (const MetricDefinition& metric : metric_definitions()) {
    draw_metric_row(context, {{left, y}, {right, y + px(kMinCardRow)}}, metric, experiment);
    y += px(kMinCardRow);
  }
  const float buttons = card.max.y - card_foot_height() + px(8),
              exports = buttons + card_button_height() + px(4);
  constexpr char kNote[] =
      "Only completed client operations count. Downtime varies with the seed, so compare many runs.";
  if (y + px(12) + paragraph(nullptr, {}, right - left, 12, 18, 0, kNote) <= buttons)
    paragraph(&canvas(), {left, y + px(6)}, right - left, 12, 18, ink.text2, kNote);
  draw_start_sweep(context, {{left, buttons}, {right, buttons + card_button_height()}});
  draw_card_buttons(context, {{left, exports}, {right, exports + card_button_height()}}, experiment);
}

void draw_start_sweep(Context& context, const Rect& rect) {
  if (button(context, "metrics sweep", rect, ButtonStyle::outline, kStartSweep, kStartSweep, icon::flask,
             can_sweep(context.frame)))
    ask(context, cmd::StartSweep{});
}

}  // namespace paxoscope::ui
