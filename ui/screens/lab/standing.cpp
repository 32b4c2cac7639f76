#include "ui/screens/lab/standing.h"

#include <algorithm>

namespace paxoscope::ui {

Standing standing_of(const Run& run, const Observation& seen, TimeUs now_us) {
  Standing standing;
  standing.has_log = seen.has_log;
  const DowntimeMeter& meter = run.simulation().state().downtime;
  standing.completed_operations = meter.completed_operations();
  standing.downtime_us = meter.downtime_us(now_us);
  standing.leader_changes = run.simulation().state().progress.elected_leader_changes();
  const TimeUs patience_us = run.scenario().world.election_timeout_us / 2;
  for (const OperationView& operation : seen.operations) {
    const bool open = operation.end == OperationEnd::open;
    const TimeUs from_us = operation.invoked_us + patience_us, to_us = open ? now_us : operation.returned_us;
    if (to_us <= from_us) continue;
    const bool joins = !standing.waits.empty() && from_us <= standing.waits.back().second;
    if (joins) standing.waits.back().second = std::max(standing.waits.back().second, to_us);
    else standing.waits.emplace_back(from_us, to_us);
  }
  return standing;
}

}  // namespace paxoscope::ui
