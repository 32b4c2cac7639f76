#include "analysis/account/request_detector.h"

#include <algorithm>
#include <utility>

#include "analysis/facts/simulated_facts.h"
#include "replica/key_value.h"

namespace paxoscope {

std::optional<Stage> RequestDetector::stage_of(const ClusterChange& change, const HistoryEvent& event,
                                               uint64_t request) {
  if (event.command.client == 0) {
    const bool has_answer = event.kind == HistoryEventKind::ok
                                ? has_result(parse_operation(event.command.label()).kind)
                                : event.ends() && refused(event.command, event.text);
    return has_answer ? std::optional(Stage::read_answered) : std::nullopt;
  }
  if (request == followed_ && event.ends()) {
    followed_ = 0;
    return Stage::client_answered;
  }
  const bool is_timeout = change.step.is_client_timeout &&
                          (event.kind == HistoryEventKind::asked || event.kind == HistoryEventKind::unknown);
  if (!is_timeout || followed_ != 0 || !std::exchange(awaits_timeout_, false)) return std::nullopt;
  if (!event.ends()) followed_ = request;
  return Stage::client_timed_out;
}

bool RequestDetector::conclude(const ClusterChange& change, Milestones& found) {
  const FactsStep& step = change.step;
  if (step.action && step.action->kind != ActionKind::propose) awaits_timeout_ = true;
  bool has_ended_wait = false, was_resent = false;
  for (const HistoryEvent& event : step.requests) {
    EntryName name = name_of_command(event.command);
    const uint64_t request = name.request;
    OpenOperation& open = open_.try_emplace(request, OpenOperation{event.server, decided_}).first->second;
    was_resent = was_resent || event.kind == HistoryEventKind::asked;
    if (const std::optional<Stage> stage = stage_of(change, event, request))
      found.push_back({.stage = *stage,
                       .server = event.server,
                       .other = open.server,
                       .detail = RequestDetail{{std::move(name)},
                                               event,
                                               open.decided,
                                               was_resent && event.kind == HistoryEventKind::ok &&
                                                   change.facts().world()->reads().empty()}});
    open.server = event.server;
    if (!event.ends()) continue;
    open_.erase(request);
    if (event.command.client != 0 && (event.command.attempt > 0 || step.is_client_timeout))
      has_ended_wait = has_ended_wait ||
                       change.facts().world()->clients()[event.command.client - 1].config.operations != 0;
  }
  for (const ServerFacts& server : change.servers) decided_ = std::max(decided_, server.facts.decided);
  return has_ended_wait;
}

}  // namespace paxoscope
