#include "analysis/experiment/scripted_experiment.h"

#include <algorithm>
#include <utility>

#include "analysis/story/step_text.h"
#include "engine/run/experiment_script.h"

namespace paxoscope {
namespace {

/// A story that repeats has no last change to wait for.
TimeUs last_change_us(const Story& story) {
  PAXO_ASSERT(story.is_complete());
  const auto last = std::find_if(story.steps().rbegin(), story.steps().rend(),
                                 [](const StoryStep& step) { return kind_of(step) != StepKind::rest; });
  return last != story.steps().rend() ? last->time_us : 0;
}

uint64_t hash_after(const ScriptedExperiment& experiment, const Scenario& script, uint64_t event) {
  OutcomeRun run(experiment, script);
  int64_t budget = INT64_MAX;
  run.play_to(event, budget);
  return run.world().state_hash();
}

/// Other futures give the messages other numbers.
void prefer_named_messages(ScriptedExperiment& experiment) {
  PlacedActions named = experiment.actions;
  uint64_t last_event = 0;
  for (PlacedAction& placed : named) {
    if (placed.portable.size() != 1) continue;
    placed.step.actions = placed.portable;
    last_event = placed.after_event + 1;
  }
  if (last_event == 0) return;
  Scenario script = experiment.scenario;
  script.steps = script_of(named);
  if (hash_after(experiment, script, last_event) != hash_after(experiment, experiment.scenario, last_event))
    return;
  experiment.actions = std::move(named);
  experiment.scenario = std::move(script);
}

}  // namespace

ScriptedExperiment::ScriptedExperiment(const Simulation& simulation, TimeUs min_end_us)
    : protocol(simulation.protocol()),
      seed(simulation.options().seed),
      switches_off(simulation.options().switches_off),
      switches(simulation.state().world.switches()),
      actions(place_actions(simulation)),
      scenario(simulation.scenario()),
      min_end_us(min_end_us),
      phrases(phrases_of(simulation)) {
  scenario.steps = script_of(actions);
  scenario.lesson.reset();
  scenario.right.reset();
  prefer_named_messages(*this);
  OutcomeRun run(*this, scenario);
  int64_t budget = INT64_MAX;
  run.finish(budget);
  outcomes = run.outcomes();
  last_event = run.world().event();
}

ScriptedExperiment::ScriptedExperiment(const Story& story)
    : ScriptedExperiment(*story.run().simulation(), last_change_us(story)) {}

ScriptedExperiment::~ScriptedExperiment() = default;

OutcomeRun::OutcomeRun(const ScriptedExperiment& experiment, const Scenario& script)
    : run_(experiment.protocol, script, experiment.switches, experiment.seed),
      watch_(run_.state(), script),
      min_end_us_(experiment.min_end_us) {}

bool OutcomeRun::play_next(int64_t& budget) {
  // The script's events are slower, and one that reaches a step also looks ahead for rest.
  constexpr int64_t kScriptedEventCost = 4, kStepCost = 1000;
  const size_t reached = run_.state().director.reached().size();
  budget -= run_.has_finished_script() ? 1 : kScriptedEventCost;
  if (!run_.play_next(kMaxScenarioDurationUs, &watch_)) return false;
  watch_.observe(run_.state());
  if (run_.state().director.reached().size() != reached && !run_.has_finished_script()) budget -= kStepCost;
  return true;
}

bool OutcomeRun::play_to(uint64_t event, int64_t& budget) {
  while (world().event() < event) {
    if (budget <= 0) return false;
    if (!play_next(budget)) break;
  }
  return true;
}

OutcomeRun OutcomeRun::future(uint32_t seed, const Outcomes& questions) const {
  OutcomeRun copy = *this;
  copy.questions_ = &questions;
  if (seed != 0) {
    copy.run_.perform({.kind = ActionKind::reseed, .amount = seed}, &copy.watch_);
    copy.watch_.observe(copy.run_.state());
  }
  const auto is_about_safety = [](const StoryOutcome& one) {
    return one.topic == StoryOutcome::Topic::safety;
  };
  if (!questions.empty() && std::none_of(questions.begin(), questions.end(), is_about_safety))
    copy.run_.skip_final_checks();
  return copy;
}

bool OutcomeRun::finish(int64_t& budget) {
  constexpr int64_t kRunCost = 50;  // For copying a state, and for reading its outcomes.
  const auto has_answer = [&](const StoryOutcome& one) { return watch_.has_answer(run_.state(), one); };
  do {
    if (questions_ != nullptr && !questions_->empty() &&
        std::exchange(asked_revision_, watch_.revision()) != watch_.revision() &&
        std::all_of(questions_->begin(), questions_->end(), has_answer))
      break;
    if (run_.has_finished_script() && world().now_us() >= min_end_us_ && watch_.has_ended(world())) break;
    if (budget <= 0) return false;
  } while (play_next(budget));
  budget -= kRunCost;
  return true;
}

size_t OutcomeRun::failed_actions() const {
  const std::vector<SkippedStepAction>& skipped = run_.state().director.skipped();
  return static_cast<size_t>(std::count_if(skipped.begin(), skipped.end(),
                                           [](const SkippedStepAction& one) { return !one.reason.empty(); }));
}

}  // namespace paxoscope
