// The coordinates of a diagram that has a lane for each server, and the lanes themselves.
#pragma once

#include <vector>

#include "ui/kit/view.h"
#include "ui/views/timeline/spacetime/lane_order.h"
#include "ui/views/timeline/spacetime/scene.h"

namespace paxoscope::ui {

/// "Along" is the direction in which events follow each other, and "across" the one in which lanes do.
struct LanePlane {
  /// Spreads `addresses`, as lane_addresses() returns them, evenly over `area`.
  LanePlane(const Rect& area, std::vector<ServerId> addresses, bool runs_downwards = false);

  [[nodiscard]] float start() const { return downwards ? plot.min.y : plot.min.x; }
  [[nodiscard]] float end() const { return downwards ? plot.max.y : plot.max.x; }
  [[nodiscard]] float across(ServerId id) const;
  /// Returns half the thickness of the bar that marks a leader or a candidate.
  [[nodiscard]] float span_half() const;
  [[nodiscard]] float along_of(ImVec2 at) const { return downwards ? at.y : at.x; }
  [[nodiscard]] ImVec2 point(float along, float across) const {
    return downwards ? ImVec2{across, along} : ImVec2{along, across};
  }
  /// Returns a stretch of a lane that is `2 * half` thick.
  [[nodiscard]] Rect band(float from, float to, float across, float half) const {
    return {point(from, across - half), point(to, across + half)};
  }
  /// Returns a stretch over all lanes.
  [[nodiscard]] Rect stripe(float from, float to) const {
    return downwards ? Rect{{plot.min.x, from}, {plot.max.x, to}}
                     : Rect{{from, plot.min.y}, {to, plot.max.y}};
  }

  Rect plot;
  std::vector<ServerId> lanes;
  bool downwards;
  float pitch;
};

/// Returns a scene with the plane's lanes. Their names begin at `heads_from` along the axis, and are
/// `head_length` long. Pressing a server's name selects it.
Scene scene_with_lanes(const Context& context, const LanePlane& plane, float heads_from, float head_length);

}  // namespace paxoscope::ui
