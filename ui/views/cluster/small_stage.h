// A thumbnail of a cluster.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws who leads, who is down, which links are cut, and which messages are in flight.
void draw_small_stage(const Rect& area, const Observation& seen, const Timeline& timeline);

}  // namespace paxoscope::ui
