// Decides where the navigation bar and the buttons for leaving a screen lead.
#pragma once

#include <cstdint>
#include <string>

#include "ui/kit/destinations.h"

namespace paxoscope::ui {

class Authoring;
class Navigator;
class RunOpener;
class RunOwner;
class Screens;
struct Shell;
enum class CoursePage : uint8_t;

/// It has no state: each destination follows from the location history and from what the screens contain.
class Router {
 public:
  Router(Shell& shell, Screens& screens, RunOwner& runs, Navigator& navigator, RunOpener& opener,
         Authoring& authoring)
      : shell_(shell),
        screens_(screens),
        runs_(runs),
        navigator_(navigator),
        opener_(opener),
        authoring_(authoring) {}

  /// Goes where a section's tab leads. The lab and practice return to what they have open. If they have
  /// nothing, or the user is there already, they offer something new.
  void go_to_section(Section section);
  /// Closes the current page, editor, preview or exam.
  void leave_screen();
  /// Goes from the home screen's animation, a question or a lesson to the same run in the lab.
  void continue_in_lab();
  /// Goes from the lab to the lesson or the exam, whichever the user saw last.
  void return_to_lesson();
  /// Shows the course map, from which the next lesson opens in lecture mode.
  void choose_lecture();
  /// Shows the rule with this code on the reference sheet of the current run's protocol.
  void go_to_rule(const std::string& code);

 private:
  void go_to_course(CoursePage page);
  void go_to_lab();

  Shell& shell_;
  Screens& screens_;
  RunOwner& runs_;
  Navigator& navigator_;
  RunOpener& opener_;
  Authoring& authoring_;
};

}  // namespace paxoscope::ui
