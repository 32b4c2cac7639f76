// A space-time diagram of a range of events, with named messages. It shares its lanes with the lab's
// timeline, which is too low to name replies and lost messages.
#pragma once

#include "ui/app/slides/slide.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Events or lesson steps. Both ends are included.
struct SlideRange {
  uint64_t first = 0, last = 0;
};

/// Returns as many events up to `event` as have room for their messages' names. If there is room for more,
/// the range continues after `event`.
SlideRange legible_events(const Frame& frame, const TimelineView& view, uint64_t event);
/// Returns the diagram of `events`, which the frame's timeline must have. It has logical clocks if `view`
/// does.
Slide diagram_slide(const Frame& frame, const TimelineView& view, SlideRange events);

}  // namespace paxoscope::ui
