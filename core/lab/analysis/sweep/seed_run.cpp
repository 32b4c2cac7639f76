#include "analysis/sweep/seed_run.h"

#include <algorithm>
#include <utility>

#include "analysis/availability/run_ending.h"
#include "engine/run/place_text.h"
#include "engine/run/properties/scores.h"
#include "engine/run/simulation.h"

namespace paxoscope {

SeedRun::SeedRun(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed)
    : scenario_(scenario),
      state_(protocol, scenario, *disabled_rules(protocol.info(), scenario, {}), seed, Side::left, false),
      result_{.seed = seed} {
  for (size_t i = 0; i < scenario.steps.size(); ++i)
    if (scenario.steps[i].when.kind != ConditionKind::none || scenario.steps[i].after_events > 0)
      placed_steps_ = i + 1;
  play_initial_event(state_, scenario, nullptr);
}

bool SeedRun::advance(uint64_t max_events) {
  for (; !check_ && max_events > 0; --max_events) {
    if (play_next()) continue;
    measure();
    if (state_.checker.violated()) {
      result_.outcome = RunOutcome::unsafe;
      return false;
    }
    check_.emplace(state_.world, ProgressCheck::Goal::outcome);
  }
  if (!check_ || !check_->advance(max_events)) return true;
  const RunEnding ending = run_ending(*check_, state_.downtime, state_.world.now_us(), end_us());
  result_.outcome = ending.outcome;
  result_.downtime_us = ending.downtime_us;
  result_.is_inconclusive =
      check_->is_inconclusive() || (ending.outcome != check_->outcome() && check_->idle().has_reached_limit);
  return false;
}

bool SeedRun::play_next() {
  World& world = state_.world;
  if (state_.checker.violated() || world.event() >= kMaxRunEvents) return false;
  const TimeUs next_us = world.next_event_us(),
               due_us = state_.director.due_us(world.now_us(), state_.progress);
  if (state_.director.reached().size() < placed_steps_ || (due_us >= 0 && (next_us < 0 || due_us <= next_us)))
    return play_event(state_, scenario_, scenario_.duration_us, {}, [](RunRecorder&) { return false; })
        .has_value();
  if (next_us < 0 || next_us > scenario_.duration_us) return false;
  play_quickly();
  return true;
}

void SeedRun::play_quickly() {
  World& world = state_.world;
  world.step();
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

TimeUs SeedRun::end_us() const {
  return result_.truncated || state_.checker.violated() ? state_.world.now_us() : scenario_.duration_us;
}

void SeedRun::measure() {
  result_.truncated = state_.world.event() >= kMaxRunEvents || state_.world.history().full();
  result_.downtime_us = state_.downtime.downtime_us(end_us());
  result_.leader_changes = state_.progress.elected_leader_changes();
  result_.last_event = state_.world.event();
  const auto refuse = [&](const Action& action, const std::string& reason) {
    if (result_.refused_actions++ == 0)
      result_.first_refusal = failure_sentence(action, reason, scenario_.world.names);
  };
  for (const SkippedStepAction& one : state_.director.skipped())
    if (!one.reason.empty()) refuse(scenario_.steps[one.step].actions[one.action], one.reason);
  // A violation ends the run, and is its outcome whatever would have followed.
  for (size_t i = state_.director.reached().size(); i < scenario_.steps.size() && !state_.checker.violated();
       ++i)
    refuse(scenario_.steps[i].actions.front(), kUnreachedPlace);
  for (const World::Client& client : state_.world.clients()) {
    result_.requests += client.number;
    result_.completed_requests += client.completed;
  }
}

SeedResult play_seed(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed) {
  SeedRun run(protocol, scenario, seed);
  while (run.advance(UINT64_MAX)) continue;
  return run.result();
}

}  // namespace paxoscope
