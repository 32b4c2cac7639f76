// Arranges servers so that the shape of their network can be seen: the sides of a partition lie apart, a hub
// is in the middle, a bridge stands between its groups, and a chain is a line.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "ui/kit/geometry.h"

namespace paxoscope::ui {

/// Larger clusters keep their ring.
inline constexpr size_t kMaxShapedServers = 9;

/// How many directions are cut between two servers (0, 1 or 2), by their positions on the ring. It is
/// symmetric.
using CutMatrix = std::array<std::array<uint8_t, kMaxShapedServers>, kMaxShapedServers>;

/// Where servers stand, in any unit, around the middle of their bounding box.
struct NetworkShape {
  std::vector<ImVec2> points;
  ImVec2 extent;  ///< The size of that box.

  /// Returns the factors that spread the points over `size` without distorting the shape much.
  [[nodiscard]] ImVec2 stretch(ImVec2 size) const;
};

/// Returns the shape of `count` servers whose centres may spread over `size`, in CSS pixels. It has no points
/// if the ring should stay, because too few links are cut to make a side, a hub or a bridge.
NetworkShape network_shape(const CutMatrix& cuts, size_t count, ImVec2 size);

/// Returns the least distance from a server to a working link between two others.
float link_clearance(const std::vector<ImVec2>& points, const CutMatrix& cuts);

}  // namespace paxoscope::ui
