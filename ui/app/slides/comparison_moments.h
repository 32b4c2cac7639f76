// The moments of a comparison that its figures show, taken from the stories of its sides.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/run.h"

namespace paxoscope::ui {

/// A step of either side. Its texts mark the servers (engine/file/server_marks.h).
struct ComparisonMoment {
  uint64_t event = 0;  ///< The left side's first event at which the step has happened.
  std::string heading;
  std::string caption;
};

/// Returns the first fault or user action, the step that decides each side's outcome, the latest later action
/// and the end, in the order of their events. The result is empty if a side has no story, or nothing happens.
/// It moves `run`, which must have a right side.
std::vector<ComparisonMoment> comparison_moments(Run& run);

/// Returns the event of the step that decides the outcome of `run`, or of its left side, if it has one.
std::optional<uint64_t> decisive_event(const Run& run);

}  // namespace paxoscope::ui
