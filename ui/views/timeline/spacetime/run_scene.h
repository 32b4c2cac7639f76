// Puts a run's timeline into a scene, along an axis of simulated time or of event order.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "ui/views/timeline/spacetime/event_columns.h"
#include "ui/views/timeline/spacetime/lane_plane.h"
#include "ui/views/timeline/spacetime/run_markers.h"

namespace paxoscope::ui {

/// Says where the moments of a run stand.
struct RunAxis {
  LanePlane plane;
  bool by_time = false;  ///< If false, every event has a place of its own, even if others share its time.
  RunMoment first = {};  ///< With `last`, the part of the run that is in view.
  RunMoment last = {};
  std::function<float(RunMoment)> along = {};
  std::optional<Rect> header = {};  ///< A row for the markers that concern the whole run.

  /// Returns whether `a` is not later than `b`.
  [[nodiscard]] bool in_order(RunMoment a, RunMoment b) const {
    return by_time ? a.time_us <= b.time_us : a.event <= b.event;
  }
  /// Returns "0.120 s" or "event 7".
  [[nodiscard]] std::string words_for(RunMoment moment) const;
};

/// Returns the axis of event order. `columns` must outlive it.
RunAxis event_order_axis(const Timeline& timeline, LanePlane plane, const EventColumns& columns);

/// Adds the partitions, each lane's terms, and the outages.
void add_run_background(const Frame& frame, Scene& scene, const RunAxis& axis);
/// Adds the bars of leaders and candidates.
void add_run_leaders(const Context& context, Scene& scene, const RunAxis& axis);
/// Adds those of `markers` that the axis has a place for. A slide also names what arrows and spans imply.
void add_run_markers(Scene& scene, const RunAxis& axis, const std::vector<RunMarker>& markers,
                     bool on_slide = false);
/// Adds the playhead: a line across the plot, and a pill with `words` at `across`, which stays within
/// `bounds`.
void add_playhead(Scene& scene, const LanePlane& plane, float along, float across, const Rect& bounds,
                  std::string words);
/// Dims the plot from `along` on.
void add_future_veil(Scene& scene, const LanePlane& plane, float along);

/// Returns where an arrow meets `server`'s lane: outside the bar of a leader or candidate, on the side of
/// `other`.
ImVec2 lane_contact(const Timeline& timeline, const RunAxis& axis, RunMoment at, ServerId server,
                    ServerId other);

/// Returns a term or ballot as the thing under the pointer, so that its spans light up in every view.
inline Item epoch_item(const Epoch& epoch, const Timeline& timeline) {
  return {Item::Kind::epoch, 0, 0, static_cast<uint64_t>(timeline.slot_of(epoch) + 1)};
}

}  // namespace paxoscope::ui
