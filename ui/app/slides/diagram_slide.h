// A space-time diagram of a range of events, with named messages. The lab's timeline is too low to name
// replies and lost messages.
#pragma once

#include <string>
#include <vector>

#include "ui/screens/slide/slide.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Events or lesson steps. Both ends are included.
struct SlideRange {
  uint64_t first = 0, last = 0;
};

/// Returns as many events up to `event` as have room for their messages' names. If there is room for more,
/// the range continues after `event`.
SlideRange legible_events(const Frame& frame, const TimelineView& view, uint64_t event);

/// These stand beside the IDs of messages in a list of what a diagram hides.
inline constexpr char kLostMessages[] = "Lost messages";
inline constexpr char kActionLabels[] = "Action labels";

/// Returns what the diagram of `events` can hide: the IDs of its messages, kHeartbeats and the two above. A
/// diagram with clocks needs every message, so it has none.
std::vector<std::string> diagram_kinds(const Frame& frame, const TimelineView& view, SlideRange events);
/// Returns what that diagram hides until the user chooses: what the frame hides, heartbeats unless there is
/// nothing else, and replies, lost messages and action labels if it is crowded.
std::vector<std::string> suggested_hidden_kinds(const Frame& frame, SlideRange events);
/// Returns the diagram of `events`, which the frame's timeline must have, without what the frame hides. It
/// has logical clocks if `view` does.
Slide diagram_slide(const Frame& frame, const TimelineView& view, SlideRange events);

}  // namespace paxoscope::ui
