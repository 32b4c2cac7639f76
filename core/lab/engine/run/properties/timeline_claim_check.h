// Checks claims about logical clocks and failure detectors against a run's timeline.
#pragma once

#include "engine/file/timeline_claim.h"
#include "view/timeline.h"

namespace paxoscope {

/// Claims about clocks see only this many events of a run, because a goal is checked after every event.
inline constexpr uint64_t kMaxClockClaimEvents = 1000;

/// Returns whether `claim`, which is_timeline_claim() must accept, holds after `event`. A claim about a clock
/// event that has not happened does not hold, with or without "not". `separate_events` is the scenario's.
bool holds_on_timeline(const StateClaim& claim, const Timeline& timeline, uint64_t event,
                       bool separate_events);

}  // namespace paxoscope
