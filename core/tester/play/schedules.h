// The aimed schedules: sequences of faults that wait for particular messages, and that random faults rarely
// produce.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "play/strike.h"
#include "play/test_case.h"

namespace paxoscope::testing {

struct ScheduleInfo {
  const char* name;
  Part part;         ///< The first part in which it can be played.
  const char* text;  ///< What it does, for the command's help.
  /// Returns the steps of one strike. Some schedules have variants, of which `strike.rng` chooses one.
  std::vector<ScheduleStep> (*steps)(Strike& strike);
  bool nodes_only = false;
  bool needs_clerks = false;  ///< It is for the key/value lab, which plays no other schedule.
};

std::span<const ScheduleInfo> schedules();
/// Returns null if there is no schedule with this name.
const ScheduleInfo* find_schedule(std::string_view name);
/// Returns whether the plan's part and front end have all that the schedule needs.
bool can_play(const ScheduleInfo& schedule, const TestPlan& plan);

}  // namespace paxoscope::testing
