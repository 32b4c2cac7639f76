// The card that edits the latency between two regions.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the card for the pair of regions in kEditedRegionPair. Entering a value reruns the scenario with it.
/// `fresh`: the card opens in this frame. Returns false when it has closed.
bool draw_region_latency_card(Context& context, ImVec2 at, bool fresh);

}  // namespace paxoscope::ui
