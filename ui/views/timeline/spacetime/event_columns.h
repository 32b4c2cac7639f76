// Where events stand on the timeline in event order. It draws nothing.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "view/timeline.h"

namespace paxoscope::ui {

/// The offsets of consecutive events along the axis, in device pixels.
class EventColumns {
 public:
  /// Returns the room that an event needs before the next one.
  using Gap = std::function<float(uint64_t event)>;

  /// Places as many of the events 0 to `last_event` as fit into `length`, with `anchor` near the end. If
  /// somewhat narrower gaps let the whole run fit, it uses those.
  EventColumns(uint64_t last_event, uint64_t anchor, float length, const Gap& gap);

  [[nodiscard]] uint64_t first() const { return first_; }
  [[nodiscard]] uint64_t last() const { return first_ + offsets_.size() - 1; }
  [[nodiscard]] bool shows(uint64_t event) const { return event >= first_ && event <= last(); }
  /// Events that are not shown lie just outside the range from 0 to the length.
  [[nodiscard]] float offset_of(uint64_t event) const;
  [[nodiscard]] uint64_t nearest_event(float offset) const;

 private:
  uint64_t first_ = 0;
  std::vector<float> offsets_;  ///< Ascending, and never empty.
  float length_;
};

/// Returns the messages that the events `first` to `last` sent.
std::span<const ArrowRecord> arrows_sent_by(const Timeline& timeline, uint64_t first, uint64_t last);
/// Returns `event`, or the first event at `time_us` if a record does not name its event.
uint64_t event_or_at(const Timeline& timeline, uint64_t event, TimeUs time_us);

}  // namespace paxoscope::ui
