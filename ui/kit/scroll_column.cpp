#include "ui/kit/scroll_column.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "trace/text_pool.h"

namespace paxoscope::ui {

ScrollColumn::ScrollColumn(Context& context, std::string_view name, const Rect& area,
                           const ColumnStyle& style)
    : context_(context),
      name_(name),
      style_(style),
      scroll_(context.memory.of<Scroll>(name)),
      focused_key_(context.memory.of<std::string>(concat(name, " focus"))),
      area_(area),
      within_(context, area_),
      left_(area.min.x + px(style.left)),
      right_(std::min(area.max.x - px(style.right), left_ + px(style.max_width))) {
  scroll_.begin(context, area);
  // Focus rings are on the overlay, and lie just outside their controls.
  const Rect rings = grown(area, px(4));
  overlay().PushClipRect(rings.min, rings.max);
  top_ = scroll_.top();
  y_ = top_ + px(style.top);
}

ScrollColumn::~ScrollColumn() {
  overlay().PopClipRect();
  scroll_.end(y_ + px(style_.bottom) - top_);
}

Rect ScrollColumn::row(float height) {
  return rows_since(std::exchange(y_, y_ + height));
}

void ScrollColumn::space(float css_height) {
  y_ += px(css_height);
}

void ScrollColumn::separator() {
  hairline(canvas(), {left_, y_}, {right_, y_}, ink.line);
}

Rect ScrollColumn::heading(std::string_view title, std::string_view value) {
  space(style_.above_heading);
  Rect rect = row(px(24));
  space(style_.below_heading);
  describe(title, value, rect, SemanticRole::heading);
  rect.min.x += elided_text({left_, rect.middle().y}, Font::semibold, 14, ink.text, title, width());
  return rect;
}

void ScrollColumn::text(std::string_view content, const ParagraphStyle& style, std::string_view label) {
  const Rect rect = paragraph(traces::without_markup(content), style);
  describe(label.empty() ? content : label, label.empty() ? std::string_view() : content, rect);
}

Rect ScrollColumn::paragraph(std::string_view markup, const ParagraphStyle& style) {
  const float x = left_ + px(style.indent);
  const Rect rect =
      row(ui::paragraph(&canvas(), {x, y_}, right_ - x, style.size, style.line_height, style.colour, markup));
  space(style.gap);
  return rect;
}

void ScrollColumn::describe(std::string_view label, std::string_view value, const Rect& rect,
                            SemanticRole role) {
  // The key depends on no other label, so a screen reader keeps its place when rows come and go.
  const auto repeats = std::count(labels_.begin(), labels_.end(), label);
  labels_.emplace_back(label);
  context_.semantics.add(concat(name_, " text ", repeats, " ", label), role, label, value, rect);
}

bool ScrollColumn::button(std::string_view key, const Rect& rect, const BarButton& look) {
  follow_focus(key, rect);
  return bar_button(context_, key, rect, look);
}

bool ScrollColumn::hot_area(std::string_view key, const Rect& rect, std::string_view label,
                            std::string_view value, SemanticRole role, bool selected) {
  follow_focus(key, rect);
  return ui::hot_area(context_, key, rect, label, value, role, selected ? 1 : 0);
}

bool ScrollColumn::card(std::string_view key, const Rect& rect, std::string_view label,
                        std::string_view value, bool highlighted) {
  if (visible(rect))
    rounded_rect(canvas(), rect, px(6), highlighted || hovered(rect) ? ink.bg3 : ink.bg2,
                 highlighted ? ink.accent : ink.line, px(1));
  return hot_area(key, rect, label, value);
}

void ScrollColumn::follow_focus(std::string_view key, const Rect& rect) {
  // It scrolls only once, so that the wheel can move a focused control out of view.
  if (!context_.semantics.focused(key)) {
    if (focused_key_ == key) focused_key_.clear();
  } else if (focused_key_ != key) {
    focused_key_ = key;
    reveal(grown(rect, px(8)));
  }
}

void ScrollColumn::reveal(const Rect& rect) {
  scroll_.reveal(context_, rect.min.y, rect.max.y);
}

}  // namespace paxoscope::ui
