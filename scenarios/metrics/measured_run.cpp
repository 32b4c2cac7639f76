#include "scenarios/metrics/measured_run.h"

#include <algorithm>
#include <utility>

#include "scenarios/run/script_action.h"

namespace paxoscope {
namespace {

/// Message ids depend on the seed, so this refers to the newest message of the same type on the same link.
Action with_message_named(const World& world, Action action) {
  if (action.message_id == 0) return action;
  for (const World::Flight* flight : world.flights()) {
    if (flight->info.id != action.message_id) continue;
    action.text = world.protocol().label(flight->message).name;
    action.a = flight->info.from;
    action.b = flight->info.to;
    action.message_id = 0;
    break;
  }
  return action;
}

}  // namespace

MeasuredInputs::MeasuredInputs(const Run& run)
    : scenario(run.scenario()), options(run.options()), journal(run.journal()) {
  const Situation situation = run.situation();
  protocol = &situation.world.protocol();
  switches = situation.world.switches();
}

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
  RunRecorder recorder(*inputs.protocol, state_.director, nullptr, nullptr);
  recorder.event_begins(EventInfo{});
  for (const World::Flight* flight : state_.world.flights()) recorder.sent(flight->info, flight->message);
  after_event(state_, recorder);
  after_steps(state_, inputs.scenario, 0, nullptr);
}

bool MeasuredRun::advance(uint64_t max_events) {
  for (uint64_t i = 0; i < max_events; ++i)
    if (at_limit() || !play_event()) return false;
  return true;
}

bool MeasuredRun::at_limit() const {
  return state_.world.event() >= kMaxRunEvents || state_.world.history().full();
}

TimeUs MeasuredRun::next_event_us() {
  TimeUs soonest_us = INT64_MAX;
  for (const TimeUs time_us :
       {state_.world.next_event_us(), state_.director.due_us(now_us(), state_.progress)})
    if (time_us >= 0) soonest_us = std::min(soonest_us, time_us);
  return soonest_us;
}

bool MeasuredRun::play_user_action(RunRecorder& recorder) {
  World& world = state_.world;
  if (follows_journal_) {
    if (next_action_ == inputs_.journal.size() || inputs_.journal[next_action_].after_event != world.event())
      return false;
    const JournalEntry& entry = inputs_.journal[next_action_];
    const TimeUs time_us =
        std::max(now_us(), std::min({entry.at_us, inputs_.scenario.duration_us, next_event_us()}));
    if (time_us > end_us_) return false;
    ++next_action_;
    world.advance_to(time_us);
    actions_.push_back({time_us, with_message_named(world, entry.action)});
    return act_on_world(state_, entry.action, recorder, EventKind::action).has_value();
  }
  while (next_action_ < actions_.size() && actions_[next_action_].time_us < next_event_us()) {
    const ScheduledAction& due = actions_[next_action_++];
    world.advance_to(std::max(now_us(), due.time_us));
    if (act_on_world(state_, due.action, recorder, EventKind::action)) return true;
  }
  return false;
}

bool MeasuredRun::play_event() {
  RunRecorder recorder(*inputs_.protocol, state_.director, nullptr, nullptr);
  const size_t steps_reached = state_.director.reached().size();
  const bool acted = play_user_action(recorder) || play_script_action(state_, end_us_, recorder);
  if (!acted) {
    const TimeUs next_us = state_.world.next_event_us();
    if (next_us < 0 || next_us > end_us_ || !step_world(state_, recorder)) return false;
  }
  after_event(state_, recorder);
  after_steps(state_, inputs_.scenario, steps_reached, nullptr);
  if (acted) faults_.observe(state_.world);
  return true;
}

RunMetrics MeasuredRun::metrics(TimeUs window_us) const {
  const TimeUs end_us = at_limit() ? now_us() : end_us_;
  RunMetrics metrics = measure_history(state_.world.history(), end_us, window_us);
  metrics.seed = seed_;
  metrics.truncated = at_limit();
  metrics.faults = faults_.intervals(end_us);
  metrics.leader_changes = state_.progress.elected_leader_changes();
  return metrics;
}

}  // namespace paxoscope
