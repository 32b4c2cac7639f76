// A step's question to who watches, with its answers as buttons; the run itself says which one is right.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/common/question.h"

namespace paxoscope::ui {

/// Returns a step's question, which is open while `mine` is null.
Asked script_question(const Question& question, const GivenAnswer* mine);
/// The step at this position asks something, and an answer can be given.
bool asks(const Frame& frame, int step);
/// Of the card, device pixels, for a card of this width.
float question_height(const Frame& frame, size_t step, float width);
void draw_question(Context& context, size_t step, const Rect& card);

}  // namespace paxoscope::ui
