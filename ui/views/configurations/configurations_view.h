// Who is in which configuration: a card for each of the latest configurations, and one for the spare servers.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the height, in device pixels, that the cards need at this width. `zoom` multiplies every size.
float configurations_height(const Observation& seen, float width, float zoom);
/// Draws the cards from the top of `area` down, in as many rows as they need.
void draw_configurations(Context& context, const Rect& area, float zoom);

}  // namespace paxoscope::ui
