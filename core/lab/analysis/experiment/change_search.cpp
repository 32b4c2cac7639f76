#include "analysis/experiment/change_search.h"

#include <algorithm>
#include <utility>

#include "base/sort_items.h"
#include "engine/run/experiment_script.h"

namespace paxoscope {
namespace {

using EditKind = ExperimentEdit::Kind;

bool is_same_kind_of_edit(const ExperimentEdit& one, const ExperimentEdit& other) {
  return one.kind == other.kind && (one.position == other.position || one.kind == EditKind::crash);
}

}  // namespace

ChangeSearch::ChangeSearch(const ScriptedExperiment& experiment, const StoryOutcome& question)
    : experiment_(experiment), questions_{question}, planned_(small_edits(experiment)) {
  // Each edit is played at least once, so a long run gets only some of them.
  constexpr uint64_t kMaxEvents = 5'000'000, kMinEdits = 20;
  const auto affordable = static_cast<size_t>(std::max(kMaxEvents / (experiment.last_event + 1), kMinEdits));
  is_partial_ = planned_.size() > affordable;
  if (is_partial_) planned_.resize(affordable);
  if (!planned_.empty()) {
    const PlacedAction& first = experiment.actions[planned_.front().position];
    first_event_ = first.after_event - first.pauses;
  }
  planned_.insert(planned_.begin(), ExperimentEdit());
}

bool ChangeSearch::advance(int64_t budget) {
  constexpr int64_t kTrialCost = 1000;
  while (is_running() && budget > 0) {
    if (!trial_) {
      begin_trial();
      budget -= kTrialCost;
      continue;
    }
    Trial& trial = *trial_;
    if (!trial.start->play_to(first_event_, budget)) break;
    if (!trial.playing) trial.playing.emplace(trial.start->future(trial.seed, questions_));
    if (trial.playing->finish(budget) && !count_run()) end_trial();
  }
  return is_running();
}

void ChangeSearch::begin_trial() {
  ExperimentEdit edit;
  if (narrowing_) {
    edit = narrowing_->second;
    edit.delay_us = (narrowing_->first + edit.delay_us) / 2 / kSmallestMoveUs * kSmallestMoveUs;
  } else {
    const auto is_pointless = [&](const ExperimentEdit& one) {
      return (one.kind > EditKind::leave_out && changes_by_chance()) ||
             std::any_of(changes_.begin(), changes_.end(),
                         [&](const FoundChange& found) { return is_same_kind_of_edit(found.edit, one); });
    };
    while (next_ < planned_.size() && is_pointless(planned_[next_])) ++next_;
    if (next_ == planned_.size()) return;
    edit = planned_[next_++];
  }
  Trial& trial = trial_.emplace(Trial{edit, experiment_.scenario});
  trial.script.steps = script_of(edited_actions(experiment_.actions, edit));
  trial.start.emplace(experiment_, trial.script);
}

uint32_t ChangeSearch::needed_changes() const {
  // If chance alone often gives the other answer, only an edit that always does so has caused it.
  if (changes_by_chance()) return changed_unedited_;
  return changed_unedited_ <= kChangeSeeds / 10 ? kChangeSeeds / 2 + 1 : kChangeSeeds;
}

uint32_t ChangeSearch::tolerated_changes() const {
  return changed_unedited_ + (changed_unedited_ == 0 ? 0 : kChangeSeeds / 5);
}

bool ChangeSearch::count_run() {
  Trial& trial = *trial_;
  const Outcomes outcomes = trial.playing->outcomes();
  const size_t failures = trial.playing->failed_actions();
  trial.playing.reset();
  const bool is_changed = affirms(outcomes, question()) != is_affirmed(question());
  if (trial.seed++ == 0) {
    if (trial.edit.kind == EditKind::none) own_failures_ = failures;
    trial.changes_own_run = is_changed;
    trial.failed_actions = failures - std::min(failures, own_failures_);
    // Without its proposal, nothing is decided, which is not worth saying.
    if (question().topic != StoryOutcome::Topic::safety && find_outcome(outcomes, question()) == nullptr)
      return false;
    return trial.edit.kind <= EditKind::leave_out || (is_changed && trial.failed_actions == 0);
  }
  trial.changed += is_changed ? 1 : 0;
  const uint32_t left = kChangeSeeds + 1 - trial.seed;
  if (left == 0 || trial.edit.kind == EditKind::none) return left > 0;
  return trial.changes_own_run ? trial.changed + left >= needed_changes()
                               : trial.changed <= tolerated_changes();
}

void ChangeSearch::end_trial() {
  const FoundChange found{trial_->edit, trial_->changed, trial_->failed_actions};
  const bool has_all_seeds = trial_->seed > kChangeSeeds, changes_own_run = trial_->changes_own_run;
  trial_.reset();
  const ExperimentEdit& edit = found.edit;
  if (edit.kind == EditKind::none) return void(changed_unedited_ = found.changed);
  ++tried_edits_;
  tried_kinds_ |= 1U << static_cast<uint32_t>(edit.kind);
  const bool holds = has_all_seeds && changes_own_run && found.changed >= needed_changes();
  if (holds) keep(found);
  // An action without which a lucky answer becomes certain has mattered.
  const bool is_as_often =
      found.changed <= tolerated_changes() && found.changed + kChangeSeeds / 4 >= changed_unedited_;
  if (has_all_seeds && !changes_own_run && is_as_often) needless_.push_back(edit.position);
  if (edit.kind != EditKind::earlier && edit.kind != EditKind::later) return;
  if (holds)
    narrowing_ = {narrowing_ ? narrowing_->first : edit.delay_us / 2 / kSmallestMoveUs * kSmallestMoveUs,
                  edit};
  else if (narrowing_)
    narrowing_->first = edit.delay_us;
  if (narrowing_ && narrowing_->second.delay_us - narrowing_->first < 2 * kSmallestMoveUs) narrowing_.reset();
  if (narrowing_) begin_trial();
}

void ChangeSearch::keep(const FoundChange& found) {
  std::erase_if(changes_, [&](const FoundChange& one) { return is_same_kind_of_edit(one.edit, found.edit); });
  changes_.push_back(found);
  const auto size_of = [&](const ExperimentEdit& edit) {
    constexpr int kRanks[] = {0, 3, 1, 1, 2, 2, 4}, kLongMove = 5;  // By kind.
    const bool is_long = edit.delay_us > experiment_.scenario.world.election_timeout_us;
    return std::pair(is_long ? kLongMove : kRanks[static_cast<size_t>(edit.kind)], edit.delay_us);
  };
  sort_items(changes_, [&](const FoundChange& one, const FoundChange& other) {
    return size_of(one.edit) < size_of(other.edit);
  });
}

uint32_t ChangeSearch::percent_done() const {
  return static_cast<uint32_t>(100 * (next_ - (trial_ ? 1 : 0)) / planned_.size());
}

}  // namespace paxoscope
