// The link from a wrong answer to the lesson that teaches the right one.
#pragma once

#include "exam/exam.h"
#include "scenarios/builtin.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the lesson for questions of `kind`, or null if there is none.
const BuiltinScenario* lesson_for_kind(const exam::Kind& kind);

/// Draws a button that opens the lesson for questions of `kind`, just below `top_left` and within `width`.
/// It is centred, except on a phone. Returns the height that it takes, which is 0 inside an LMS package,
/// where leaving the exam would end the attempt.
float draw_lesson_link(Context& context, ImVec2 top_left, float width, const exam::Kind& kind);

}  // namespace paxoscope::ui
