// The places of a comparison's two sides, in the lab, in a lesson and in a figure. Sizes are in device
// pixels.
#pragma once

#include <array>

#include "ui/kit/geometry.h"

namespace paxoscope::ui {

/// The heights that one side asks for. Its cluster takes the rest.
struct SideShape {
  float head = 0;    ///< 0 if the head stands in the cluster's corner, or if there is none.
  float table = 0;   ///< 0 without a table.
  float height = 0;  ///< The whole side's height in a stack; 0 for half of the area.
};

struct ComparisonShape {
  bool is_stacked = false;
  float margin = 0;         ///< At the left and the right of each side.
  float gap = 0;            ///< Between stacked sides.
  float cluster_width = 0;  ///< If it is not 0, the table stands beside the cluster, and otherwise below it.
  std::array<SideShape, 2> sides = {};

  /// Returns the width of a side in an area of this width.
  [[nodiscard]] float side_width(float width) const;
};

/// A part that the side does not have is empty.
struct SideLayout {
  Rect whole;
  Rect head;
  Rect cluster;
  Rect table;
};
using ComparisonLayout = std::array<SideLayout, 2>;

/// Returns whether the sides stand one above the other in an area of this size. Sides that can scroll need
/// less height for that.
bool stacks_sides(const Rect& area, bool scrolls = false);
ComparisonLayout lay_out_sides(const Rect& area, const ComparisonShape& shape);

}  // namespace paxoscope::ui
