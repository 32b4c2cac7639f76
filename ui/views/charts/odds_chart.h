// A bar for each step of a run: how many of the futures from there end the same way.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "analysis/experiment/odds.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// Registers a part of a chart that can be pressed, and returns whether it is.
using ChartButton = std::function<bool(const Rect& rect, const std::string& label, const std::string& value,
                                       bool is_selected)>;

struct OddsChart {
  const Odds& odds;               ///< Its first question is shown.
  std::vector<size_t> steps;      ///< Those that it has room for, ascending.
  size_t shown_steps = SIZE_MAX;  ///< The later ones keep their room, but have no bar.
  std::optional<size_t> selected = {};
  float zoom = 1;
};

/// Returns at most `count` steps, among them the first, the settling one and the one before that.
std::vector<size_t> telling_steps(const Odds& odds, size_t count);
/// Returns how many bars make a compact chart of this width.
size_t compact_step_count(float width);
/// The bars stand side by side if they fit, and are rows otherwise.
float odds_chart_height(float width, size_t steps, float zoom);
/// Returns the step that has been pressed.
std::optional<size_t> draw_odds_chart(const Rect& area, const OddsChart& chart, const ChartButton& button);

}  // namespace paxoscope::ui
