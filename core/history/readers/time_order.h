// Notices a history whose lines are not in the order of their times, as after joining the logs of several
// clients.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "history/readers/event.h"

namespace paxoscope::histories {

/// Jepsen takes an event's time just before it logs the event, so an invocation may seem slightly earlier
/// than a completion above it. But no operation can complete before such a completion, and few begin long
/// before it.
class TimeOrder {
 public:
  /// Each of these ignores an event without a numeric `time`.
  void add_invocation(const Event& event, uint32_t process);
  void add_completion(const Event& event, uint32_t process);
  /// Returns a sentence if the times clearly contradict the order of the lines.
  [[nodiscard]] std::optional<std::string> warning() const;

 private:
  struct Stamp {
    double time = 0;
    uint32_t line = 0;  ///< 0 if there is none.
  };
  struct OpenOperation {
    Stamp invocation;
    Stamp preceded_by;  ///< The latest completion above the invocation.
  };

  std::vector<OpenOperation> open_;  ///< By process.
  Stamp latest_completion_;
  OpenOperation example_;  ///< The first operation that began long before a completion above it.
  uint64_t operations_ = 0;
  uint64_t early_operations_ = 0;
  bool has_impossible_order_ = false;
};

}  // namespace paxoscope::histories
