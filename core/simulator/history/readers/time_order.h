// Orders a history by its times if they contradict the order of its lines, as after joining the logs of
// several clients.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "history/readers/event.h"

namespace paxoscope::histories {

/// Collects the `time` of each event: a number, a time of day, or a date and time in the format of RFC 3339.
class TimeOrder {
 public:
  enum class EventRole : uint8_t {
    invocation,
    completion,   ///< A completion with a definite outcome, which later invocations must follow.
    abandonment,  ///< Any other completion.
    other,        ///< An event that belongs to no operation.
  };

  /// Adds the file's next event. `process` is an index into `RecordedHistory::processes`.
  void add(const Event& event, EventRole role, uint32_t process = 0);
  /// Renumbers the events of `history` by their times if those contradict the order of the lines. Fails if
  /// the times give no order either, or if a text log may have been joined from several.
  Result<void> apply(RecordedHistory& history);

 private:
  struct Stamp {
    double time = 0;  ///< Relative to `origin_`. An event without a time has the previous event's.
    uint32_t line = 0;
    uint32_t process = 0;
    EventRole role = EventRole::other;
    bool has_time = false;

    [[nodiscard]] bool affects_verdict() const {
      return role == EventRole::invocation || role == EventRole::completion;
    }
  };

  [[nodiscard]] bool contradicts_lines() const;
  [[nodiscard]] Result<void> check_is_one_log(size_t processes) const;
  /// Returns the positions in `stamps_` in the order of their times.
  [[nodiscard]] Result<std::vector<size_t>> sorted_positions(size_t processes) const;

  std::vector<Stamp> stamps_;
  std::optional<int64_t> origin_;  ///< The first whole time. A double cannot hold nanoseconds since 1970.
};

}  // namespace paxoscope::histories
