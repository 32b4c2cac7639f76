// The coordinates of the timeline in event order, which runs either to the right or downwards.
#pragma once

#include <algorithm>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/timeline/event_columns.h"
#include "ui/views/timeline/lane_order.h"

namespace paxoscope::ui {

/// "Along" is the direction in which events follow each other, and "across" the one in which lanes do.
struct EventPlane {
  bool downwards = false;
  Rect lanes;                     ///< The part in which lanes and arrows are drawn.
  std::vector<ServerId> servers;  ///< The lanes, as lane_addresses() returns them.
  EventColumns columns;

  [[nodiscard]] float pitch() const {
    return (downwards ? lanes.width() : lanes.height()) /
           static_cast<float>(std::max<size_t>(servers.size(), 1));
  }
  /// Returns half the thickness of the bar that marks a leader or a candidate.
  [[nodiscard]] float span_half() const {
    return std::clamp(std::floor(pitch() / 2 - px(1)), px(3), px(downwards ? 5 : 8));
  }
  [[nodiscard]] float along(uint64_t event) const { return start() + columns.offset_of(event); }
  [[nodiscard]] float across(ServerId id) const {
    const auto position = static_cast<float>(lane_position(servers, id));
    return std::round((downwards ? lanes.min.x : lanes.min.y) + pitch() * (position + 0.5f));
  }
  [[nodiscard]] ImVec2 point(float along, float across) const {
    return downwards ? ImVec2{across, along} : ImVec2{along, across};
  }
  [[nodiscard]] ImVec2 at(uint64_t event, ServerId id) const { return point(along(event), across(id)); }
  /// Returns a stretch of a lane that is `2 * half` thick.
  [[nodiscard]] Rect band(float from, float to, float across, float half) const {
    return {point(from, across - half), point(to, across + half)};
  }
  /// Returns a stretch over all lanes.
  [[nodiscard]] Rect stripe(float from, float to) const {
    return downwards ? Rect{{lanes.min.x, from}, {lanes.max.x, to}}
                     : Rect{{from, lanes.min.y}, {to, lanes.max.y}};
  }
  [[nodiscard]] uint64_t event_at(ImVec2 pointer) const {
    return columns.nearest_event((downwards ? pointer.y : pointer.x) - start());
  }
  [[nodiscard]] float start() const { return (downwards ? lanes.min.y : lanes.min.x) + px(12); }
  [[nodiscard]] float end() const { return downwards ? lanes.max.y : lanes.max.x; }
};

/// The room that labels have taken, so that none covers another.
class LabelRoom {
 public:
  explicit LabelRoom(const Rect& bounds) : bounds_(bounds) {}
  /// Returns false, and takes nothing, if `rect` is not free or not inside the bounds.
  bool take(const Rect& rect) {
    const auto covers = [&](const Rect& other) { return overlap(rect, other); };
    if (!inside(rect, bounds_) || std::any_of(taken_.begin(), taken_.end(), covers)) return false;
    taken_.push_back(rect);
    return true;
  }

 private:
  Rect bounds_;
  std::vector<Rect> taken_;
};

}  // namespace paxoscope::ui
