#include "ui/views/charts/odds_chart.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "base/text.h"

namespace paxoscope::ui {
namespace {

constexpr float kOddsCaption = 26, kOddsColumns = 156, kOddsLabel = 44, kOddsPitch = 78;

bool has_odds_columns(float width, size_t steps, float zoom) {
  return width >= px(kOddsPitch * zoom) * static_cast<float>(steps);
}

float odds_row_height(float zoom) {
  return px((phone() ? 44 : 24) * zoom);
}

/// Draws up to three centred lines.
void draw_odds_label(const Rect& rect, std::string_view label, Font face, float size, ImU32 colour) {
  constexpr int kMaxLines = 3;
  for (int line = 0; line < kMaxLines && !label.empty(); ++line) {
    size_t end = label.size();
    while (line + 1 < kMaxLines && text_width(face, size, label.substr(0, end)) > rect.width() &&
           label.rfind(' ', end - 1) != std::string_view::npos && label.rfind(' ', end - 1) > 0)
      end = label.rfind(' ', end - 1);
    elided_text({rect.middle().x, rect.min.y + rect.height() * (static_cast<float>(line) + 0.5f) / kMaxLines},
                face, size, colour, label.substr(0, end), rect.width(), Align::centre);
    label.remove_prefix(std::min(end + 1, label.size()));
  }
}

}  // namespace

std::vector<size_t> telling_steps(const Odds& odds, size_t count) {
  const size_t all = odds.steps().size(), settling = odds.is_running() ? 0 : odds.settling_step(0);
  std::set<size_t> steps = {0};
  if (settling > 0) steps.insert({settling - 1, std::min(settling, all - 1)});
  // Little happens once it is settled, so the rest are spread over the steps before.
  const size_t span = settling == 0 ? all : std::min(all, std::max(settling + 3, count));
  for (size_t i = 0; i < count && steps.size() < count; ++i)
    steps.insert(i * (span - 1) / std::max<size_t>(count - 1, 1));
  return {steps.begin(), steps.end()};
}

size_t compact_step_count(float width) {
  constexpr size_t kMinSteps = 6;
  return std::max(static_cast<size_t>(width / px(kOddsPitch)), kMinSteps);
}

float odds_chart_height(float width, size_t steps, float zoom) {
  return px(kOddsCaption * zoom) + (has_odds_columns(width, steps, zoom)
                                        ? px(kOddsColumns * zoom)
                                        : odds_row_height(zoom) * static_cast<float>(steps));
}

std::optional<size_t> draw_odds_chart(const Rect& area, const OddsChart& chart, const ChartButton& button) {
  const Odds& odds = chart.odds;
  const StoryOutcome& question = odds.questions().front();
  const std::string answer = answer_text(question, is_affirmed(question), odds.experiment().phrases);
  const size_t count = chart.steps.size();
  const float zoom = chart.zoom, top = area.min.y + px(kOddsCaption * zoom);
  const bool has_columns = has_odds_columns(area.width(), count, zoom);
  const std::string caption =
      concat("Of ", odds.finished_runs(), " other futures from each step, ", answer, " in");
  elided_text({area.min.x, area.min.y + px(11 * zoom)}, Font::regular,
              fitting_size(Font::regular, std::round(14 * zoom), 11, caption, area.width()), ink.body,
              caption, area.width());
  std::optional<size_t> pressed;
  for (size_t i = 0; i < std::min(count, chart.shown_steps); ++i) {
    const size_t step = chart.steps[i];
    const StepOdds& odd = odds.counts(0)[step];
    const std::string& label = odds.steps()[step].label;
    const bool settles = !odds.is_running() && step > 0 && step == odds.settling_step(0);
    const auto position = static_cast<float>(i);
    const float pitch = has_columns ? std::min(area.width() / static_cast<float>(count), px(150 * zoom))
                                    : odds_row_height(zoom);
    const Rect cell =
        has_columns ? Rect{{std::round(area.min.x + pitch * position), top},
                           {std::round(area.min.x + pitch * (position + 1)), top + px(kOddsColumns * zoom)}}
                    : Rect{{area.min.x, top + pitch * position}, {area.max.x, top + pitch * (position + 1)}};
    const bool is_selected = chart.selected == step;
    if (button(cell, "Futures from: " + label,
               concat(answer, " in ", odd.same, " of ", odd.runs, settles ? ". This step settles it." : ""),
               is_selected))
      pressed = step;
    rounded_rect(canvas(), grown(cell, -px(1)), px(6), is_selected ? ink.bg3 : 0, settles ? ink.accent : 0,
                 px(2));
    const Font face = settles ? Font::semibold : Font::regular;
    const ImU32 colour = settles || is_selected ? ink.text : ink.text2;
    const float share = odd.runs == 0 ? 0 : static_cast<float>(odd.same) / static_cast<float>(odd.runs);
    const float figure_size = std::round(14 * zoom), label_size = std::round(12 * zoom), margin = px(6);
    Rect bar, same;
    if (has_columns) {
      same = bar = {{cell.min.x + margin, cell.min.y + px(24 * zoom)},
                    {cell.max.x - margin, cell.max.y - px((kOddsLabel + 6) * zoom)}};
      same.min.y = std::round(bar.max.y - bar.height() * share);
      text(canvas(), {cell.middle().x, cell.min.y + px(13 * zoom)}, Align::centre, Font::semibold,
           figure_size, ink.text, concat(odd.same, settles && pitch >= px(96 * zoom) ? " · settled" : ""));
      draw_odds_label({{cell.min.x + px(3), bar.max.y + px(3)}, {cell.max.x - px(3), cell.max.y - px(3)}},
                      label, face, label_size, colour);
    } else {
      const float split = std::round(cell.min.x + cell.width() * 0.52f), half = px(7 * zoom);
      same = bar = {{split, cell.middle().y - half}, {cell.max.x - px(42 * zoom), cell.middle().y + half}};
      same.max.x = std::round(bar.min.x + bar.width() * share);
      elided_text({cell.min.x + margin, cell.middle().y}, face, label_size + 1, colour, label,
                  split - cell.min.x - 2 * margin);
      text(canvas(), {cell.max.x - margin, cell.middle().y}, Align::right, Font::semibold, figure_size,
           ink.text, concat(odd.same));
    }
    canvas().AddRectFilled(bar.min, bar.max, odd.runs == 0 ? ink.bg2 : mix(ink.bg1, ink.danger, 0.25f),
                           px(2));
    if (odd.same > 0) canvas().AddRectFilled(same.min, same.max, mix(ink.bg1, ink.ok, 0.7f), px(2));
  }
  return pressed;
}

}  // namespace paxoscope::ui
