// The lab's arrangement of servers: a regular ring with the first server on top, and room for a label beside
// each server.
#pragma once

#include <cstddef>
#include <vector>

#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

/// A ring of this many servers or more is crowded: it omits most labels and its idle links.
inline constexpr size_t kCrowdedRing = 8;
/// The height of a label with a role and a chip, and of a chip alone, in CSS pixels.
inline constexpr float kStatusLabelHeight = 40;
inline constexpr float kStatusChipHeight = 20;

/// Places `servers` in `area` under a heading that is `title` CSS pixels high. Servers and labels
/// keep clear of `corner`, a box in the upper right corner, unless it is empty. The result has no links yet.
StageLayout lay_out_ring(const Rect& area, const std::vector<ServerId>& servers, float scale, float title,
                         const Rect& corner);

}  // namespace paxoscope::ui
