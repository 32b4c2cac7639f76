// The history of leaders: a band of the played time, and a row for each election.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Requires Frame::leaders.
void draw_leaders(Context& context, const Rect& area);

}  // namespace paxoscope::ui
