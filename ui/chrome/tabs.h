// The bar over the lower middle part: which panel it shows, and the ballots in sight.
#pragma once

#include "ui/views/panels/panels.h"

namespace paxoscope::ui {

/// Height of the bar, CSS pixels.
inline constexpr float kTabBar = 40;

/// What of a place is below the bar.
inline Rect below_tabs(const Rect& area) { return {{area.min.x, area.min.y + px(kTabBar + 1)}, area.max}; }

/// On a phone only the panels that share a page with `shown`. With `side_column`, side panels have their tabs there instead. Tabs that
/// do not fit are in a menu at the end.
void draw_tabs(Context& context, const Rect& area, const Panel& shown, bool side_column);
/// The tabs of the left column: the script, and the side panels. `shown` null: the script. Returns the one that is shown next.
const Panel* draw_side_tabs(Context& context, const Rect& area, const Panel* shown);

}  // namespace paxoscope::ui
