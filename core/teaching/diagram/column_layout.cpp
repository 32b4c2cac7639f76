#include "diagram/column_layout.h"

#include <algorithm>
#include <cmath>

namespace paxoscope {

ColumnLayout lay_out_columns(const ColumnNeeds& needs, float room) {
  const auto columns = static_cast<float>(needs.columns);
  const float inner = room - 2 * needs.margin;
  float even = needs.min_width;
  for (const ColumnSpan& span : needs.spans)
    even = std::max(even, span.width / static_cast<float>(span.end - span.begin));
  ColumnLayout layout{.edges = {0}, .is_even = even * columns <= inner};
  const float step =
      layout.is_even ? std::min(inner / columns, std::max(even, needs.max_width)) : needs.min_width;
  for (uint32_t edge = 1; edge <= needs.columns; ++edge) {
    float x = layout.edges.back() + step;
    for (const ColumnSpan& span : needs.spans)
      if (span.end == edge) x = std::max(x, layout.edges[span.begin] + span.width);
    layout.edges.push_back(x);
  }
  const float stretch = layout.is_even ? 1 : std::max(inner / layout.edges.back(), 1.0f);
  for (float& edge : layout.edges) edge = std::floor(needs.margin + edge * stretch);
  layout.width = std::floor(layout.edges.back() + needs.margin);
  return layout;
}

}  // namespace paxoscope
