// A space-time diagram of a range of events, with named messages.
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
SlideRange legible_events(const Frame& frame, uint64_t event);
/// Returns the diagram of `events`, which the frame's timeline must have. `view` has the screen's settings.
Slide diagram_slide(const Frame& frame, const TimelineView& view, SlideRange events);

}  // namespace paxoscope::ui
