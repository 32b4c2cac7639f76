// Opens scenarios, lessons, recordings, exams and assignments, each in the screen that suits it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "engine/run/run.h"
#include "engine/run/run_source.h"
#include "ui/kit/command.h"

namespace paxoscope {
class LessonPlay;
}

namespace paxoscope::ui {

class Authoring;
class Navigator;
class RunOwner;
class Screens;
struct Shell;
struct StillFrame;
enum class AssignmentMode : uint8_t;

class RunOpener {
 public:
  RunOpener(Shell& shell, Screens& screens, RunOwner& runs, Navigator& navigator, Authoring& authoring)
      : shell_(shell), screens_(screens), runs_(runs), navigator_(navigator), authoring_(authoring) {}

  /// Opens the scenario, link or exam that the user chose. The platform may fetch it and call open() later.
  Result<void> choose(const cmd::LoadScenario& command);
  /// Teaches a lesson that has not begun, and shows any other run in the lab.
  void open(std::unique_ptr<Run> run);
  /// Shows a lesson at the step at which `play` stands.
  void teach(std::unique_ptr<LessonPlay> play);
  /// Like open(), for a lesson's scenario file, through the platform if that wants to link to the text.
  Result<void> open_lesson_text(const std::string& toml, bool presents);
  /// Opens the exam or practice that `id` names, such as "exam-1.9-7-10". An error changes nothing.
  Result<void> open_exam(std::string_view id);
  /// Opens an assignment from its text form, at the attempt in `code` unless that is empty. An error changes
  /// nothing.
  Result<void> open_assignment(std::string_view text, std::string_view code, AssignmentMode mode);
  /// Sets whether the next scenario that is opened fills the display.
  void set_presents_next(bool presents) { next_.presents = presents; }

  /// Shows `run` in the lab. Null empties the lab and shows the home screen. See LabLoader::show().
  void load(std::unique_ptr<Run> run, bool keeps_previous = false);
  Result<void> load_builtin(std::string_view id);
  /// Shows a run that may have no simulator, such as a recording.
  void load_source(std::unique_ptr<RunSource> source);
  /// Shows a live cluster, beginning with its trace's header. An error changes nothing.
  Result<void> load_live(const std::string& header);
  void load_still(StillFrame still);
  /// Replays the run with which the Solve screen proves `claim`, if it has one.
  void load_solution_run(std::string_view claim);
  void load_sweep_run(const cmd::WatchSweepRun& command);

  /// Shows the open lesson's run in the lab, at the same moment. A draft's preview returns to the editor.
  void move_lesson_to_lab();
  /// Returns whether lessons open in the lab, because the user left the last one for it.
  [[nodiscard]] bool prefers_lab() const { return prefers_lab_; }
  void set_prefers_lab(bool prefers) { prefers_lab_ = prefers; }

 private:
  /// How to open the next scenario. It has to outlast the platform's fetching of that scenario.
  struct OpenOptions {
    std::optional<size_t> step;  ///< The zero-based step at which a lesson opens.
    bool presents = false;
  };

  /// Returns whether `command` asks for the step at which the open lesson already is.
  [[nodiscard]] bool continues_lesson(const cmd::LoadScenario& command) const;

  Shell& shell_;
  Screens& screens_;
  RunOwner& runs_;
  Navigator& navigator_;
  Authoring& authoring_;
  OpenOptions next_;
  bool prefers_lab_ = false;
};

}  // namespace paxoscope::ui
