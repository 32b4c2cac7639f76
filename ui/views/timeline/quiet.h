// Stretches of a run in which nothing but heartbeats happens: a timeline can fold them.
#pragma once

#include <vector>

#include "base/types.h"

namespace paxoscope {
struct Timeline;
}

namespace paxoscope::ui {

struct Quiet {
  TimeUs from_us = 0, to_us = 0;
  TimeUs length_us() const { return to_us - from_us; }
};

/// What the timeline keeps under kFolds: each takes the same small width.
using Folds = std::vector<Quiet>;
inline constexpr char kFolds[] = "timeline folds";

/// Ascending, the longest few. `kept`: moments that stay in sight, too.
Folds quiet_stretches(const Timeline& timeline, const std::vector<TimeUs>& kept);

}  // namespace paxoscope::ui
