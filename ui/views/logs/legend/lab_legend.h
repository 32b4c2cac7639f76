// The card that explains every shape and colour of the lab.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Everything that the protocol's pictures have, while it is open.
void draw_legend_card(Context& context, const Rect& view);

}  // namespace paxoscope::ui
