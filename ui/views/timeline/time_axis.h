// The axis of simulated time, which the timeline, the ballots and the history share.
#pragma once

#include <vector>

#include "ui/kit/view.h"
#include "ui/views/timeline/spacetime/run_scene.h"
#include "ui/views/timeline/quiet.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Where times and servers stand on the diagram.
struct Lanes {
  Lanes(const Frame& frame, const Rect& where, const TimelineView& view, const Folds& folds = {},
        bool with_clients = true);
  [[nodiscard]] float y_of(ServerId id) const;
  [[nodiscard]] float x_of(TimeUs time) const;
  [[nodiscard]] TimeUs time_at(float x) const;
  [[nodiscard]] bool overlaps(TimeUs from, TimeUs to) const { return from <= to_us && to >= from_us; }
  [[nodiscard]] bool folds(TimeUs time) const;
  /// Returns the scale outside the folds.
  [[nodiscard]] double pixels_per_us() const { return static_cast<double>(right - left) / drawn_us(to_us); }
  /// Returns the row above the lanes.
  [[nodiscard]] Rect header() const { return {{area.min.x, top - px(24)}, {area.max.x, top}}; }
  /// Returns this as an axis, which refers to it.
  [[nodiscard]] RunAxis axis() const;

  Rect area;
  float left, right, top = 0, bottom = 0, pitch = 0;
  TimeUs from_us, to_us;
  std::vector<ServerId> servers;  ///< The lanes, as lane_addresses() returns them.
  Folds folded;

 private:
  /// Returns the time from the left edge to `time`, in which a fold counts as `fold_us_`.
  [[nodiscard]] double drawn_us(TimeUs time) const;
  double fold_us_ = 0;
};

/// An open span reaches to the newest event.
inline TimeUs end_of(TimeUs to_us, const Timeline& timeline) {
  return to_us < 0 ? timeline.last_time_us : to_us;
}

/// Adds the playhead, if it is in view. Add it before any label that could take its room.
void add_time_playhead(const Frame& frame, Scene& scene, const Lanes& lanes);
/// Adds a line for each round time.
void add_time_grid(Scene& scene, const Lanes& lanes);
/// Adds those times to the header.
void add_time_ticks(Scene& scene, const Lanes& lanes);
/// Covers each folded stretch, and says how long it is.
void add_time_folds(Scene& scene, const Lanes& lanes);

/// These draw the same below and above a view that is no space-time diagram.
void draw_time_grid(Context& context, const Lanes& lanes);
void draw_time_header(Context& context, const Lanes& lanes);

}  // namespace paxoscope::ui
