// The simulations that the lab owns or borrows, and their replacement without losing the user's actions.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/run/run_source.h"
#include "ui/screens/lab/previous_runs.h"

namespace paxoscope::ui {

/// A run that another screen owns: a lesson's.
struct BorrowedRun {
  std::function<Run&()> run;
  std::function<const Scenario&()> scenario;  ///< The whole lesson, of which the run may be one scene.
  std::function<bool()> hides_future;         ///< A question is open, which later steps would give away.
};

/// After any call that changes the current run, the caller must show source() again.
class LabRuns {
 public:
  /// Returns null if there is no simulation.
  [[nodiscard]] Run* current() const { return own_ ? own_.get() : borrowed_ ? &borrowed_->run() : nullptr; }
  [[nodiscard]] const BorrowedRun* borrowed() const { return borrowed_ ? &*borrowed_ : nullptr; }
  [[nodiscard]] std::unique_ptr<RunSource> source() const;
  [[nodiscard]] const PreviousRuns& previous() const { return previous_; }
  /// Returns a number that changes when something else is opened, but not when the user edits the run.
  [[nodiscard]] uint32_t openings() const { return openings_; }

  /// Makes `run`, which may be null, the current run. The old one is kept for Undo if the user has acted in
  /// it.
  void replace(std::unique_ptr<Run> run);
  /// Makes `run`, which continues a copy of the current run, the current one. The old one is kept only if it
  /// has more than the copy had: other branches or a second side.
  void replace_with_copy(std::unique_ptr<Run> run);
  /// Makes `run` the current run, and keeps the old one for Undo even if the user has not acted in it.
  void replace_undoably(std::unique_ptr<Run> run);
  /// Does the same for an edited version of the current run, which counts as no other opening.
  void replace_with_edited(std::unique_ptr<Run> run);
  /// Makes `run` the current run, and drops the old one.
  void set(std::unique_ptr<Run> run);
  void borrow(BorrowedRun lesson);
  /// Gives a borrowed run back. If the user has acted in it and `keep_actions` is set, a copy becomes the
  /// current run.
  void end_borrowing(bool keep_actions);

  /// Returns a copy of the current branch at the current event, with other `options`.
  [[nodiscard]] Result<std::unique_ptr<Run>> copy(const RunOptions& options) const;
  /// Restarts the scenario with `options`. With `replay`, the user's actions keep their places in the new
  /// run. Returns what the user should be told, which may be empty.
  Result<std::string> start_over(RunOptions options, bool replay);
  /// Runs the scenario in `source`, which rewrite_setup() has made, from its start and with the user's
  /// actions, unless it has new initial logs. Undo returns to the current run. Returns what the user should
  /// be told. A source from renamed_source() only renames the servers of the current run, and
  /// kTwoProposersLab starts without the user's actions.
  Result<std::string> apply_setup(const std::string& source);
  /// Puts `right` beside the current run, which must be the lab's own. If the scenario has to change so that
  /// both sides get the same faults and commands, that replaces the run, and Undo returns to it. Returns what
  /// the user should be told.
  Result<std::string> compare_with(const RightSide& right, bool expects_clients);
  /// Returns to the most recently replaced run. Returns false if there is none.
  bool restore_previous();

 private:
  void keep_current(std::vector<JournalEntry> successor_actions);

  std::unique_ptr<Run> own_;
  std::optional<BorrowedRun> borrowed_;
  PreviousRuns previous_;
  uint32_t openings_ = 0;
};

/// Returns the options that recreate `run` with whatever it is being compared with now.
RunOptions current_options(const Run& run);

/// Returns a notice about the scenario keys and actions that the run's protocols ignore; empty if there are
/// none.
std::string run_warnings(const Run& run);

}  // namespace paxoscope::ui
