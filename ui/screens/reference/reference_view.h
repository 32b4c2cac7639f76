// The reference on screen: a list of its pages beside the page that is open.
#pragma once

#include "reference/pages.h"
#include "ui/chrome/search/page_scroll.h"

namespace paxoscope::ui {

class ReferenceView {
 public:
  /// Shows `location.page`. If the location has a row, scrolls to it, highlights it and announces it.
  void open(reference::Location location);

  /// Fills `area`. Printing is requested with a share command whose text is the page's id.
  void draw(Context& context, const Rect& area);

 private:
  // Each of these draws from `at` downward and returns the y at which it ends.
  float draw_page_list(Context& context, ImVec2 at, float width, bool vertical);
  float draw_header(Context& context, ImVec2 at, float width);
  float draw_section(Context& context, ImVec2 at, float width, const reference::Section& section);

  const reference::Page* page_ = nullptr;
  const reference::Row* highlighted_ = nullptr;
  bool scroll_to_highlighted_ = false;
  const reference::Section* scroll_to_section_ = nullptr;
  PageScroll scroll_;
};

}  // namespace paxoscope::ui
