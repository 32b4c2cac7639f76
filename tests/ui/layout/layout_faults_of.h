// Checks the layout of whatever an App shows.
#pragma once

#include <string>
#include <vector>

#include "tests/ui/layout/layout_check.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {

/// Draws one frame and returns the boxes that its views registered.
inline std::vector<LayoutBox> record_frame(Shown& shown) {
  const LayoutRecorder recorder;
  shown.app.frame(shown.now += 0.02);
  return recorder.boxes;
}

/// Draws one frame and returns its layout faults, a line each.
inline std::string layout_faults_of(Shown& shown, const ClusterMinimum& minimum = {200, 12}) {
  return layout_faults(record_frame(shown), shown.app.semantics(), minimum);
}

}  // namespace paxoscope::ui
