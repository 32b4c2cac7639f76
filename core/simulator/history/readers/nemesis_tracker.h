// Infers from the operations of Jepsen's nemesis when faults were in effect.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "history/readers/recorded_history.h"

namespace paxoscope::histories {

/// A history does not say which nemesis operations end a fault, so this goes by Jepsen's usual names. What
/// `start` means depends on the other names in the history, so the intervals are formed at the end.
class NemesisTracker {
 public:
  /// Adds the nemesis event with the order number `event`, whose operation is `f`.
  void add(std::string_view f, uint64_t event);
  /// Returns the intervals in the order in which they began.
  std::vector<NemesisInterval> finish() &&;

 private:
  /// Each operation, from its invocation to its completion.
  std::vector<NemesisInterval> operations_;
};

}  // namespace paxoscope::histories
