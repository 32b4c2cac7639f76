#include "ui/screens/lab/experiment/tab_column.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::ui {

Rect TabColumn::button_row(float css_indent) {
  Rect rect = row(control_height());
  space(6);
  rect.min.x += px(css_indent);
  return rect;
}

bool TabColumn::flow_button(Rect& rest, const BarButton& look) {
  if (bar_button_width(look) > rest.width()) rest = button_row();
  const Rect rect{rest.min, {rest.min.x + std::min(bar_button_width(look), rest.width()), rest.max.y}};
  rest.min.x = rect.max.x + px(6);
  return button(concat("experiment ", look.label.empty() ? look.word : look.label), rect, look);
}

bool TabColumn::progress(const std::string& words, uint32_t done, uint32_t all) {
  Rect rest = button_row();
  const bool stops = flow_button(rest, {.word = "Stop"});
  const Rect bar{{rest.min.x + px(4), rest.max.y - px(4)}, rest.max};
  elided_text({bar.min.x, rest.middle().y - px(3)}, Font::regular, 13, ink.text2, words, bar.width());
  describe("Progress", words, rest);
  canvas().AddRectFilled(bar.min, bar.max, ink.bg3);
  canvas().AddRectFilled(
      bar.min, {bar.min.x + bar.width() * static_cast<float>(done) / static_cast<float>(all), bar.max.y},
      ink.accent);
  return stops;
}

ChartButton TabColumn::chart_button() {
  return [this, number = 0](const Rect& rect, const std::string& label, const std::string& value,
                            bool is_selected) mutable {
    return hot_area(concat("experiment chart ", ++number), rect, label, value, SemanticRole::button,
                    is_selected);
  };
}

}  // namespace paxoscope::ui
