// The lab in assignment mode. It shares the lab's views but none of its commands, so a student can do only
// what this screen handles.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "ui/screens/assignment/task_forms.h"
#include "ui/screens/common/run_player.h"
#include "ui/screens/lab/workspace.h"
#include "ui/views/common/debug_state.h"

namespace paxoscope::ui {

enum class AssignmentMode : uint8_t {
  student,
  preview,  ///< A teacher tries the assignment.
  review,   ///< A teacher replays a student's moves, and cannot change them.
};

/// Returns whether a link's scenario name is meant as an assignment's text form, of any version.
bool names_assignment(std::string_view name);

class AssignmentScreen final : public AppScreen {
 public:
  struct HandedIn {
    std::string code;
    bool reached = false;
  };

  using AppScreen::AppScreen;

  /// Opens the assignment in `text` at the attempt in `code`, which may be empty. An error changes nothing.
  /// A student whose code is damaged still gets the assignment, together with an error card.
  Result<void> open(std::string_view text, std::string_view code, AssignmentMode mode);
  /// Declares that an LMS receives the result. If it knows the student's name, nobody is asked for one.
  void set_lms_student(assignment::Student student) { lms_student_ = std::move(student); }

  [[nodiscard]] AssignmentMode mode() const { return mode_; }
  /// Returns what follows "#v1/" in a link: the assignment, then a slash and the attempt's code if there is
  /// one.
  [[nodiscard]] std::string link_path() const;
  /// Returns null until the student has signed in.
  [[nodiscard]] const StudentAttempt* attempt() const { return signed_in_ ? attempt_.get() : nullptr; }
  /// Returns whether the student has handed in, and has not gone back to work since.
  [[nodiscard]] bool is_finished() const { return stage_ == Stage::hand_in; }
  /// Returns the attempt as it was when Hand in was last pressed. Before that, its code is empty.
  [[nodiscard]] const HandedIn& handed_in() const { return handed_in_; }
  /// Returns whether the App may carry out `command` while this screen is shown.
  static bool lets_app_handle(const Command& command);

  bool draw() override;
  void apply(const Command& command) override;
  void on_hidden() override {
    player_.play(false);
    presenting_ = false;
  }
  [[nodiscard]] Section section() const override { return Section::lab; }
  /// Fills a projector with the preview, until Escape or Q is pressed.
  void present() { presenting_ = true; }
  [[nodiscard]] float presentation_scale() const override;
  [[nodiscard]] bool wants_wheel(ImVec2 /*pointer*/) const override { return true; }
  [[nodiscard]] bool wants_zoom(ImVec2 pointer) const override;

 private:
  enum class Stage : uint8_t { sign_in, work, hand_in };

  [[nodiscard]] HelpWords help(const Frame& frame) const override;
  void sign_in(const assignment::Student& typed);
  void begin(StudentAttempt attempt);
  void hand_in();
  void draw_work(Context& context, const Layout& layout);
  void draw_form(Context& context, const Rect& area);
  void handle_keys(Context& context);
  void handle_escape();
  void announce_event();
  /// Carries out Perform, Undo or StartOver. No other function changes the moves.
  void change_moves(const Command& command);
  void apply_to_view(const Command& command);
  void show_rule(const std::string& id);
  void share(const cmd::Share& command);

  assignment::Assignment assignment_;
  std::string text_;  ///< The text form of `assignment_`.
  AssignmentMode mode_ = AssignmentMode::student;
  Stage stage_ = Stage::sign_in;
  std::optional<assignment::Student> lms_student_;
  /// Outlasts opening the assignment's link again, so that the same student can sign in and continue.
  std::unique_ptr<StudentAttempt> attempt_;
  bool signed_in_ = false;
  bool presenting_ = false;
  HandedIn handed_in_;

  SignInForm sign_in_form_;
  HandInForm hand_in_form_;
  RunPlayer player_;  ///< Reads `attempt_`.
  Workspace workspace_;
  RunMenu run_menu_;
  DebugState listing_;  ///< For the Algorithm tool. It has no breakpoints, and never breaks rules.
  TimeUs followed_us_ = -1;
  uint64_t announced_event_ = 0;
};

}  // namespace paxoscope::ui
