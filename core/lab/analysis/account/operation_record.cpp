#include "analysis/account/operation_record.h"

#include <algorithm>
#include <utility>

#include "world/world.h"

namespace paxoscope {
namespace {

/// Returns a number that is the same for all attempts of a request.
uint64_t request_of_attempt(uint64_t identity) {
  constexpr uint64_t kAttemptBits = uint64_t{UINT16_MAX} << 48U;
  return identity & ~kAttemptBits;
}

bool is_storing(const RoundView& round) {
  return round.phase == RoundPhase::store || round.phase == RoundPhase::write_back;
}

std::string register_key(const Command& command) {
  return std::string(parse_operation(command.label()).key);
}

}  // namespace

OperationRecord::Request* OperationRecord::find(uint64_t attempt_id) {
  for (Request& request : requests_)
    if (request.id == request_of_attempt(attempt_id)) return &request;
  return nullptr;
}

Milestone OperationRecord::milestone_of(Stage stage, const Request& request, const Round& round) {
  const RoundView& view = round.view;
  const bool stores = is_storing(view);
  return {stage,
          round.server,
          0,
          view.answered,
          stores ? view.stamp : Epoch{},
          OperationDetail{.command = request.command,
                          .value = ShortText(stores ? view.value : ""),
                          .is_phase_two = stores,
                          .is_write_back = view.phase == RoundPhase::write_back,
                          .needed = view.needed}};
}

void OperationRecord::observe(const RunReplay& replay, const FactsStep& step, Milestones& found) {
  if (step.action && step.action->kind != ActionKind::propose && step.action->kind != ActionKind::deliver) {
    next_client_ = std::max(next_client_, Telling::ending);
    awaits_stuck_ = awaits_stale_ = true;
  }
  for (const HistoryEvent& event : step.requests)
    if (event.kind == HistoryEventKind::invoked) note_invocation(event);
  for (const ServerId id : servers_in(step.touched)) note_rounds(replay.facts(), step, id, found);
  for (const HistoryEvent& event : step.requests)
    if (event.kind != HistoryEventKind::invoked) note_answer(*replay.facts().world(), step, event, found);
  for (Round& round : rounds_) note_progress(replay, round, found);
}

void OperationRecord::note_invocation(const HistoryEvent& event) {
  requests_.push_back(
      {.id = request_of_attempt(event.command.identity()),
       .command = event.command,
       .telling = event.command.client == 0 ? Telling::whole : std::exchange(next_client_, Telling::none),
       .completed = completed_[register_key(event.command)]});
}

void OperationRecord::note_rounds(const ClusterFacts& facts, const FactsStep& step, ServerId id,
                                  Milestones& found) {
  std::vector<Round> earlier;
  for (Round& round : std::exchange(rounds_, {}))
    (round.server == id ? earlier : rounds_).push_back(std::move(round));
  if (facts.server(id).facts.waiting == 0) return;
  const MessageFacts* reply = step.delivered && step.delivered->to == id ? &*step.delivered : nullptr;
  for (RoundView& view : facts.describe(id).rounds) {
    Round& round = rounds_.emplace_back(Round{id});
    for (const Round& known : earlier)
      if (known.view.attempt_id == view.attempt_id) round = known;
    const RoundView before = std::exchange(round.view, std::move(view));
    Request* request = find(round.view.attempt_id);
    if (request == nullptr) continue;
    request->replied = round.view.answered;
    if (before.phase == round.view.phase) continue;
    round.stuck_with.reset();
    const bool stores = is_storing(round.view);
    if (round.view.phase == RoundPhase::store) request->stamp = round.view.stamp;
    request->is_repeated |= round.view.phase == RoundPhase::write_back && !is_read(request->command);
    if (request->telling != Telling::whole || request->has_retried) continue;
    Milestone& milestone = found.emplace_back(
        milestone_of(stores ? Stage::store_started : Stage::query_started, *request, round));
    auto& detail = std::get<OperationDetail>(milestone.detail);
    // A phase that ends without a message ends with the coordinator's own reply.
    milestone.servers = before.phase != RoundPhase::query
                            ? 0
                            : before.answered | server_bit(reply != nullptr ? reply->from : id);
    if (milestone.servers != 0 && reply != nullptr)
      detail.highest = is_newer_stamp(reply->epoch, before.stamp) ? reply->epoch : before.stamp;
    // A write-back of what a quorum holds already changes nothing that is worth a step.
    round.is_stored =
        detail.is_write_back &&
        (!milestone.epoch || count_of(holders_of_round(*facts.world(), register_key(request->command),
                                                       round.view)) >= detail.needed);
  }
}

void OperationRecord::note_answer(const World& world, const FactsStep& step, const HistoryEvent& event,
                                  Milestones& found) {
  Request* request = find(event.command.identity());
  if (request == nullptr) return;
  const std::string key = register_key(event.command);
  const bool reads = is_read(event.command);
  StampedValue value{request->stamp,
                     reads ? event.text : ShortText(parse_operation(event.command.label()).value)};
  OperationDetail detail{.command = event.command, .is_write_back = request->is_repeated, .answer = event};
  ServerSet acknowledged = 0;
  for (const World::ReadAt& read : world.reads()) {
    if (event.kind != HistoryEventKind::ok || request_of_attempt(read.command.identity()) != request->id)
      continue;
    if (!request->is_repeated) value.stamp = stamp_epoch(read.stamp);
    // With a write quorum of one, phase 2 ends in the event that begins it.
    if (!reads && event.command.attempt == 0)
      acknowledged = !request->stamp ? server_bit(event.server)
                                     : request->replied |
                                           server_bit(step.delivered ? step.delivered->from : event.server);
    detail.is_local = reads && world.traits().reads_locally;
    if (reads && is_newer_stamp(request->completed.stamp, value.stamp)) detail.newer = request->completed;
    if (is_newer_stamp(value.stamp, completed_[key].stamp)) completed_[key] = value;
  }
  detail.value = value.value;
  const bool is_retry = event.kind == HistoryEventKind::asked;
  const bool is_stale = detail.newer.stamp && std::exchange(awaits_stale_, false);
  // The action's own step says that a server has refused a request.
  if (event.kind != HistoryEventKind::failed && (request->telling != Telling::none || is_stale) &&
      (!is_retry || (step.is_client_timeout && !std::exchange(request->has_retried, true))))
    found.push_back(
        {event.kind == HistoryEventKind::ok ? Stage::operation_ended : Stage::operation_unanswered,
         event.server, 0, acknowledged, value.stamp, detail});
  if (event.ends()) requests_.erase(requests_.begin() + (request - requests_.data()));
}

void OperationRecord::note_progress(const RunReplay& replay, Round& round, Milestones& found) {
  const World& world = *replay.facts().world();
  const RoundView& view = round.view;
  Request* request = find(view.attempt_id);
  if (request == nullptr || view.phase == RoundPhase::waiting) return;
  if (request->telling == Telling::whole && !request->has_retried && is_storing(view) && !round.is_stored) {
    const ServerSet holders = holders_of_round(world, register_key(request->command), view, true);
    round.is_stored = count_of(holders) >= view.needed;
    // After the first write, this moment is news only if a write-back brings it about.
    if (round.is_stored && (view.phase == RoundPhase::write_back || !std::exchange(has_told_quorum_, true))) {
      found.push_back(milestone_of(Stage::value_stored, *request, round));
      found.back().servers = holders;
    }
  }
  if (round.stuck_with == view.answered || request->has_retried ||
      (request->telling == Telling::none && !awaits_stuck_) ||
      world.host(round.server)->status != ServerStatus::up || !expects_no_reply(replay, round.server))
    return;
  round.stuck_with = view.answered;
  if (request->command.client != 0) awaits_stuck_ = false;
  request->telling = std::max(request->telling, Telling::ending);
  found.push_back(milestone_of(Stage::operation_stuck, *request, round));
}

}  // namespace paxoscope
