#include "engine/run/quick_run.h"

#include <algorithm>
#include <utility>

#include "engine/run/event_loop.h"
#include "engine/run/properties/scores.h"

namespace paxoscope {
namespace {

/// Returns whether the step's condition may be about something that servers only say if they explain.
bool needs_explanations(const ScenarioStep& step) {
  const ConditionKind kind = step.when.kind;
  return kind != ConditionKind::none && kind != ConditionKind::rest && kind != ConditionKind::campaign &&
         kind != ConditionKind::new_leader && kind != ConditionKind::configuration &&
         kind != ConditionKind::state;
}

}  // namespace

QuickRun::QuickRun(const Protocol<Command>& protocol, const Scenario& scenario, const SwitchSet& switches,
                   uint64_t seed)
    : scenario_(&scenario),
      state_(protocol, scenario, switches, seed, Side::left,
             std::any_of(scenario.steps.begin(), scenario.steps.end(), needs_explanations)) {
  for (size_t i = 0; i < scenario.steps.size(); ++i)
    if (const ScenarioStep& step = scenario.steps[i];
        step.when.kind != ConditionKind::none || step.after_events > 0)
      placed_steps_ = i + 1;
  play_initial_event(state_, scenario, nullptr);
}

bool QuickRun::play_next(TimeUs end_us, Recorder* listener) {
  World& world = state_.world;
  if (world.event() >= kMaxRunEvents) return false;
  const TimeUs next_us = world.next_event_us(),
               due_us = state_.director.due_us(world.now_us(), state_.progress);
  if (state_.director.reached().size() < placed_steps_ || (due_us >= 0 && (next_us < 0 || due_us <= next_us)))
    return play_event(state_, *scenario_, end_us, {.listener = listener}, [](RunRecorder&) { return false; })
        .has_value();
  if (next_us < 0 || next_us > end_us) return false;
  world.step();
  if (!skips_final_checks_ || !has_finished_script()) follow_event();
  return true;
}

void QuickRun::perform(const Action& action, Recorder* listener) {
  PAXO_ASSERT(!skips_final_checks_);
  play_event(state_, *scenario_, INT64_MAX, {.listener = listener}, [&](RunRecorder& recorder) {
    const Result<void> done = act_on_world(state_, action, recorder, EventKind::action);
    PAXO_ASSERT(done.has_value());
    return true;
  });
}

void QuickRun::follow_event() {
  const World& world = state_.world;
  state_.chosen.look(world);
  state_.checker.after_event(world, state_.chosen);
  state_.downtime.observe(world, false, state_.progress.is_disturbed());
  for (size_t i = 0; i < state_.known.size(); ++i) {
    const World::Host& host = world.hosts()[i];
    if (host.id != world.touched()) continue;
    const Epoch leads = host.server ? host.facts.leads : Epoch{};
    if (std::exchange(state_.known[i].leads, leads) != leads && leads &&
        !is_placeholder_leader(world, host.id))
      state_.progress.leads(host.id, leads.number);
  }
}

}  // namespace paxoscope
