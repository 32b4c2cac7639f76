// Arranges a recorded history as bars in lanes. The History view and the HTML file both draw from this.
//
// The horizontal axis is the order of events, which is all that linearizability depends on. A *position* on
// it counts the invocations and completions that are shown, from 1.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/history_picture/checked_history.h"

namespace paxoscope::histories {

// Sizes in CSS pixels.
inline constexpr float kHistoryLanePitch = 32;
inline constexpr float kHistoryBarHeight = 20;
inline constexpr float kHistoryBarTop =
    8;  ///< From the top of a lane. Linearization points lie on this edge.

/// The part of the axis that is drawn, and its width in CSS pixels.
struct HistoryViewport {
  double from = 0;
  double to = 1;
  float width = 1;

  /// Returns the offset of a position from the left edge. Far outside the viewport, it is clamped.
  [[nodiscard]] float x_of(double position) const;
  [[nodiscard]] double position_at(float x) const {
    return from + (to - from) * static_cast<double>(x / width);
  }
};

struct PlacedBar {
  uint32_t operation = 0;
  size_t lane = 0;
  float left = 0;
  float right = 0;
  bool merged = false;  ///< It stands for one or more operations that are too narrow to tell apart.
};

struct PlacedPoint {
  size_t lane = 0;
  float x = 0;
  float bar_right = 0;  ///< Less than `x` if the operation took effect after its client gave up.
};

struct PlacedFault {
  std::string name;
  float left = 0;
  float right = 0;
};

struct PlacedTick {
  float x = 0;
  uint64_t event = 0;  ///< The number of the event in the file.
};

class HistoryLayout {
 public:
  /// Arranges the operations on `key`, or all of them. `checked` must outlive the layout.
  HistoryLayout(const CheckedHistory& checked, std::optional<uint64_t> key);

  [[nodiscard]] std::optional<uint64_t> key() const { return key_; }
  /// Returns the position at which the axis ends.
  [[nodiscard]] double extent() const { return static_cast<double>(events_.size() + 1); }
  [[nodiscard]] size_t lanes() const { return lanes_.size(); }
  /// Returns the process of a lane. If there are many processes, those that never overlap share a lane, which
  /// is then named after the first and the last that are in view.
  [[nodiscard]] std::string lane_name(const HistoryViewport& viewport, size_t lane) const;
  /// Returns the CSS pixels per position at which most bars have room for their labels.
  [[nodiscard]] double readable_scale() const { return readable_scale_; }
  /// Returns the position of an operation's middle, and its lane; nothing if the operation is not shown.
  [[nodiscard]] std::optional<std::pair<double, size_t>> locate(uint32_t operation) const;
  /// Returns a viewport at the readable scale that shows the conflict, or else the beginning.
  [[nodiscard]] HistoryViewport opening_viewport(float width) const;

  // The cost of these depends on the viewport's width, not on the length of the history.
  [[nodiscard]] std::vector<PlacedBar> place_lane(const HistoryViewport& viewport, size_t lane) const;
  /// Returns the bars of the conflict, which stay visible at any scale.
  [[nodiscard]] std::vector<PlacedBar> place_conflict(const HistoryViewport& viewport) const;
  /// Returns the linearization points in order, with one more on each side; nothing if they are too dense to
  /// draw.
  [[nodiscard]] std::optional<std::vector<PlacedPoint>> place_order(const HistoryViewport& viewport) const;
  /// Returns the nemesis intervals that overlap the viewport, cut to it.
  [[nodiscard]] std::vector<PlacedFault> place_faults(const HistoryViewport& viewport) const;
  [[nodiscard]] std::vector<PlacedTick> place_ticks(const HistoryViewport& viewport) const;

 private:
  struct Bar {
    uint32_t operation = 0;
    uint32_t lane = 0;
    uint32_t begin = 0;
    uint32_t end = 0;
  };
  struct Point {
    double position = 0;
    uint32_t lane = 0;
    uint32_t bar_end = 0;
  };
  struct Fault {
    double begin = 0;
    double end = 0;
  };

  /// Returns the position of the first event that is shown at or after the order number `event`.
  [[nodiscard]] uint32_t position_of(uint64_t event) const;
  [[nodiscard]] const Bar* bar_of(uint32_t operation) const;
  void assign_lanes();
  void arrange_order();

  const CheckedHistory& checked_;
  std::optional<uint64_t> key_;
  std::vector<uint64_t> events_;         ///< Order numbers, ascending.
  std::vector<Bar> bars_;                ///< Ascending by operation.
  std::vector<std::vector<Bar>> lanes_;  ///< The bars of a lane are in order and do not overlap.
  std::vector<Point> order_;
  std::vector<Fault> faults_;  ///< One for each nemesis interval.
  double readable_scale_ = 40;
};

}  // namespace paxoscope::histories
