// The picture of the network that a sweep tests.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the cluster under its first leader, with the faults of the step that has the most.
Observation observe_sweep_network(const Scenario& scenario);
void draw_sweep_network(Context& context, const Rect& area, const Observation& network);

}  // namespace paxoscope::ui
