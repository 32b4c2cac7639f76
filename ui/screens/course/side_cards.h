// The column beside the lessons: practice, the user's progress, and links to the reference.
#pragma once

#include "scenarios/reference/pages.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/screens/course/navigation.h"
#include "ui/screens/course/progress.h"

namespace paxoscope::ui {

class SideCards {
 public:
  struct Outcome {
    float bottom = 0;                       ///< The y at which the cards end.
    const reference::Page* page = nullptr;  ///< The reference page that the user chose, if any.
  };

  /// Draws the cards from `top_left` downward. The user may clear `progress` or switch to another section.
  Outcome draw(Context& context, PageScroll& scroll, ImVec2 top_left, float width, Progress& progress,
               NavigationState& navigation);

 private:
  bool confirming_reset_ = false;  ///< The first press only asks for confirmation.
};

}  // namespace paxoscope::ui
