// Finds layout faults in a frame, from the rectangles that views register and the controls in the
// accessibility tree.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/layout_recorder.h"
#include "ui/kit/semantics.h"

namespace paxoscope::ui {

/// The smallest acceptable cluster view, in device pixels.
struct ClusterMinimum {
  float height = 0;
  float server_radius = 0;
};

/// Returns one line for each clipped text, each pair of overlapping texts, labels, servers or controls, and
/// each cluster below `minimum`. The result is empty if the layout is sound.
std::string layout_faults(const std::vector<LayoutBox>& boxes, const Semantics& semantics,
                          const ClusterMinimum& minimum);

/// Returns a line for each label of a space-time diagram that covers an arrowhead or another label.
std::string diagram_faults(const std::vector<LayoutBox>& boxes);

}  // namespace paxoscope::ui
