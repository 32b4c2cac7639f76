// The timeline's phase diagram: the messages about one index in one view, grouped by kind and not by time.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether the timeline shows the phase diagram: it is chosen, and the protocol names its phases.
bool shows_phases(const TimelineView& view, const Observation& seen);

/// Phases follow each other to the right, or downwards in a narrow area. Pressing an arrow goes to its event.
void draw_phase_diagram(Context& context, const Rect& area);

}  // namespace paxoscope::ui
