// The certificates of a question about PBFT's NewView, as a table.
#pragma once

#include "engine/run/run.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws a row for each ViewChange and a column for each index. `run` stands at the question's moment.
void draw_view_change_table(Context& context, const Rect& area, const Run& run);

}  // namespace paxoscope::ui
