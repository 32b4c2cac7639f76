// The outcome and the downtime of a run that has ended, as tables and plots report them.
#pragma once

#include <algorithm>

#include "analysis/availability/progress_check.h"
#include "engine/run/properties/downtime.h"

namespace paxoscope {

struct RunEnding {
  RunOutcome outcome = RunOutcome::recovers;
  TimeUs downtime_us = 0;  ///< If the run is stuck, it counts only up to the end of the run.
};

/// An outage that outlasts the run counts until it ends if nobody acts. If the run's clients then never get
/// an answer, the run is stuck, even if a client at some other server would get one. `check` began at the
/// last event, which was at `last_event_us`, and has ended.
inline RunEnding run_ending(const ProgressCheck& check, const DowntimeMeter& meter, TimeUs last_event_us,
                            TimeUs end_us) {
  const TrialOutcome& idle = check.idle();
  const bool is_starving = idle.first_completion_us < 0 && idle.has_waiting_clients;
  if (check.outcome() == RunOutcome::stuck || is_starving)
    return {RunOutcome::stuck, meter.downtime_us(end_us)};
  return {check.outcome(), meter.downtime_us(std::max(end_us, last_event_us + idle.first_completion_us))};
}

}  // namespace paxoscope
