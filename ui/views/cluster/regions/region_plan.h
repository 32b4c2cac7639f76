// Where regions, their servers and the lines between them lie in the cluster view. It is pure arithmetic.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "base/types.h"
#include "ui/kit/geometry.h"

namespace paxoscope::ui {

/// All positions are in device pixels.
struct RegionPlan {
  struct Server {
    ServerId id = 0;
    ImVec2 centre = {};
    Rect label = {};  ///< Empty if `label_rows` is 0.
  };
  float radius = 0;
  int label_rows = 0;       ///< 0 to 2.
  std::vector<Rect> boxes;  ///< One for each region.
  std::vector<Server> servers;
};

/// The height of a region's header, in CSS pixels.
inline constexpr float kRegionHeader = 30;

/// Places `regions`, none of which is empty, in `field`, with servers as large as will fit. Returns nothing
/// if the field is too small.
std::optional<RegionPlan> plan_regions(const Rect& field, const std::vector<ServerSet>& regions, float scale);

/// Returns the ends of the line between two regions' boxes.
std::pair<ImVec2, ImVec2> region_line(const Rect& from, const Rect& to);

}  // namespace paxoscope::ui
