// Where the events of a clock diagram stand from left to right, on the screen and on an exam sheet.
#pragma once

#include <functional>
#include <vector>

#include "engine/run/properties/logical_clocks.h"

namespace paxoscope {

/// Lengths are in the caller's pixels.
struct ClockSpacing {
  float room = 0;          ///< For all events together.
  float gap = 0;           ///< Between neighbours on a row.
  float min_step = 0;      ///< From an event's centre to that of the run's next event.
  float message_step = 0;  ///< From a message's sending to its receipt.
  std::function<float(size_t event)> half_width = {};
  bool in_run_order = true;  ///< If false, only happened-before orders the events, so more of them fit.
  bool own_columns = false;  ///< Events keep their gap even if they are on different rows.
  bool replies_overhang =
      false;  ///< A reply may stand beyond later events, which keeps a broadcast's receipts together.
};

struct ClockLayout {
  size_t first = 0;
  std::vector<float> centres = {};  ///< One for each event from `first` on, from the left edge of the room.
};

/// Places as many events as fit, up to and including `last`, and spreads them over the room.
ClockLayout lay_out_clock_events(const LogicalClocks& clocks, const Timeline& timeline, size_t last,
                                 const ClockSpacing& spacing);

}  // namespace paxoscope
