// The Algorithm panel: a protocol's pseudo-code, with the lines that the current event executed.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether the frame shows a simulation in the lab whose protocol has pseudo-code.
bool has_algorithm(const Frame& frame);

/// Requires has_algorithm().
void draw_algorithm(Context& context, const Rect& area);

}  // namespace paxoscope::ui
