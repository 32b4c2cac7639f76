// One line of a lecture's contents.
#pragma once

#include "lecture/lecture.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {

float part_row_height();
/// Returns whether it is pressed.
bool draw_part_row(Context& context, Form& form, const Rect& row, const LecturePart& part, size_t position,
                   bool is_selected);

}  // namespace paxoscope::ui
