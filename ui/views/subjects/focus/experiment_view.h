// The two questions that a lesson can ask of its own run: the odds of its last write, and the time without a
// leader against the election timeout.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the height of StepView::odds or StepView::timeouts, in device pixels.
float experiment_view_height(const Run& run, StepView view, float width, float zoom);
/// On the screen, it plays its runs in a part of each frame. With `hides`, the present step has no bar yet.
void draw_experiment_view(Context& context, const Rect& area, const Run& run, StepView view, float zoom,
                          bool hides);

}  // namespace paxoscope::ui
