#include "diagram/clock_layout.h"

#include <algorithm>
#include <map>

namespace paxoscope {

ClockLayout lay_out_clock_events(const LogicalClocks& clocks, const Timeline& timeline, size_t last,
                                 const ClockSpacing& spacing) {
  const std::vector<ServerId>& rows = clocks.processes();
  // Events are packed leftwards from x = 0, and then moved into the room.
  std::vector<float> free_until(rows.size(), 0);
  std::map<size_t, float> sender_limits;
  float x = 0, left = 0;
  ClockLayout layout;
  for (layout.first = last + 1; layout.first > 0; --layout.first) {
    const size_t event = layout.first - 1;
    const float half = std::min(spacing.half_width(event), spacing.room / 2);
    const auto row = std::lower_bound(rows.begin(), rows.end(), clocks[event].name.server) - rows.begin();
    float& row_end = free_until[spacing.own_columns ? 0 : static_cast<size_t>(row)];
    const bool overhangs = spacing.replies_overhang && event > 0 && clocks.step_continues(event - 1);
    const float latest = overhangs ? x + 2 * half : (spacing.in_run_order ? x : 0) - spacing.min_step;
    const float at = std::min({latest, row_end - half, sender_limits[event]});
    if (half - at > spacing.room && !layout.centres.empty()) break;
    if (!overhangs) x = at;
    layout.centres.push_back(at);
    row_end = at - half - spacing.gap;
    left = std::min(left, at - half);
    for (const MessageEnd& end : clocks.messages(event))
      if (const auto sent = end.received ? clocks.sender(timeline, timeline.arrows[end.arrow]) : std::nullopt)
        sender_limits[*sent] = at - spacing.message_step;
  }
  std::reverse(layout.centres.begin(), layout.centres.end());
  const float stretch = std::clamp(spacing.room / std::max(-left, 1.0f), 1.0f, 3.0f);
  for (float& centre : layout.centres) centre = (centre - left) * stretch;
  return layout;
}

}  // namespace paxoscope
