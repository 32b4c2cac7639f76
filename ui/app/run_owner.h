// The owner of the current run: the one that links, the JavaScript API and My work refer to.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "ui/app/location.h"
#include "ui/screens/author/author_host.h"
#include "ui/screens/lab/lab_screen.h"
#include "ui/screens/lesson/host/lesson_host.h"

namespace paxoscope::ui {

/// Owns the lab, the lesson and the lesson editor, each of which can keep a run, and knows which of them
/// holds the current one. It moves runs between them in an order that leaves the lab no dangling reference to
/// a lesson's run. It never changes the screen: after each transfer, the caller goes to the receiving screen.
class RunOwner {
 public:
  explicit RunOwner(Shell& shell) : notice_(shell.notice), lesson_(shell), lab_(shell), editor_(shell) {}

  LabScreen& lab() { return lab_; }
  [[nodiscard]] const LabScreen& lab() const { return lab_; }
  LessonHost& lesson_host() { return lesson_; }
  LessonScreen& lesson() { return lesson_.lesson(); }
  [[nodiscard]] const LessonScreen& lesson() const { return lesson_.lesson(); }
  AuthorHost& editor() { return editor_; }

  /// Returns the screen that holds the current run. It stays the same while other screens cover it.
  [[nodiscard]] ScreenId holder() const { return holder_; }
  /// Returns null if the holder is the lab, and that is empty or shows something other than a simulation.
  [[nodiscard]] Run* run() const;
  /// Returns the editor's player if the editor holds the run, and otherwise the lab's. A lesson has none.
  RunPlayer& player() { return holder_ == ScreenId::editor ? editor_.player() : lab_.player(); }
  [[nodiscard]] const RunPlayer& player() const {
    return holder_ == ScreenId::editor ? editor_.player() : lab_.player();
  }
  /// Returns what a link to run() leaves out: its other branches, and the editor's draft.
  [[nodiscard]] std::string memo() const;

  [[nodiscard]] bool is_lab_empty() const { return lab_.player().empty(); }
  [[nodiscard]] bool is_editing() const { return editor_.run() != nullptr; }
  /// Returns whether the open lesson is a preview of the editor's draft.
  [[nodiscard]] bool is_previewing_draft() const { return lesson_.is_draft(); }

  /// Makes `screen`'s run the current one. The lesson and the editor must have a run.
  void set_holder(ScreenId screen);
  /// Tells the lesson, if one is open, that it is not in front.
  void suspend_lesson();

  /// Gives the lab `run`, which may be null. See LabLoader::show() for `keeps_previous`.
  void put_in_lab(std::unique_ptr<Run> run, bool keeps_previous);
  /// Lets the lab show the open lesson's run, which the lesson continues to own.
  void lend_lesson_to_lab();
  /// Replaces the lesson. If the user was acting on the old one's run in the lab, the lab keeps a copy.
  void start_lesson(std::unique_ptr<LessonPlay> play, bool is_draft);
  /// Gives the editor `run`, with `draft` or else with the run's own steps.
  void start_editing(std::unique_ptr<Run> run, std::optional<Draft> draft);
  /// Notes that the editor's lesson was just made from the story of the lab's run, which the lab then keeps.
  void keep_lab_run() { keeps_lab_run_ = true; }
  /// Closes the editor, and moves its run to the lab.
  void move_editor_run_to_lab();
  /// Closes the editor, and leaves the lab as it is. The draft remains in My work.
  void discard_editor_run();
  /// Closes the lesson if it is a preview of the draft.
  void end_draft_preview();

 private:
  NoticeCard& notice_;
  LessonHost lesson_;  ///< Declared before the lab, which may borrow its run.
  LabScreen lab_;
  AuthorHost editor_;
  ScreenId holder_ = ScreenId::lab;
  bool keeps_lab_run_ = false;
};

}  // namespace paxoscope::ui
