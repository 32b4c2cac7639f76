// The bar that replaces the navigation during an assignment.
#pragma once

#include <string_view>

#include "ui/kit/widgets.h"
#include "ui/screens/assignment/student_attempt.h"

namespace paxoscope::ui {

struct GoalBar {
  std::string_view caption;                 ///< "Assignment", or whose work is being reviewed.
  const StudentAttempt* attempt = nullptr;  ///< Null until the student has given their name.
  bool returns_to_teacher = false;          ///< A Back button takes the logo's place.
  bool offers_hand_in = false;
};

/// Returns true when Hand in is pressed.
bool draw_goal_bar(Context& context, const Rect& area, const GoalBar& bar);

}  // namespace paxoscope::ui
