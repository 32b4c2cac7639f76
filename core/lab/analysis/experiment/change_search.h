// "What would have changed it?" It plays small edits of an experiment, and keeps those that change an answer.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "analysis/experiment/experiment_edit.h"
#include "analysis/experiment/scripted_experiment.h"

namespace paxoscope {

inline constexpr uint32_t kChangeSeeds = 20;

/// An edit that gives the other answer with the run's own seed, and with most others.
struct FoundChange {
  ExperimentEdit edit;
  uint32_t changed = 0;       ///< How many of the kChangeSeeds other seeds give the other answer.
  size_t failed_actions = 0;  ///< It leaves this many later actions impossible.
};

/// Another seed is a future from just before the first action.
class ChangeSearch {
 public:
  /// `experiment` must outlive this object.
  ChangeSearch(const ScriptedExperiment& experiment, const StoryOutcome& question);
  // The run in progress refers to the edited script.
  ChangeSearch(const ChangeSearch&) = delete;
  ChangeSearch& operator=(const ChangeSearch&) = delete;

  /// Plays about `budget` more events. Returns false when the search has finished.
  bool advance(int64_t budget);

  [[nodiscard]] const ScriptedExperiment& experiment() const { return experiment_; }
  [[nodiscard]] const StoryOutcome& question() const { return questions_.front(); }
  [[nodiscard]] bool is_running() const { return trial_ || next_ < planned_.size(); }
  [[nodiscard]] uint32_t percent_done() const;
  /// The smallest come first. There is at most one of each kind for an action.
  [[nodiscard]] const std::vector<FoundChange>& changes() const { return changes_; }
  /// Returns the positions of the actions without which the answer is the same, and about as often.
  [[nodiscard]] const std::vector<size_t>& needless_actions() const { return needless_; }
  [[nodiscard]] uint32_t tried_edits() const { return tried_edits_; }
  [[nodiscard]] bool has_tried(ExperimentEdit::Kind kind) const {
    return (tried_kinds_ >> static_cast<uint32_t>(kind) & 1U) != 0;
  }
  /// Returns whether the run is so long that only some of the small edits are played.
  [[nodiscard]] bool is_partial() const { return is_partial_; }
  /// Returns how many of the other seeds give the other answer without any edit.
  [[nodiscard]] uint32_t changed_unedited() const { return changed_unedited_; }
  /// Returns whether those are so many that almost any edit would.
  [[nodiscard]] bool changes_by_chance() const { return changed_unedited_ >= kChangeSeeds * 4 / 5; }

 private:
  /// One edit, played with the run's own seed and then with the others.
  struct Trial {
    ExperimentEdit edit;
    Scenario script;
    std::optional<OutcomeRun> start = {};
    std::optional<OutcomeRun> playing = {};
    uint32_t seed = 0;
    uint32_t changed = 0;
    bool changes_own_run = false;
    size_t failed_actions = 0;
  };

  /// Begins the next trial, if one is left.
  void begin_trial();
  /// Counts the run that has ended. Returns whether the trial needs another seed.
  bool count_run();
  void end_trial();
  void keep(const FoundChange& found);
  [[nodiscard]] uint32_t needed_changes() const;
  [[nodiscard]] uint32_t tolerated_changes() const;

  const ScriptedExperiment& experiment_;
  Outcomes questions_;        ///< It has only the one.
  uint64_t first_event_ = 0;  ///< The other seeds begin after this event.
  std::vector<ExperimentEdit> planned_;
  size_t next_ = 0;
  std::optional<Trial> trial_;
  /// While the smallest move is being narrowed down: one that changes nothing, and the best so far.
  std::optional<std::pair<TimeUs, ExperimentEdit>> narrowing_;
  size_t own_failures_ = 0;
  uint32_t changed_unedited_ = 0;
  uint32_t tried_edits_ = 0;
  uint32_t tried_kinds_ = 0;  ///< A bit for each kind.
  bool is_partial_ = false;
  std::vector<FoundChange> changes_;
  std::vector<size_t> needless_;
};

}  // namespace paxoscope
