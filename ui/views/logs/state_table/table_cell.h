// One cell of a state table.
#pragma once

#include "ui/kit/view.h"
#include "view/state_table.h"

namespace paxoscope::ui {

/// Draws the cell in its epoch's colour, with text as large as the rectangle allows.
void draw_table_cell(const Rect& rect, const StateTable::Cell& cell, const Timeline& timeline);

}  // namespace paxoscope::ui
