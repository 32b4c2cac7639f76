#include "analysis/metrics/measured_run.h"

#include <algorithm>
#include <utility>

#include "analysis/availability/run_ending.h"
#include "engine/run/event_loop.h"
#include "engine/run/portable_action.h"
#include "world/traitors.h"

namespace paxoscope {
namespace {

/// Message ids depend on the seed, so this names the message by its type and link.
Action with_message_named(const World& world, Action action) {
  if (action.message_id == 0) return action;
  const auto name = [&](const FlightInfo& info, const Envelope& message) {
    if (info.id == action.message_id)
      action = make_portable(action, type_of(world.protocol().label(message)), info.from, info.to);
  };
  for (const World::Flight* flight : world.flights()) name(flight->info, flight->message);
  if (const Traitors* traitors = world.traitors())
    for (const TrayMessage& held : traitors->tray()) name(held.info, held.message);
  return action;
}

}  // namespace

MeasuredInputs::MeasuredInputs(const Run& run)
    : scenario(run.scenario()),
      options(run.options()),
      protocol(&run.world().protocol()),
      switches(run.world().switches()),
      journal(run.journal()) {}

MeasuredRun::MeasuredRun(const MeasuredInputs& inputs, TimeUs end_us)
    : MeasuredRun(inputs, end_us, inputs.options.seed, {}) {
  follows_journal_ = true;
}

MeasuredRun::MeasuredRun(const MeasuredInputs& inputs, TimeUs end_us, uint64_t seed,
                         std::vector<ScheduledAction> actions)
    : inputs_(inputs),
      end_us_(end_us),
      seed_(seed),
      actions_(std::move(actions)),
      state_(*inputs.protocol, inputs.scenario, inputs.switches, seed, inputs.options.plays),
      faults_(state_.world) {
  play_initial_event(state_, inputs.scenario, nullptr);
}

bool MeasuredRun::advance(uint64_t max_events) {
  const auto play_user_action = [this](RunRecorder& recorder) {
    return follows_journal_ ? play_journal_action(recorder) : play_scheduled_action(recorder);
  };
  for (; !check_ && max_events > 0; --max_events) {
    const std::optional<PlayedEvent> played =
        at_limit() ? std::nullopt : play_event(state_, inputs_.scenario, end_us_, {}, play_user_action);
    if (!played) check_.emplace(state_.world, ProgressCheck::Goal::outcome);
    if (played && played->is_action) faults_.observe(state_.world);
  }
  return !check_ || !check_->advance(max_events);
}

bool MeasuredRun::at_limit() const {
  return state_.world.event() >= kMaxRunEvents || state_.world.history().full();
}

bool MeasuredRun::play_journal_action(RunRecorder& recorder) {
  World& world = state_.world;
  if (next_action_ == inputs_.journal.size() || inputs_.journal[next_action_].after_event != world.event())
    return false;
  const JournalEntry& entry = inputs_.journal[next_action_];
  const TimeUs time_us = journal_entry_us(state_, inputs_.scenario, entry);
  if (time_us > end_us_) return false;
  ++next_action_;
  world.advance_to(time_us);
  actions_.push_back({time_us, with_message_named(world, entry.action)});
  return act_on_world(state_, entry.action, recorder, EventKind::action).has_value();
}

bool MeasuredRun::play_scheduled_action(RunRecorder& recorder) {
  while (next_action_ < actions_.size() && actions_[next_action_].time_us < next_due_us(state_)) {
    const ScheduledAction& due = actions_[next_action_++];
    state_.world.advance_to(std::max(now_us(), due.time_us));
    if (act_on_world(state_, resolve_portable(state_.world, due.action), recorder, EventKind::action))
      return true;
  }
  return false;
}

RunMetrics MeasuredRun::metrics(TimeUs window_us) const {
  const TimeUs end_us = at_limit() ? now_us() : end_us_;
  RunMetrics metrics = measure_history(state_.world.history(), end_us, window_us);
  const RunEnding ending = run_ending(*check_, state_.downtime, now_us(), end_us);
  metrics.outcome = ending.outcome;
  metrics.downtime_us = ending.downtime_us;
  for (const World::Client& client : state_.world.clients()) metrics.has_clients |= !client.on_demand;
  metrics.timeouts = state_.world.client_timeouts();
  metrics.seed = seed_;
  metrics.truncated = at_limit();
  metrics.faults = faults_.intervals(end_us);
  metrics.leader_changes = state_.progress.elected_leader_changes();
  metrics.last_leader = state_.progress.leader();
  metrics.peer_messages = state_.peer_messages;
  return metrics;
}

}  // namespace paxoscope
