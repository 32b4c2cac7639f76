#include "scenarios/run/analysis/scores.h"

#include <algorithm>

#include "world/initial_logs.h"
#include "world/world.h"

namespace paxoscope {

bool is_placeholder_leader(const World& world, ServerId leader) {
  const WorldConfig& config = world.config();
  return world.event() == 0 && config.first_leader != 0 && leader != config.first_leader &&
         world.protocol().info().supports.first_leader && !has_initial_state(config);
}

RunScores score_run(const History& history, TimeUs now_us, TimeUs from_us) {
  RunScores scores;
  uint64_t waiting = 0;
  TimeUs stall_us = 0;
  TimeUs clock_us = 0;
  const auto advance_to = [&](TimeUs time_us) {
    if (waiting > 0) stall_us += std::max(time_us, from_us) - std::max(clock_us, from_us);
    clock_us = time_us;
    scores.longest_stall_us = std::max(scores.longest_stall_us, stall_us);
  };
  for (uint64_t position = 1; position <= history.length(); ++position) {
    const HistoryEvent& entry = history.at(position);
    advance_to(entry.time_us);
    if (entry.kind == HistoryEventKind::invoked) ++waiting;
    if (entry.ends() && waiting > 0) --waiting;
    if (entry.kind == HistoryEventKind::ok) {
      ++scores.completed_operations;
      stall_us = 0;
    }
  }
  // A full history no longer records responses, so its open operations may well have completed.
  if (!history.full()) advance_to(std::max(now_us, clock_us));
  return scores;
}

}  // namespace paxoscope
