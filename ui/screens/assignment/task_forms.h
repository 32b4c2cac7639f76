// The pages of text around an assignment: signing in, the Task tool and handing in.
#pragma once

#include <cstdint>

#include "ui/screens/assignment/student_attempt.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {

/// Asks for the student's name and number.
class SignInForm {
 public:
  /// Returns true when the student has given a name and wants to start. `has_moves` adds a warning that
  /// another variant starts from the beginning.
  bool draw(Context& context, const Rect& area, const assignment::Assignment& task, bool has_moves);

  assignment::Student student;

 private:
  PageScroll scroll_;
  bool focused_ = false;
  bool name_missing_ = false;
};

/// Says whether the goal is met, and offers the hand-in code.
class HandInForm {
 public:
  enum class Choice : uint8_t { none, keep_working, change_name };

  Choice draw(Context& context, const Rect& area, const StudentAttempt& attempt, bool reported_to_lms);

 private:
  PageScroll scroll_;
  bool copied_ = false;
};

/// Draws the assignment's full wording, its permitted actions and its limits.
void draw_task_wording(Context& context, const Rect& area, const StudentAttempt& attempt);

}  // namespace paxoscope::ui
