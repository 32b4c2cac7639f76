#include "analysis/experiment/odds.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "analysis/story/step_text.h"
#include "engine/file/lesson_text.h"
#include "engine/run/experiment_script.h"
#include "world/initial_logs.h"

namespace paxoscope {

std::vector<OddsStep> odds_steps(const Story& story, const ScriptedExperiment& experiment) {
  constexpr size_t kMaxSteps = 40;
  const PlacedActions& actions = experiment.actions;
  const auto first = std::find_if(actions.begin(), actions.end(), std::mem_fn(&PlacedAction::is_listed));
  std::span<const StoryStep> told = story.steps();
  // The steps that set the stage are left out, unless chance picks the first leader there.
  const WorldConfig& world = experiment.scenario.world;
  const bool has_fixed_start = world.first_leader != 0 || has_initial_state(world);
  while (has_fixed_start && !actions.empty() && told.size() > 1 &&
         (first == actions.end() || told.front().event <= first->after_event))
    told = told.subspan(1);
  const size_t count = std::min(told.size(), kMaxSteps);
  std::vector<OddsStep> steps;
  steps.reserve(count);
  for (size_t i = 0; i < count; ++i) {
    const StoryStep& step = told[count == 1 ? 0 : i * (told.size() - 1) / (count - 1)];
    const bool is_rest = kind_of(step) == StepKind::rest;
    if (is_rest && !steps.empty() && steps.back().event >= step.event) break;
    steps.push_back({step.event, step_label(story, step)});
  }
  const Simulation& simulation = *story.run().simulation();
  if (!simulation.scenario().lesson) return steps;
  RunState state = simulation.state_at(0);
  Recorder nobody;
  for (OddsStep& step : steps) {
    while (state.world.event() < step.event && simulation.replay_onwards(state, nobody)) continue;
    step.pauses = state.director.moments();
  }
  return steps;
}

std::vector<OddsStep> narrated_odds_steps(const Simulation& simulation) {
  const std::vector<ScenarioStep>& script = simulation.scenario().steps;
  std::vector<OddsStep> steps;
  RunState state = simulation.state_at(0);
  size_t position = 0;
  do {
    for (; position < state.director.reached().size(); ++position)
      if (!script[position].title.empty())
        steps.push_back(
            {state.world.event(), without_marks(script[position].title), state.director.moments()});
  } while (position < script.size() && simulation.replay(state));
  return steps;
}

Odds::Odds(const ScriptedExperiment& experiment, std::vector<OddsStep> steps, Outcomes questions)
    : experiment_(experiment),
      steps_(std::move(steps)),
      questions_(std::move(questions)),
      counts_(steps_.size() * questions_.size()),
      counting_(counts_),
      own_run_(experiment, experiment.scenario) {
  constexpr uint64_t kMaxEvents = 20'000'000, kMinFutures = 10;
  PAXO_ASSERT(!steps_.empty() && !questions_.empty());
  uint64_t events = 1;
  for (const OddsStep& step : steps_)
    events += experiment.last_event - std::min(step.event, experiment.last_event);
  runs_ = static_cast<uint32_t>(std::clamp<uint64_t>(kMaxEvents / events / 10 * 10, kMinFutures, runs_));
  starts_.reserve(steps_.size());
}

bool Odds::advance(int64_t budget) {
  while (is_running()) {
    if (starts_.size() == step_) {
      if (!own_run_.play_to(steps_[step_].event - steps_[step_].pauses, budget)) break;
      starts_.push_back(own_run_);
    }
    if (!playing_) playing_.emplace(starts_[step_].future(finished_runs_ + 1, questions_));
    if (!playing_->finish(budget)) break;
    count_future();
    if (budget <= 0) break;
  }
  return is_running();
}

void Odds::count_future() {
  const Outcomes outcomes = playing_->outcomes();
  const bool is_incomplete = playing_->failed_actions() > starts_[step_].failed_actions();
  playing_.reset();
  for (size_t i = 0; i < questions_.size(); ++i) {
    StepOdds& count = counting_[i * steps_.size() + step_];
    const bool is_same = affirms(outcomes, questions_[i]) == is_affirmed(questions_[i]);
    ++count.runs;
    count.same += is_same ? 1 : 0;
    count.incomplete += is_incomplete ? 1 : 0;
    if (!is_same && count.other_seed == 0) count.other_seed = count.runs;
  }
  if (++step_ < steps_.size()) return;
  step_ = 0;
  ++finished_runs_;
  counts_ = counting_;
}

void Odds::set_runs(uint32_t runs) {
  PAXO_ASSERT(runs >= finished_runs_);
  runs_ = runs;
}

size_t Odds::settling_step(size_t question) const {
  const std::span<const StepOdds> all = counts(question);
  size_t step = all.size();
  while (step > 0 && all[step - 1].same == all[step - 1].runs) --step;
  return step;
}

Result<std::unique_ptr<Run>> Odds::beside_future(size_t step, uint32_t seed) const {
  PAXO_ASSERT(step < starts_.size());
  const World& parting = starts_[step].world();
  RunOptions options = experiment_.run_options();
  Scenario scenario = experiment_.scenario;
  scenario.duration_us = kMaxScenarioDurationUs;
  Simulation future(experiment_.protocol, scenario, options);
  const JournalEntry reseed{parting.event(), {.kind = ActionKind::reseed, .amount = seed}};
  future.switch_journal({reseed}, 0, 0);
  // Up to the step, both have the same places. After it, each side follows its own.
  PlacedActions both = experiment_.actions;
  const PlacedActions right = place_actions(future);
  const size_t shared = inserted_position(right, reseed);
  for (size_t i = shared; i < both.size(); ++i) both[i].step.side = Side::only_left;
  for (size_t i = shared; i < right.size(); ++i) both.emplace_back(right[i]).step.side = Side::only_right;
  scenario.duration_us =
      std::max(experiment_.scenario.duration_us, std::max(parting.now_us(), experiment_.min_end_us));
  scenario.right = RightSide{};
  options.right = RightSide{options.protocol, options.switches_off};
  return with_script(std::move(scenario), both).and_then([&](const Scenario& sided) {
    return Run::create(sided, options);
  });
}

}  // namespace paxoscope
