#include "analysis/sweep/seed_run.h"

#include <algorithm>
#include <utility>

#include "analysis/availability/run_ending.h"
#include "engine/run/properties/scores.h"
#include "engine/run/simulation.h"

namespace paxoscope {

SeedRun::SeedRun(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed)
    : scenario_(scenario),
      world_(protocol, scenario.world, *disabled_rules(protocol.info(), scenario, {}), seed),
      checker_(world_),
      result_{.seed = seed} {
  observe(false);
}

bool SeedRun::advance(uint64_t max_events) {
  for (; !check_ && max_events > 0; --max_events) {
    if (play_next()) continue;
    measure();
    if (checker_.violated()) {
      result_.outcome = RunOutcome::unsafe;
      return false;
    }
    check_.emplace(world_, ProgressCheck::Goal::outcome);
  }
  if (!check_ || !check_->advance(max_events)) return true;
  const RunEnding ending = run_ending(*check_, downtime_, world_.now_us(), end_us());
  result_.outcome = ending.outcome;
  result_.downtime_us = ending.downtime_us;
  result_.is_inconclusive =
      check_->is_inconclusive() || (ending.outcome != check_->outcome() && check_->idle().has_reached_limit);
  return false;
}

bool SeedRun::play_next() {
  if (checker_.violated() || world_.event() >= kMaxRunEvents) return false;
  const TimeUs next_us = world_.next_event_us();
  if (step_ < scenario_.steps.size()) {
    const ScenarioStep& step = scenario_.steps[step_];
    const TimeUs due_us = std::max(step.at_us, previous_step_us_ + std::max<TimeUs>(step.after_us, 0));
    if (next_us < 0 || due_us <= next_us) {
      world_.advance_to(due_us);
      perform_next_action();
      return true;
    }
  }
  if (next_us < 0 || next_us > scenario_.duration_us) return false;
  world_.step();
  observe(false);
  return true;
}

void SeedRun::perform_next_action() {
  const ScenarioStep& step = scenario_.steps[step_];
  PAXO_ASSERT(step.when.kind == ConditionKind::none && action_ < step.actions.size());
  if (const Action& action = step.actions[action_]; world_.perform(action, EventKind::script)) {
    if (is_disturbance(action)) progress_.disturb(world_.now_us());
    observe(true);
  } else {
    ++result_.refused_actions;
  }
  if (++action_ < step.actions.size()) return;
  action_ = 0;
  ++step_;
  previous_step_us_ = world_.now_us();
}

void SeedRun::observe(bool is_action) {
  checker_.after_event(world_);
  downtime_.observe(world_, is_action, progress_.is_disturbed());
  for (const World::Host& host : world_.hosts()) {
    if (host.id != world_.touched() && world_.event() != 0) continue;
    const Epoch leads = host.server ? host.facts.leads : Epoch{};
    if (std::exchange(leads_[host.id], leads) != leads && leads && !is_placeholder_leader(world_, host.id))
      progress_.leads(host.id, leads.number);
  }
}

TimeUs SeedRun::end_us() const {
  return result_.truncated || checker_.violated() ? world_.now_us() : scenario_.duration_us;
}

void SeedRun::measure() {
  result_.truncated = world_.event() >= kMaxRunEvents || world_.history().full();
  result_.downtime_us = downtime_.downtime_us(end_us());
  result_.leader_changes = progress_.elected_leader_changes();
  result_.last_event = world_.event();
  for (const World::Client& client : world_.clients()) {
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
