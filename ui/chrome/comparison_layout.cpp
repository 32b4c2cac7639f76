#include "ui/chrome/comparison_layout.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/theme.h"

namespace paxoscope::ui {
namespace {

SideLayout lay_out_side(const Rect& whole, const SideShape& shape, float cluster_width) {
  const Rect body{{whole.min.x, std::min(whole.min.y + shape.head, whole.max.y)}, whole.max};
  SideLayout side{whole, {}, body, {}};
  if (shape.head > 0) side.head = {whole.min, {whole.max.x, body.min.y}};
  if (shape.table <= 0) return side;
  side.table = body;
  if (cluster_width > 0) {
    side.table.min.x = side.cluster.max.x = body.min.x + std::round(cluster_width);
    side.table.min.y += std::round(std::max(body.height() - shape.table, 0.0f) / 2);
    side.table.max.y = std::min(side.table.min.y + shape.table, body.max.y);
  } else {
    side.table.min.y = side.cluster.max.y = body.max.y - shape.table;
  }
  return side;
}

}  // namespace

float ComparisonShape::side_width(float width) const {
  return (is_stacked ? width : std::round(width / 2)) - 2 * margin;
}

bool stacks_sides(const Rect& area, bool scrolls) {
  const float width = area.width();
  return width < std::max(area.height(), px(480)) ||
         (width < px(860) && width < area.height() * (scrolls ? 3 : 1.4f));
}

ComparisonLayout lay_out_sides(const Rect& area, const ComparisonShape& shape) {
  Rect first = area, second = area;
  if (shape.is_stacked) {
    const float upper = shape.sides[0].height, lower = shape.sides[1].height;
    first.max.y = area.min.y + (upper > 0 ? upper : std::round((area.height() - shape.gap) / 2));
    second.min.y = first.max.y + shape.gap;
    if (lower > 0) second.max.y = second.min.y + lower;
  } else {
    first.max.x = second.min.x = area.min.x + std::round(area.width() / 2);
  }
  const auto place = [&](const Rect& half, const SideShape& side) {
    return lay_out_side({{half.min.x + shape.margin, half.min.y}, {half.max.x - shape.margin, half.max.y}},
                        side, shape.cluster_width);
  };
  return {place(first, shape.sides[0]), place(second, shape.sides[1])};
}

}  // namespace paxoscope::ui
