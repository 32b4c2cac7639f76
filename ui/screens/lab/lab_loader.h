// Decides which run the lab shows: it opens runs, and replaces them when the user changes their settings.
#pragma once

#include <memory>
#include <string>

#include "ui/screens/lab/lab_model.h"

namespace paxoscope::ui {

class LabLoader {
 public:
  LabLoader(LabModel& lab, AppScreen& screen) : lab_(lab), screen_(screen) {}

  // Each of these shows something else, from its current position. See LabRuns for what Undo can bring back.
  /// `keeps_previous` lets Undo return even to a run in which the user has not acted.
  void show(std::unique_ptr<Run> run, bool keeps_previous = false);
  /// Shows a run that may have no simulator. The controls that need one are then left out.
  void show_source(std::unique_ptr<RunSource> source);
  /// Shows a recording that grows. `trace` is what it has read so far.
  void show_live(std::unique_ptr<Recording> recording, std::string trace);
  void show_still(StillFrame still);
  /// Shows a run that continues a copy of the current one.
  void show_copy(std::unique_ptr<Run> run);
  /// Shows the run of an edited scenario file, with the same tool and selection, and says `notice`.
  void show_reloaded(std::unique_ptr<Run> run, const std::string& notice);
  /// Shows an edited version of the current run. `is_undoable` is false for the rest of one edit.
  void show_edited(std::unique_ptr<Run> run, bool is_undoable);
  /// Shows the current run under another title. Undo does not return to the old one.
  void show_renamed(std::unique_ptr<Run> run);
  /// Shows the run that LabRuns has, and resets everything that belongs to the previous one.
  void show_current() { start(lab_.runs.source()); }
  void borrow(BorrowedRun lesson);
  /// Must be called before the lender's run is destroyed.
  void end_borrowing(bool keep_actions);

  /// Requires a simulation, as the functions below do.
  void apply(const SimulationCommand& command);
  void demonstrate(size_t position);
  void compare_with(const RightSide& right, bool expects_clients = false);
  /// Doubles the simulation's duration. Returns false, after saying why, if that is not possible.
  bool extend_run();

 private:
  /// A tested run is set aside.
  void start(std::unique_ptr<RunSource> source);
  /// Like show_current(), but keeps the selected server and the watch.
  void restart_in_place();
  /// Replaces a lesson's run, which must stay as it is, by a copy. Returns false, after saying why, if that
  /// fails.
  bool own_run();
  void start_over(const RunOptions& options, bool replay);

  LabModel& lab_;
  AppScreen& screen_;
};

}  // namespace paxoscope::ui
