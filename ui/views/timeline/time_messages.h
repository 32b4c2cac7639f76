// The messages on the timeline in simulated time. Runs of heartbeats and of resent messages become one bead
// with their count.
#pragma once

#include <vector>

#include "ui/views/timeline/runs.h"
#include "ui/views/timeline/time_axis.h"

namespace paxoscope::ui {

/// A run of messages that is drawn as one bead, or would be if the user had not opened it.
struct Bead {
  MessageRun run;
  Rect rect;
  bool open = false;
};

/// Returns the runs in view whose messages are too close to be told apart, and whose beads have room, by
/// time.
std::vector<Bead> place_beads(const Frame& frame, const Lanes& lanes, const TimelineView& view);
/// Adds the beads. Pressing one chooses its position in `beads`.
void add_beads(const Frame& frame, Scene& scene, const Lanes& lanes, const std::vector<Bead>& beads);
/// Opens a bead, or closes it if it is open.
void toggle_bead(const Timeline& timeline, const Bead& bead, TimelineView& view);

/// Adds the messages, but those of a bead only if it is open or they are lit.
void add_time_messages(const Context& context, Scene& scene, const Lanes& lanes, const RunAxis& axis,
                       const std::vector<Bead>& beads);

}  // namespace paxoscope::ui
