// Scrolling for a page that fills the view.
#pragma once

#include <string>
#include <string_view>

#include "ui/kit/scroll.h"

namespace paxoscope::ui {

/// A Scroll that also responds to the keyboard and keeps the focused item in view.
class PageScroll : public Scroll {
 public:
  /// Handles the arrow keys, Page Up, Page Down, Home and End. Call it after end().
  void handle_keys(Context& context);
  void handle_arrow_keys(Context& context);
  /// Scrolls `rect` into view in the frame in which the item `key` receives the keyboard focus.
  void follow_focus(Context& context, std::string_view key, const Rect& rect);
  /// Moves the content by `distance` pixels in the next frame. A positive distance scrolls down.
  void scroll_by(Context& context, float distance);

 private:
  std::string focused_key_;
};

}  // namespace paxoscope::ui
