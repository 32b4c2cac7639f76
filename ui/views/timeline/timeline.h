// The run as a space-time diagram with the playhead; dragging it scrubs, the wheel zooms.
#pragma once

#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Which part of the run the timeline shows. Kept by the App between frames.
struct TimelineView {
  TimeUs from_us = 0;
  TimeUs to_us = 0;         ///< equal to `from_us`: not chosen yet
  bool scrubbing = false;   ///< the pointer holds the playhead
  bool strip_held = false;  ///< the pointer holds the overview strip
  std::vector<uint64_t> opened;  ///< runs of messages that are drawn one by one: the first's id when it was opened
  bool event_order = false;      ///< The lab's timeline gives every event a column, instead of showing simulated time.
  bool order_chosen = false;     ///< The user or playing has decided `event_order`.
  uint64_t anchor_event = 0;     ///< The event around which the timeline in event order is laid out.
  uint64_t followed_event = 0;   ///< The playhead's event when the timeline in event order last followed it.
  float event_zoom = 1;          ///< Scales the gaps between events.
  bool phases = false;           ///< It groups messages by phase instead, if the protocol names its phases.
  uint64_t pinned_view = 0;      ///< With `pinned_index`, what the phase diagram shows; 0 follows the playhead.
  LogIndex pinned_index = 0;
  bool clocks = false;           ///< It shows each event's logical timestamp instead.
  bool vector_clocks = false;    ///< Those timestamps are vectors, not Lamport's.
  size_t last_clock_event = 0;   ///< The position in LogicalClocks of the rightmost event that is shown.
  bool both_clocks = false;      ///< Lamport's timestamps stand beside the vectors.
  bool hides_timestamps = false;
  bool clocks_revealed = false;  ///< The events that are concurrent with the selected one are shown.
  size_t pressed_clock_event = SIZE_MAX;  ///< Tells apart the clock events of one run event.
  TimeUs length_us() const { return to_us - from_us; }
};

/// Moves the window so that the playhead is inside it and it stays inside the run; chooses one if there is
/// none.
void follow_playhead(TimelineView& view, TimeUs shown_us, TimeUs end_us);
/// Zooms by `factor` (above 1: closer) around a time.
void zoom_timeline(TimelineView& view, float factor, TimeUs around_us, TimeUs end_us);
/// Shows everything.
void fit_timeline(TimelineView& view, TimeUs end_us);

/// Axis (24 high), lanes below.
void draw_timeline(Context& context, const Rect& area);

/// A round distance between the labels of an axis: 1, 2 or 5 times a power of ten, at least `least_us`.
TimeUs tick_distance(TimeUs least_us);

}  // namespace paxoscope::ui
