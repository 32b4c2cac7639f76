// The Answers tool: who can win, what can become of each entry, and the runs that prove it.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether the frame has a simulator whose protocol has such answers.
bool has_exam_answers(const Frame& frame);
void draw_exam_answers(Context& context, const Rect& area);

}  // namespace paxoscope::ui
