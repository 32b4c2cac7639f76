#include "analysis/sweep/seed_run.h"

#include <map>
#include <utility>
#include <vector>

#include "analysis/availability/run_ending.h"
#include "analysis/metrics/metrics.h"
#include "engine/run/place_text.h"
#include "engine/run/simulation.h"

namespace paxoscope {
namespace {

TimeUs median_latency_us(const History& history) {
  std::map<uint64_t, TimeUs> invoked_us;
  std::vector<int64_t> latencies_us;
  for (uint64_t position = 1; position <= history.length(); ++position) {
    const HistoryEvent& event = history.at(position);
    const uint64_t operation = uint64_t{event.command.client} << 32U | event.command.number;
    if (event.kind == HistoryEventKind::invoked) invoked_us[operation] = event.time_us;
    if (event.kind == HistoryEventKind::ok) latencies_us.push_back(event.time_us - invoked_us[operation]);
    if (event.ends()) invoked_us.erase(operation);
  }
  return spread_of(std::move(latencies_us)).median;
}

}  // namespace

SeedRun::SeedRun(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed,
                 bool finds_outcomes)
    : scenario_(scenario),
      run_(protocol, scenario, *disabled_rules(protocol.info(), scenario, {}), seed),
      result_{.seed = seed} {
  if (finds_outcomes) watch_.emplace(state_, scenario);
}

bool SeedRun::advance(uint64_t max_events) {
  if (recovered_us_) return follow_recovery(max_events);
  for (; !check_ && max_events > 0; --max_events) {
    if (play_next(scenario_.duration_us)) continue;
    measure();
    if (state_.checker.violated()) {
      result_.outcome = RunOutcome::unsafe;
      return false;
    }
    check_.emplace(state_.world, ProgressCheck::Goal::outcome);
  }
  if (!check_ || !check_->advance(max_events)) return true;
  judge();
  return recovered_us_.has_value();
}

void SeedRun::judge() {
  const RunEnding ending = run_ending(*check_, state_.downtime, state_.world.now_us(), end_us());
  result_.outcome = ending.outcome;
  result_.downtime_us = ending.downtime_us;
  result_.is_inconclusive =
      check_->is_inconclusive() || (ending.outcome != check_->outcome() && check_->idle().has_reached_limit);
  const StoryOutcome* outage = find_outcome(result_.outcomes, {.topic = StoryOutcome::Topic::outage});
  if (result_.outcome == RunOutcome::recovers && outage != nullptr &&
      outage->answer == StoryOutcome::Answer::open)
    recovered_us_ = state_.world.now_us() + check_->idle().first_completion_us;
}

bool SeedRun::follow_recovery(uint64_t max_events) {
  constexpr uint64_t kMaxLateEvents = 60'000;
  const World& world = state_.world;
  for (; max_events > 0; --max_events) {
    const bool is_over = world.now_us() >= recovered_us_ && watch_->is_calm(world);
    if (!is_over && world.event() < result_.last_event + kMaxLateEvents && play_next(INT64_MAX)) continue;
    // The run that the user can open ends before a violation here, so the result must not name one.
    if (!state_.checker.violated()) result_.outcomes = watch_->outcomes(state_);
    return false;
  }
  return true;
}

bool SeedRun::play_next(TimeUs until_us) {
  if (state_.checker.violated() || !run_.play_next(until_us, watch_ ? &*watch_ : nullptr)) return false;
  if (watch_) watch_->observe(state_);
  return true;
}

TimeUs SeedRun::end_us() const {
  return result_.truncated || state_.checker.violated() ? state_.world.now_us() : scenario_.duration_us;
}

void SeedRun::measure() {
  result_.truncated = state_.world.event() >= kMaxRunEvents || state_.world.history().full();
  result_.downtime_us = state_.downtime.downtime_us(end_us());
  result_.leader_changes = state_.progress.elected_leader_changes();
  result_.last_event = state_.world.event();
  if (watch_) {
    result_.latency_us = median_latency_us(state_.world.history());
    result_.outcomes = watch_->outcomes(state_);
  }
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

SeedResult play_seed(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed,
                     bool finds_outcomes) {
  SeedRun run(protocol, scenario, seed, finds_outcomes);
  while (run.advance(UINT64_MAX)) continue;
  return run.result();
}

}  // namespace paxoscope
