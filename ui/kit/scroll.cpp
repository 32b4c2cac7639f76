#include "ui/kit/scroll.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void Scroll::begin(Context& context, const Rect& area, float content_height, bool follow_end) {
  area_ = area;
  if (content_height >= 0) height_ = content_height;
  const float most = std::max(0.0f, height_ - area.height());
  if (follow_end && at_end_) offset_ = most;
  const ImGuiIO& io = ImGui::GetIO();
  const bool dragged = io.MouseDown[0] && !io.MouseClicked[0] && area.contains(io.MouseClickedPos[0]);
  // On a phone a thumb at the edge means the content.
  const Rect bar{{area.max.x - px(10), area.min.y}, area.max};
  bar_held_ = io.MouseDown[0] && most > 0 && !phone() && (bar_held_ || pressed(bar));
  const float way = io.MouseWheel * px(40) + (dragged ? io.MouseDelta.y : 0) * (bar_held_ ? -height_ / area.height() : 1);
  if (way != 0 && most > 0 && (bar_held_ || hovered(area))) {
    offset_ -= way;
    context.animating = true;
  }
  offset_ = std::round(std::clamp(offset_, 0.0f, most));
  at_end_ = offset_ >= most - 1;
  register_scroll_area(area);
  canvas().PushClipRect(area.min, area.max, true);
}

Rect Scroll::clipped(const Rect& rect) const {
  const auto inside = [&](float y) { return std::clamp(y, area_.min.y, area_.max.y); };
  return {{rect.min.x, inside(rect.min.y)}, {rect.max.x, inside(rect.max.y)}};
}

void Scroll::reveal(Context& context, float from_y, float to_y) {
  if (to_y > area_.max.y) offset_ += to_y - area_.max.y;
  if (from_y < area_.min.y) offset_ -= area_.min.y - from_y;
  at_end_ = false;
  context.animating = true;
}

void Scroll::take_page_keys(Context& context) {
  const float page = 0.8f * area_.height();
  if (key_pressed(ImGuiKey_PageDown, true)) reveal(context, area_.min.y + page, area_.max.y + page);
  if (key_pressed(ImGuiKey_PageUp, true)) reveal(context, area_.min.y - page, area_.max.y - page);
}

void Scroll::end(float content_height) {
  height_ = content_height;
  if (height_ > area_.height() + 1) {
    const float share = area_.height() / height_;
    const float from = area_.min.y + offset_ * share;
    const float x = area_.max.x - px(6);
    canvas().AddRectFilled({x, from + px(2)}, {x + px(3), from + area_.height() * share - px(2)},
                           bar_held_ ? ink.text2 : ink.line2, px(2));
  }
  canvas().PopClipRect();
}

}  // namespace paxoscope::ui
