// How far a run has come, in numbers that can be held against those of another one.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "engine/run/properties/downtime.h"
#include "engine/run/run.h"
#include "engine/run/properties/scores.h"

namespace paxoscope::ui {

struct Standing {
  bool has_log = true;
  uint64_t completed_operations = 0;
  TimeUs downtime_us = 0;
  uint32_t leader_changes = 0;
  bool is_stuck = false;  ///< According to the verdict on progress, if one is shown.
  /// From when until when somebody waited for an answer for longer than half an election timeout; ascending, apart.
  std::vector<std::pair<TimeUs, TimeUs>> waits;
};

/// `seen`: the run's present moment. `now_us`: the clock that both runs share.
Standing standing_of(const Run& run, const Observation& seen, TimeUs now_us);

}  // namespace paxoscope::ui
