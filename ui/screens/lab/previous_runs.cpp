#include "ui/screens/lab/previous_runs.h"

#include <utility>

#include "engine/run/experiment_script.h"

namespace paxoscope::ui {

void PreviousRuns::push(std::unique_ptr<Run> run, std::vector<JournalEntry> initial_actions) {
  if (entries_.size() == kMaxRuns) {
    // Trying one protocol after another must not push out the original, so the second oldest run goes.
    entries_[0].initial_actions = std::move(entries_[1].initial_actions);
    entries_.erase(entries_.begin() + 1);
  }
  entries_.push_back({std::move(run), std::move(initial_actions)});
}

std::unique_ptr<Run> PreviousRuns::pop() {
  std::unique_ptr<Run> run = std::move(entries_.back().run);
  entries_.pop_back();
  return run;
}

bool PreviousRuns::undo_restores(const Run& current) const {
  if (entries_.empty()) return false;
  // A branch can differ from the first one by its rules alone.
  return !current.can_undo() ||
         (current.branches().current() == 0 && current.journal() == entries_.back().initial_actions);
}

bool has_user_actions(const Run& run) {
  return !run.journal().empty() || run.branches().size() > 1 ||
         has_steps_by(run.scenario(), StepAuthor::user);
}

}  // namespace paxoscope::ui
