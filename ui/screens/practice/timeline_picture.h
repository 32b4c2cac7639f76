// The pictures of the practice questions on logical clocks and failure detectors.
#pragma once

#include "exam/timeline_questions.h"
#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {

/// Timestamps appear only after the answer, when `look.hides` is false.
void draw_timeline_picture(Context& context, const Rect& area, const LessonLook& look,
                           const exam::Question& question);

}  // namespace paxoscope::ui
