#include "ui/screens/player/comparison_painter.h"

#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/screens/player/side_names.h"

namespace paxoscope::ui {

void draw_sides(Context& context, const ComparisonLayout& layout, const std::function<void(size_t)>& draw) {
  const Rect &first = layout[0].whole, &second = layout[1].whole;
  const float x = std::round((first.max.x + second.min.x) / 2),
              y = std::round((first.max.y + second.min.y) / 2);
  if (is_stacked(layout))
    hairline(canvas(), {first.min.x, y}, {first.max.x, y}, ink.line2);
  else
    hairline(canvas(), {x, first.min.y}, {x, first.max.y}, ink.line2);
  for (const size_t side : {0U, 1U}) {
    context.semantics.name_side(kSidePlaces[side]);
    draw(side);
  }
  context.semantics.name_side({});
}

}  // namespace paxoscope::ui
