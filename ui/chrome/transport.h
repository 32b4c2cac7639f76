// The whole run in one strip.
#pragma once

#include "ui/chrome/control_bar.h"

namespace paxoscope::ui {

/// The whole run in a strip 16 high with the playhead, which a drag moves; `grip` is what takes the drag. With a `knob`
/// it does without the frame around what the timeline shows.
void draw_overview(Context& context, const Rect& strip, const Rect& grip, bool knob);

}  // namespace paxoscope::ui
