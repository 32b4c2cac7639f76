// A table of who suspects whom, with the completeness and accuracy that the run has shown so far.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct SuspicionStyle {
  float zoom = 1;
  bool measures = true;  ///< False leaves out the measurements, and does not mark false suspicions.
};

float suspicion_view_height(const Observation& seen, const SuspicionStyle& style);
/// The rows become lower if `area` has less than that height.
void draw_suspicion_view(Context& context, const Rect& area, const SuspicionStyle& style);

}  // namespace paxoscope::ui
