#include "ui/chrome/search/page_scroll.h"

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void PageScroll::scroll_by(Context& context, float distance) {
  reveal(context, area().min.y + distance, area().max.y + distance);
}

void PageScroll::handle_arrow_keys(Context& context) {
  if (key_pressed(ImGuiKey_DownArrow, true)) scroll_by(context, px(40));
  if (key_pressed(ImGuiKey_UpArrow, true)) scroll_by(context, -px(40));
}

void PageScroll::handle_keys(Context& context) {
  constexpr float kPastTheEnd = 1e6f;  // Scroll::begin() clamps the offset.
  take_page_keys(context);
  handle_arrow_keys(context);
  if (key_pressed(ImGuiKey_Home)) scroll_by(context, -kPastTheEnd);
  if (key_pressed(ImGuiKey_End)) scroll_by(context, kPastTheEnd);
}

void PageScroll::follow_focus(Context& context, std::string_view key, const Rect& rect) {
  if (!context.semantics.focused(key)) {
    if (focused_key_ == key) focused_key_.clear();
    return;
  }
  if (focused_key_ == key) return;
  focused_key_ = key;
  reveal(context, rect.min.y, rect.max.y);
}

}  // namespace paxoscope::ui
