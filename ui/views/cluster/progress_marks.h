// Marks the explanation of the verdict on progress on the cluster.
#pragma once

#include <vector>

#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

/// Highlights the links and servers that the repair would restore. Call it before the links are drawn.
void draw_repair_marks(const ProgressWatch& progress, const StageLayout& layout);

/// The number of one of the explanation's parts, beside a server that the part is about.
struct ExplanationMark {
  int number = 0;
  Rect rect;
};

/// Places the numbers clear of the servers and of `obstacles`, to which it adds them. A server that has no
/// room gets none.
std::vector<ExplanationMark> place_explanation_marks(const ProgressWatch& progress, const StageLayout& layout,
                                                     std::vector<Rect>& obstacles);
void draw_explanation_marks(const std::vector<ExplanationMark>& marks);

}  // namespace paxoscope::ui
