// What the servers hold, in the picture that suits the kind of protocol.
#pragma once

#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {

/// Draws the lab's state table if the servers' logs only stand for something else, such as the outcomes of
/// transactions. Otherwise it is draw_lesson_logs().
void draw_lesson_state(Context& context, const Rect& area, LessonLook& look);

}  // namespace paxoscope::ui
