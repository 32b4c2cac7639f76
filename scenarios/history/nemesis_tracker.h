// Infers from the operations of Jepsen's nemesis when faults were in effect.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/history/recorded_history.h"

namespace paxoscope::histories {

/// A history does not say which nemesis operations end a fault, so this goes by Jepsen's usual names.
class NemesisTracker {
 public:
  /// Adds the nemesis event with the order number `event`, whose operation is `f`.
  void add(std::string_view f, uint64_t event);
  /// Returns the intervals in the order in which they began.
  std::vector<NemesisInterval> finish() && { return std::move(intervals_); }

 private:
  /// Ends the open faults whose names contain `part`. Returns whether there were any.
  bool end_faults(std::string_view part, uint64_t event);

  std::vector<NemesisInterval> intervals_;
  std::vector<size_t> open_;        ///< Indexes into `intervals_`.
  std::vector<size_t> just_ended_;  ///< Those that the previous operation ended.
  std::string previous_;
};

}  // namespace paxoscope::histories
