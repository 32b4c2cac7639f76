// The state of "Was it luck?" and "What would have changed it?" for one experiment.
#pragma once

#include <optional>

#include "analysis/experiment/change_search.h"
#include "analysis/experiment/odds.h"

namespace paxoscope::ui {

/// Returns how many futures a user who has seen `runs` can ask for next.
constexpr uint32_t more_futures(uint32_t runs) {
  constexpr uint32_t kMaxFutures = 1000;
  return 10 * runs < kMaxFutures ? 10 * runs : kMaxFutures;
}

class LuckTool {
 public:
  /// `experiment` is that of `story`, and must outlive the tool. It asks `wanted` if that is one of its
  /// outcomes.
  LuckTool(const ScriptedExperiment& experiment, const Story& story,
           const std::optional<StoryOutcome>& wanted);

  /// The functions below require that there is one.
  [[nodiscard]] const Outcomes& questions() const { return questions_; }
  [[nodiscard]] size_t question() const { return question_; }
  void ask(size_t question);

  /// Plays a slice of the futures, and then of the edits. Returns whether work is left.
  bool advance();
  /// Keeps what has been found so far.
  void stop();
  [[nodiscard]] bool is_running() const {
    return odds_->is_running() || (!is_stopped_ && (!search_ || search_->is_running()));
  }
  [[nodiscard]] bool is_stopped() const { return is_stopped_; }
  /// Goes on after stop(), or else plays more_futures().
  void resume();

  [[nodiscard]] const Odds& odds() const { return *odds_; }
  /// Returns null until the search has begun.
  [[nodiscard]] const ChangeSearch* search() const { return search_ ? &*search_ : nullptr; }
  /// Returns the step whose other future is offered: the one at `event` if it has one, or else the last that
  /// has.
  [[nodiscard]] std::optional<size_t> parting_step(uint64_t event) const;

 private:
  const ScriptedExperiment& experiment_;
  std::vector<OddsStep> steps_;
  Outcomes questions_;
  size_t question_ = 0;
  std::optional<Odds> odds_;
  std::optional<ChangeSearch> search_;
  uint32_t wanted_runs_ = 0;
  bool is_stopped_ = false;
};

}  // namespace paxoscope::ui
