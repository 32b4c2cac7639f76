// A lesson's other views, such as the shadow log, the election or the shop, as figures.
#pragma once

#include "ui/views/figures/figure.h"
#include "ui/views/subjects/focus/focus_view.h"

namespace paxoscope::ui {

/// Returns the view for `figure_svg`. `has_focus_view` must hold for the frame's observation.
Figure focus_figure(const Frame& frame, const FocusStyle& style, float css_width = 1000);

/// Shows the introductory lesson's shop. `style` is as for `draw_shop_view`.
Figure shop_figure(const ClusterStyle& style);

}  // namespace paxoscope::ui
