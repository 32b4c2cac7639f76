#include "analysis/metrics/log_transfer.h"

#include <algorithm>

namespace paxoscope {

LogTransfer measure_log_transfer(const Simulation& simulation) {
  LogTransfer transfer;
  PerformedAction request;
  for (const PerformedAction& done : simulation.performed_actions())
    if (done.action && done.action->kind == ActionKind::reconfigure && done.event <= simulation.event())
      request = done;
  if (!request.action) return transfer;

  RunState state = simulation.state_at(request.event);
  LogIndex length = 0;
  for (const World::Host& host : state.world.hosts()) length = std::max(length, host.facts.length);
  std::array<LogIndex, kMaxServers + 1> missing = {};
  for (const World::Host& host : state.world.hosts())
    if (host.facts.length == 0 && host.id <= kMaxServers) missing[host.id] = length;

  const Timeline& timeline = simulation.timeline();
  while (state.world.event() < simulation.event() && simulation.replay(state)) {
    const OriginRecord& origin = timeline.origins[state.world.event()];
    const ArrowRecord* message =
        origin.kind == EventKind::delivery ? timeline.arrow(origin.message_id) : nullptr;
    if (message == nullptr || message->to > kMaxServers || message->from > kMaxServers) continue;
    LogIndex& lacked = missing[message->to];
    const LogIndex held = std::min(state.world.host(message->to)->facts.length, length);
    // Fetched segments enter the log only when the last one has come.
    const bool is_segment = message->family == MessageFamily::transfer && message->brief.count > 0;
    const LogIndex arrived = std::min<LogIndex>(
        lacked, is_segment ? message->brief.count : held - std::min(held, length - lacked));
    if (arrived == 0) continue;
    lacked -= arrived;
    transfer.entries[message->from] += arrived;
    transfer.duration_us = state.world.now_us() - request.time_us;
  }
  return transfer;
}

}  // namespace paxoscope
