// The bar over the lower middle part: which panel it shows, and the ballots in sight.
#pragma once

#include "ui/views/panels/panels.h"

namespace paxoscope::ui {

/// Height of the bar, CSS pixels.
inline constexpr float kTabBar = 40;

/// What of a place is below the bar.
inline Rect below_tabs(const Rect& area) { return {{area.min.x, area.min.y + px(kTabBar + 1)}, area.max}; }

/// On a phone only the panels that share a page with `shown`.
void draw_tabs(Context& context, const Rect& area, const Panel& shown);

}  // namespace paxoscope::ui
