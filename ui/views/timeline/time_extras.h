// What only the timeline in simulated time shows, because it is recorded by time or needs the header.
#pragma once

#include "ui/views/timeline/time_axis.h"

namespace paxoscope::ui {

/// Dots a server's lane while it is a spare or retired, and marks where it joins a configuration.
void add_memberships(const Frame& frame, Scene& scene, const Lanes& lanes);
/// Says in the header which links each partition cuts.
void add_cut_labels(const Frame& frame, Scene& scene, const Lanes& lanes);
/// Writes beside a server's name how many milliseconds its clock is ahead or behind.
void add_clock_skews(const Frame& frame, Scene& scene, const Lanes& lanes);
/// Outlines the futures under the pointer on their servers' lanes, from their creation until they settled.
void draw_lit_futures(const Context& context, const Lanes& lanes);

}  // namespace paxoscope::ui
