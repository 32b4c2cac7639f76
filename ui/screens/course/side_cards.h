// The column beside the lessons: practice, the user's progress, and links to the reference.
#pragma once

#include "ui/chrome/search/page_scroll.h"
#include "ui/screens/common/progress.h"

namespace paxoscope::ui {

class SideCards {
 public:
  /// Draws the cards from `top_left` downward and returns the y at which they end. The user may clear
  /// `progress`.
  float draw(Context& context, PageScroll& scroll, ImVec2 top_left, float width, Progress& progress);

 private:
  bool confirming_reset_ = false;  ///< The first press only asks for confirmation.
};

}  // namespace paxoscope::ui
