#include "analysis/facts/simulated_replay.h"

#include <algorithm>
#include <utility>

namespace paxoscope {

SimulatedReplay::SimulatedReplay(const Simulation& simulation)
    : SimulatedReplay(simulation, simulation.state_at(0), {}) {
  for (const World::Flight* flight : state_.world.flights()) sent(flight->info, flight->message);
}

SimulatedReplay::SimulatedReplay(const Simulation& simulation, RunState state, Memory memory)
    : simulation_(simulation), state_(std::move(state)), memory_(std::move(memory)) {}

std::unique_ptr<RunReplay> SimulatedReplay::copy() const {
  return std::unique_ptr<RunReplay>(new SimulatedReplay(simulation_, state_, memory_));
}

std::optional<FactsStep> SimulatedReplay::advance() {
  step_ = {};
  const History& history = state_.world.history();
  const uint64_t known = history.length(), timeouts = state_.world.client_timeouts();
  const std::optional<PlayedEvent> played = simulation_.replay_onwards(state_, *this);
  if (!played) return std::nullopt;
  const ServerId touched = state_.world.touched();
  step_.is_action = played->is_action && !played->is_pause;
  if (!step_.is_action) step_.action.reset();
  step_.has_remark = (played->flags & kFlagNarration) != 0;
  step_.is_violation = has_new_violation();
  step_.touched = played->is_action ? facts_.servers() : touched <= kMaxServerId ? server_bit(touched) : 0;
  for (const World::Host& host : state_.world.hosts())
    if (is_twin(host.id) && (played->is_action || host.id == touched))
      step_.touched_twins |= server_bit(host.id);
  step_.chosen = newly_chosen();
  add_proposal();
  // Looking through all futures is slow, and only a message or an action overwrites an entry.
  if (step_.is_action || (step_.delivered && !step_.delivered->type.empty())) add_overwritten_futures();
  add_outcomes();
  note_delayed_message();
  for (uint64_t position = known + 1; position <= history.length(); ++position)
    step_.requests.push_back(history.at(position));
  step_.is_client_timeout = state_.world.client_timeouts() != timeouts;
  return std::move(step_);
}

std::optional<ChosenEntry> SimulatedReplay::chosen_at(LogIndex index) const {
  if (index > state_.chosen.length()) return std::nullopt;
  return ChosenEntry{index, state_.chosen.at(index).identity, state_.chosen.at(index).by};
}

bool SimulatedReplay::awaits_input() const {
  const World& world = state_.world;
  const Scenario& scenario = simulation_.scenario();
  if (!simulation_.journal().empty() && simulation_.journal().back().after_event >= world.event())
    return true;
  if (world.now_us() > scenario.duration_us) return false;
  return state_.director.reached().size() < scenario.steps.size() ||
         std::any_of(world.clients().begin(), world.clients().end(), [&](const World::Client& client) {
           return !client.gone && client.config.start_us >= world.now_us();
         });
}

// --- Messages

void SimulatedReplay::event_begins(const EventInfo& info) {
  if (info.kind != EventKind::action && info.kind != EventKind::script) return;
  step_.action = info.action;
  step_.is_scripted =
      info.kind == EventKind::script &&
      simulation_.scenario().steps[state_.director.reached().size()].author != StepAuthor::user;
  if (info.action.kind != ActionKind::delay) return;
  for (const World::Flight* flight : state_.world.flights()) due_us_[flight->info.id] = flight->info.due_us();
}

void SimulatedReplay::note_delayed_message() {
  for (const auto& [id, due_us] : std::exchange(due_us_, {}))
    if (const World::Flight* flight = state_.world.flight(id);
        flight != nullptr && flight->info.due_us() != due_us)
      memory_.late.push_back(id);
}

void SimulatedReplay::sent(const FlightInfo& flight, const Envelope& message) {
  const MessageLabel label = state_.world.protocol().label(message);
  if (step_.action && step_.action->kind == ActionKind::duplicate) memory_.late.push_back(flight.id);
  if (label.family == MessageFamily::heartbeat) return;
  step_.sent.push_back(memory_.in_flight.emplace_back(MessageFacts{
      flight.id, flight.from, flight.to, flight.sent_us, type_of(label), label.traits.reply, label.epoch,
      state_.world.protocol().state_in(message) != nullptr, label.family == MessageFamily::transfer}));
}

void SimulatedReplay::released(const FlightInfo& flight, const Envelope& message) {
  land(flight);  // It may have been altered on its way.
  sent(flight, message);
}

MessageFacts SimulatedReplay::land(const FlightInfo& flight) {
  std::vector<MessageFacts>& all = memory_.in_flight;
  const auto is_it = [&](const MessageFacts& one) { return one.id == flight.id; };
  // A message that is lost at once is the last, and one that arrives is among the first.
  const auto found =
      !all.empty() && is_it(all.back()) ? all.end() - 1 : std::find_if(all.begin(), all.end(), is_it);
  MessageFacts message{flight.id, flight.from, flight.to, flight.sent_us};
  if (found != all.end()) {
    message = *found;
    all.erase(found);
  }
  message.is_late = std::erase(memory_.late, flight.id) != 0;
  return message;
}

// --- What only an outside observer knows

std::optional<ChosenEntry> SimulatedReplay::newly_chosen() {
  const ChosenLog& chosen = state_.chosen;
  LogIndex newest = 0;
  for (LogIndex index = memory_.chosen + 1; index <= chosen.length(); ++index) {
    if (chosen.at(index).by == 0) continue;  // A gap, which a later event may fill.
    if (chosen.at(index).event == state_.world.event()) newest = index;
    if (index == memory_.chosen + 1) memory_.chosen = index;
  }
  return newest != 0 ? chosen_at(newest) : std::nullopt;
}

bool SimulatedReplay::has_new_violation() {
  // The checker reports a lasting violation again at later events.
  const std::vector<Violation>& all = state_.checker.violations();
  const auto first_new =
      all.begin() + static_cast<std::ptrdiff_t>(std::exchange(memory_.violations, all.size()));
  return std::any_of(first_new, all.end(), [&](const Violation& violation) {
    return std::none_of(all.begin(), first_new,
                        [&](const Violation& earlier) { return earlier.check == violation.check; });
  });
}

// --- Futures

void SimulatedReplay::add_proposal() {
  const World& world = state_.world;
  const FutureTable& futures = world.futures();
  if (futures.made() == 0 || futures.at(futures.made()).made_event != world.event()) return;
  const FutureRecord& future = futures.at(futures.made());
  const std::vector<OpenFuture>& open = world.host(future.server)->futures;
  OpenRequest request{future.server,
                      !open.empty() && open.back().record == futures.made() ? open.back().number : 0,
                      name_of_command(future.command)};
  if (step_.action && step_.action->kind == ActionKind::reconfigure)
    request.name.kind = EntryName::Kind::change;
  step_.futures.push_back({FutureChange::Kind::proposed, future.server, 0, request.name});
  memory_.requests.push_back(std::move(request));
}

void SimulatedReplay::add_outcomes() {
  using Kind = FutureChange::Kind;
  std::vector<OpenRequest>& requests = memory_.requests;
  for (const World::Told& told : state_.world.told()) {
    const auto request = std::find_if(requests.begin(), requests.end(), [&](const OpenRequest& one) {
      return one.server == told.server && (one.number == told.news.number || one.number == 0);
    });
    if (request == requests.end()) continue;
    const Fate fate = told.news.fate;
    const Kind kind = told.news.again         ? Kind::retried
                      : fate == Fate::never   ? Kind::cancelled
                      : fate == Fate::unknown ? Kind::lost
                      : fate == Fate::decided ? Kind::resolved
                                              : Kind::read;
    const std::span<const SwitchInfo> switches = state_.world.protocol().info().switches;
    const bool is_premature = std::any_of(switches.begin(), switches.end(), [&](const SwitchInfo& one) {
      return std::string_view(one.id) == told.news.rule;
    });
    step_.futures.push_back({kind, told.server, told.news.index, request->name, told.news.reason,
                             told.news.ended_by, is_premature});
    if (kind != Kind::retried) requests.erase(request);
  }
  if (!step_.is_action) return;
  std::erase_if(requests, [&](const OpenRequest& request) {
    if (state_.world.host(request.server)->server) return false;
    step_.futures.push_back({Kind::lost, request.server, 0, request.name});
    return true;
  });
}

void SimulatedReplay::add_overwritten_futures() {
  const World& world = state_.world;
  for (const OpenRequest& request : memory_.requests) {
    if (request.server != world.touched() || request.name.kind == EntryName::Kind::client_command) continue;
    for (const LifeRecord* life : world.lives().all()) {
      if (life->server != request.server || life->command.identity() != request.name.identity) continue;
      // The stage is followed by `pending` if the future stays open.
      const std::vector<StageRecord>& stages = life->attempts.back().stages;
      if (stages.size() < 2 || stages.back().kind != LifeStageKind::pending) continue;
      if (const StageRecord& stage = stages[stages.size() - 2];
          stage.kind == LifeStageKind::overwritten && stage.event == world.event())
        step_.futures.push_back({FutureChange::Kind::overwritten, request.server, stage.index, request.name});
    }
  }
}

}  // namespace paxoscope
