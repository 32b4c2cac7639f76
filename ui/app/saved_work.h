// Brings the user's work back: from My work, from an exported file, or after a reload. WorkKeeper saves it.
#pragma once

#include <string_view>

#include "base/result.h"
#include "ui/kit/command.h"
#include "work/work_library.h"

namespace paxoscope::ui {

class Authoring;
class Lecturer;
class Navigator;
class RunOpener;
class RunOwner;
class Screens;
class WorkKeeper;
struct Shell;

class SavedWork {
 public:
  SavedWork(Shell& shell, Screens& screens, RunOwner& runs, Navigator& navigator, RunOpener& opener,
            Authoring& authoring, WorkKeeper& keeper, Lecturer& lecturer)
      : shell_(shell),
        screens_(screens),
        runs_(runs),
        navigator_(navigator),
        opener_(opener),
        authoring_(authoring),
        keeper_(keeper),
        lecturer_(lecturer) {}

  /// Opens an item of My work in the screen that suits its kind and the command's use.
  Result<void> open(const cmd::OpenWork& command);
  /// Saves the lab's run under `name`. The lab stays where it is.
  Result<void> name_experiment(const std::string& name);
  /// Imports a file that My work has exported, and shows the list. An error changes nothing.
  Result<void> import_file(std::string_view text);
  /// Restores RunOwner::memo() after the run's link has been opened again. A damaged memo changes nothing.
  void restore_memo(std::string_view text);

 private:
  Result<void> open_assignment(const WorkItem& item, WorkUse use);

  Shell& shell_;
  Screens& screens_;
  RunOwner& runs_;
  Navigator& navigator_;
  RunOpener& opener_;
  Authoring& authoring_;
  WorkKeeper& keeper_;
  Lecturer& lecturer_;
};

}  // namespace paxoscope::ui
