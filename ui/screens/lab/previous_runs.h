// Runs that the lab has replaced, kept so that the user can return to them.
#pragma once

#include <memory>
#include <vector>

#include "engine/run/run.h"

namespace paxoscope::ui {

/// A bounded stack of replaced runs, each with its branches and its position in time.
class PreviousRuns {
 public:
  /// A run holds up to a few hundred checkpoints, so only the most recent ones are kept.
  static constexpr size_t kMaxRuns = 8;

  /// Keeps `run`. `initial_actions` is the journal that its successor starts with.
  void push(std::unique_ptr<Run> run, std::vector<JournalEntry> initial_actions);
  /// Removes and returns the most recently replaced run. The stack must not be empty.
  std::unique_ptr<Run> pop();
  /// Returns the most recently replaced run, or null if there is none.
  [[nodiscard]] const Run* top() const { return entries_.empty() ? nullptr : entries_.back().run.get(); }
  /// Returns whether the replacement is the last thing that happened to `current`, so that Undo should
  /// reverse it.
  [[nodiscard]] bool undo_restores(const Run& current) const;

 private:
  struct Entry {
    std::unique_ptr<Run> run;
    std::vector<JournalEntry> initial_actions;
  };
  std::vector<Entry> entries_;
};

/// Returns whether the user has acted in `run`, on any branch.
bool has_user_actions(const Run& run);

}  // namespace paxoscope::ui
