// The text above a lesson's picture.
#pragma once

#include "ui/screens/lesson/shown_lesson.h"

namespace paxoscope::ui {

/// Draws the heading, the sentence and the verdict on an answer, and notes in `terms` where the sentence's
/// words are. Returns where the picture may begin.
float draw_lesson_head(Context& context, const Rect& head, const ShownLesson& lesson, const LessonLook& look,
                       Terms& terms);
/// Draws the values that a step prints in a box, and returns its height. Without a context, it only measures.
float draw_lesson_values(Context* context, ImVec2 corner, float width, float text_size,
                         const std::string& values, bool stale = false);

}  // namespace paxoscope::ui
