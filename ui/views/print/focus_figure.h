// The shadow log, the election or the configurations as a figure.
#pragma once

#include "ui/views/focus/focus_view.h"
#include "ui/views/print/figure.h"

namespace paxoscope::ui {

/// Returns the view for `figure_svg`. `has_focus_view` must hold for the frame's observation.
Figure focus_figure(const Frame& frame, const FocusStyle& style);

}  // namespace paxoscope::ui
