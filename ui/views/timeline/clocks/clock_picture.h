// The space-time diagram of a lesson or a practice question. It ends at the present event.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

float clock_picture_height(const Observation& seen, float zoom);
/// Shades the event that `focus` names until the user selects another. While a question is open, `selectable`
/// is false, because the shading would answer it.
void draw_clock_picture(Context& context, const Rect& area, const StepFocus& focus, float zoom,
                        bool selectable);

}  // namespace paxoscope::ui
