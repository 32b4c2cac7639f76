// Checks the layout of whatever an App shows.
#pragma once

#include <string>

#include "tests/ui/layout/layout_check.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {

/// Draws one frame and returns its layout faults, a line each.
inline std::string layout_faults_of(Shown& shown) {
  const LayoutRecorder recorder;
  shown.app.frame(shown.now += 0.02);
  return layout_faults(recorder.boxes, shown.app.semantics(), {200, 12});
}

}  // namespace paxoscope::ui
