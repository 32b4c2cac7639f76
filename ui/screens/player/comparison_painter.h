// What every comparison draws around its sides.
#pragma once

#include <functional>

#include "ui/chrome/comparison_layout.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether the second side stands below the first.
inline bool is_stacked(const ComparisonLayout& layout) {
  return layout[1].whole.min.y > layout[0].whole.min.y;
}

/// Calls `draw` for each side, whose items screen readers then call left or right, and draws the divider.
void draw_sides(Context& context, const ComparisonLayout& layout, const std::function<void(size_t)>& draw);

}  // namespace paxoscope::ui
