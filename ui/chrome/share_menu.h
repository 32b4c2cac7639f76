// The lab's Share menu. Its first page lists what the user may want to do, and the formats are one page
// deeper.
#pragma once

#include "ui/chrome/top_bar_view.h"

namespace paxoscope::ui {

/// The text of a ShareKind::slides request that begins with the figure strip.
inline constexpr char kStripFigure[] = "strip";

void draw_share_menu(Context& context, const Rect& whole, float top, TopBarView& view);
/// Makes the menu open at its first page again.
void reset_share_menu(Memory& memory);

}  // namespace paxoscope::ui
