// The lab's Shadow log tab: the rows of the shadow log above the life of the selected future.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the life of the future whose entry the user has selected, or else of the future that changed last.
/// Null if there are no futures, or if the selected entry's life is no longer kept.
const FutureLife* selected_life(const Observation& seen, const Selection& selection);

void draw_shadow_log(Context& context, const Rect& area);

}  // namespace paxoscope::ui
