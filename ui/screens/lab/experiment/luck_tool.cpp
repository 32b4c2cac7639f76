#include "ui/screens/lab/experiment/luck_tool.h"

#include <utility>

#include "ui/kit/frame_work.h"

namespace paxoscope::ui {

LuckTool::LuckTool(const ScriptedExperiment& experiment, const Story& story,
                   const std::optional<StoryOutcome>& wanted)
    : experiment_(experiment),
      steps_(odds_steps(story, experiment)),
      questions_(questions_among(experiment.outcomes)) {
  if (questions_.empty()) return;
  const StoryOutcome* same = wanted ? find_outcome(questions_, *wanted) : nullptr;
  ask(same != nullptr ? static_cast<size_t>(same - questions_.data()) : first_question(questions_));
}

void LuckTool::ask(size_t question) {
  question_ = question;
  wanted_runs_ = odds_.emplace(experiment_, steps_, Outcomes{questions_[question]}).runs();
  search_.reset();
  is_stopped_ = false;
}

bool LuckTool::advance() {
  if (odds_->is_running())
    odds_->advance(kEventsPerSlice);
  else if (is_running() && !search_)
    search_.emplace(experiment_, questions_[question_]);
  else if (is_running())
    search_->advance(kEventsPerSlice);
  return is_running();
}

void LuckTool::stop() {
  odds_->set_runs(odds_->finished_runs());
  is_stopped_ = true;
}

void LuckTool::resume() {
  if (!std::exchange(is_stopped_, false)) wanted_runs_ = more_futures(wanted_runs_);
  odds_->set_runs(wanted_runs_);
}

std::optional<size_t> LuckTool::parting_step(uint64_t event) const {
  std::optional<size_t> found;
  for (size_t step = 0; step < steps_.size(); ++step) {
    if (odds_->counts(0)[step].other_seed == 0) continue;
    found = step;
    if (steps_[step].event == event) break;
  }
  return found;
}

}  // namespace paxoscope::ui
