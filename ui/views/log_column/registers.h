// What each server of a quorum register holds, and the operations that it coordinates. Stands where the logs
// do.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

void draw_registers(Context& context, const Rect& area);

}  // namespace paxoscope::ui
