// The ways into and out of the lesson editor.
#pragma once

#include <memory>
#include <optional>

#include "base/result.h"
#include "lesson/draft.h"
#include "ui/kit/command.h"

namespace paxoscope::ui {

class Navigator;
class RunOwner;
class WorkKeeper;
struct Shell;

class Authoring {
 public:
  Authoring(Shell& shell, RunOwner& runs, Navigator& navigator, WorkKeeper& keeper)
      : shell_(shell), runs_(runs), navigator_(navigator), keeper_(keeper) {}

  /// Opens the editor on `run`, with a saved draft or else with the run's own steps.
  void edit(std::unique_ptr<Run> run, std::optional<Draft> draft = {});
  /// Opens the editor on a copy of the lab's run.
  Result<void> edit_lab_run();
  /// Opens the editor on a new scenario, and saves the lesson in My work at once.
  Result<void> edit_new_lesson(const cmd::StartLesson& command);
  /// Opens the editor on the lesson that is being shown. If My work has its draft, that draft is continued.
  Result<void> edit_shown_lesson();

  /// Plays the draft as a student would see it.
  Result<void> start_preview();
  /// Returns from the preview to the editor.
  void end_preview();

  /// Closes the editor, if it is open, and shows its run in the lab.
  void finish();
  /// Like finish(), and tells the user where the lesson is saved.
  void finish_with_notice();

 private:
  Result<void> edit_scenario(const Scenario& scenario, const RunOptions& options);

  Shell& shell_;
  RunOwner& runs_;
  Navigator& navigator_;
  WorkKeeper& keeper_;
};

}  // namespace paxoscope::ui
