#include "ui/screens/solve/diagram_columns.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/draw.h"

namespace paxoscope::ui {
namespace {

ColumnNeeds column_needs(const solve::Diagram& diagram, bool has_events,
                         const std::vector<solve::Timestamp>& timestamps, float size) {
  ColumnNeeds needs{
      .margin = has_events ? 0 : px(8), .min_width = px(has_events ? size + 8 : 6), .max_width = px(240)};
  float previous = 0;
  for (size_t i = 0; i < diagram.items.size(); ++i) {
    const solve::DiagramItem& item = diagram.items[i];
    float width = text_width(has_events ? Font::semibold : Font::mono, size, item.label) + px(size - 2);
    needs.columns = std::max(needs.columns, has_events ? item.begin : item.end);
    if (!has_events) {
      // Operations without times have a gap between them.
      needs.spans.push_back({item.begin, item.end, width + (diagram.axis.empty() ? px(size + 8) : 0)});
      continue;
    }
    width = std::max(width + px(12), px(2.5f * size + 4));
    if (!timestamps.empty())
      width = std::max({width, text_width(Font::mono, size, timestamps[i].vector) + px(6),
                        text_width(Font::regular, size, concat("L = ", timestamps[i].lamport)) + px(6)});
    needs.margin = std::max(needs.margin, width / 2);
    if (i > 0 && diagram.items[i - 1].row == item.row)
      needs.spans.push_back({diagram.items[i - 1].begin, item.begin, (previous + width) / 2});
    previous = width;
  }
  return needs;
}

}  // namespace

DiagramColumns fit_diagram_columns(const solve::Diagram& diagram, bool has_events,
                                   const std::vector<solve::Timestamp>& timestamps, float available) {
  DiagramColumns fitted;
  for (const float size : {16.0f, 14.0f, 13.0f, 12.0f, 11.0f}) {
    fitted = {size, lay_out_columns(column_needs(diagram, has_events, timestamps, size), available)};
    if (fitted.layout.is_even || (fitted.layout.width <= available && size <= 14)) break;
  }
  return fitted;
}

}  // namespace paxoscope::ui
