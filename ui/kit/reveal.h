// The control that shows the answer to a question, which starts hidden so that a lecturer can ask the class.
#pragma once

#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws Reveal, or Hide, at the right end of `row`, and toggles `revealed` when it is pressed. The button
/// grows with `css_size`, which is the size of its text. Returns its left edge.
float reveal_button(Context& context, std::string_view key, const Rect& row, std::string_view question,
                    bool& revealed, float css_size = 13);
/// Draws `question` in `row`, with its button beside it, whose key is "reveal " and the question.
void reveal_row(Context& context, const Rect& row, std::string_view question, bool& revealed);

}  // namespace paxoscope::ui
