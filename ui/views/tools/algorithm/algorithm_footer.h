// The foot of the Algorithm panel: what the run follows, and the Break a rule button.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

float algorithm_footer_height(const Frame& frame, const Rect& area);
/// Draws the footer at the bottom of `area`, which has the panel's size.
void draw_algorithm_footer(Context& context, const Rect& area);

}  // namespace paxoscope::ui
