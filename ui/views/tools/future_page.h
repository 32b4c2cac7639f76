// The Futures tool's page about one future: its shadow log, why its outcome is certain or not yet, its
// stages, and Retry.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws "Future of x=1" and its shadow entry into `row`.
void draw_future_title(Context& context, const Rect& row, const FutureLife& life);
/// Draws `life`, which must be one of the observation's, and its retries. It scrolls above its buttons.
void draw_future_page(Context& context, const Rect& area, const FutureLife& life);

}  // namespace paxoscope::ui
