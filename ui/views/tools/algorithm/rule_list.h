// The rules that Break a rule can disable, as a list from which the user chooses one.
#pragma once

#include "ui/kit/scroll.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws a row for each checkbox of the shown listing, which leads to its line. Returns the y at which the
/// list ends. The frame must have a run and a debugger.
float draw_rule_list(Context& context, Scroll& scroll, const Rect& column, float top);

}  // namespace paxoscope::ui
