#include "engine/run/narration.h"

#include <algorithm>
#include <utility>

#include "engine/file/timeline_claim.h"
#include "engine/run/run.h"
#include "engine/run/verdicts.h"

namespace paxoscope {
namespace {

/// Returns the index of the first step with a title from `from` on. If there is none, it is past the end.
size_t next_narrated(const std::vector<ScenarioStep>& steps, size_t from) {
  while (from < steps.size() && steps[from].title.empty()) ++from;
  return from;
}

/// Returns the index in `steps` of narrated step `step`. If there is none, it is past the end.
size_t narrated_step_index(const std::vector<ScenarioStep>& steps, size_t step) {
  size_t index = next_narrated(steps, 0);
  for (size_t i = 0; i < step && index < steps.size(); ++i) index = next_narrated(steps, index + 1);
  return index;
}

/// Returns, for each answer of a narrated step, whether its condition holds where the question is judged.
std::vector<bool> answers_held(const Simulation& simulation, size_t step) {
  const std::vector<ScenarioStep>& steps = simulation.scenario().steps;
  const size_t asked = narrated_step_index(steps, step);
  const auto& reached = simulation.last_state().director.reached();
  if (asked >= reached.size() || steps[asked].question.words.empty()) return {};
  RunState trial = simulation.state_at(reached[asked]);
  size_t judged = asked;
  for (uint32_t i = 0; i < steps[asked].question.judged; ++i) judged = next_narrated(steps, judged + 1);
  if (steps[asked].question.judged == 0) judged = steps[asked].question.judged_here ? asked : steps.size();
  bool ended = false;
  while (!ended && trial.director.reached().size() <= judged) ended = !simulation.replay(trial);
  // The state at that point is judged as final, whatever follows it.
  RunFacts then = run_facts(trial, simulation.scenario(), true);
  if (!ended) then.now_us = trial.world.now_us();
  const std::vector<Answer>& answers = steps[asked].question.answers;
  const auto needs_timeline = [](const Answer& one) {
    return one.when && is_timeline_claim(one.when->state.kind);
  };
  // The trial may have run past the end of the timeline, which must not grow before the student has answered.
  std::optional<Simulation> ahead;
  then.timeline = &simulation.timeline();
  if (trial.world.event() > simulation.last_event() &&
      std::any_of(answers.begin(), answers.end(), needs_timeline)) {
    ahead.emplace(simulation.protocol(), simulation.scenario(), simulation.options());
    ahead->switch_journal(simulation.journal(), trial.world.event(), trial.world.event());
    then.timeline = &ahead->timeline();
  }
  std::vector<bool> held;
  held.reserve(answers.size());
  for (const Answer& answer : answers)
    held.push_back(answer.when && evaluate(*answer.when, simulation.scenario(), then).held);
  return held;
}

}  // namespace

std::vector<LessonStep> narrated_steps(const Run& run) {
  const Scenario& scenario = run.named_scenario();
  std::vector<LessonStep> lesson;
  const auto& reached = run.simulation().last_state().director.reached();
  LessonStep* current = nullptr;
  const ScenarioStep* source = nullptr;
  lesson.reserve(scenario.steps.size());
  for (size_t i = 0; i < scenario.steps.size(); ++i) {
    const ScenarioStep& step = scenario.steps[i];
    if (step.title.empty()) continue;
    LessonStep view;
    view.title = step.title;
    view.text = step.text;
    view.focus = step_focus(scenario.steps, i);
    if (!step.question.words.empty()) view.question = &step.question;
    view.reached = i < reached.size();
    if (view.reached) view.event = reached[i];
    const bool done = view.reached && view.event <= run.event();
    if (done) view.state = LessonState::done;
    lesson.push_back(std::move(view));
    if (done) current = &lesson.back(), source = &step;
  }
  if (current == nullptr) return lesson;
  current->state = LessonState::current;
  const bool acted = !run.journal().empty() && run.journal().front().after_event < run.event();
  const auto holds = [&](const Expectation& claim) { return claim_holds(run, claim); };
  if (acted && !std::all_of(source->shows.begin(), source->shows.end(), holds)) {
    current->text = "Your actions have changed the run, so the description of this step no longer applies.";
    current->question = nullptr;
  }
  return lesson;
}

std::vector<size_t> right_answers(const Run& run, size_t step) {
  const Run* const beside = run.beside();
  const std::vector<bool> left = answers_held(run.simulation(), step);
  const std::vector<bool> right = beside != nullptr ? answers_held(beside->simulation(), step) : left;
  if (left.empty() || right.empty()) return {};
  // The question comes from the scenario, because narrated_steps() hides one that no longer applies.
  const std::vector<ScenarioStep>& steps = run.scenario().steps;
  const std::vector<Answer>& answers = steps[narrated_step_index(steps, step)].question.answers;
  std::vector<size_t> held;
  std::vector<size_t> unconditional;
  for (size_t i = 0; i < answers.size(); ++i) {
    if (answers[i].right) return {i};
    if (!answers[i].when)
      unconditional.push_back(i);
    else if (beside != nullptr ? holds_on(answers[i].when->side, left[i], right[i]) : left[i])
      held.push_back(i);
  }
  return held.empty() ? unconditional : held;
}

std::optional<size_t> right_answer(const Run& run, size_t step) {
  const std::vector<size_t> right = right_answers(run, step);
  if (right.empty()) return std::nullopt;
  return right.front();
}

}  // namespace paxoscope
