// Changes the app's location, and tells the screens involved.
#pragma once

#include "ui/app/location.h"

namespace paxoscope::ui {

class AppScreen;
class FrameSchedule;
class RunOwner;
class Screens;
class SearchPanel;
struct Shell;

/// The only code that changes the LocationHistory. Its callers decide where to go.
class Navigator {
 public:
  Navigator(Shell& shell, Screens& screens, RunOwner& runs, SearchPanel& search, FrameSchedule& frames)
      : shell_(shell), screens_(screens), runs_(runs), search_(search), frames_(frames) {}

  [[nodiscard]] const LocationHistory& history() const { return history_; }
  [[nodiscard]] Location location() const { return history_.current(); }
  [[nodiscard]] bool is_at(ScreenId screen) const { return location().screen == screen; }
  [[nodiscard]] bool is_at_page() const { return is_page(location().screen); }
  /// Returns the screen that fills the view.
  [[nodiscard]] AppScreen& screen() const;

  /// Shows `screen`, and closes the search, the menus and the help card. If `screen` can hold the current
  /// run, its run becomes the current one. A page changes nothing in the screens that it covers.
  void go_to(ScreenId screen);
  /// Lets closing the current page return to the current run, or to the home screen if there is none.
  void resume_at_current_run();
  /// Sets Location::is_search_backdrop of the current page.
  void set_search_backdrop(bool is_backdrop) { history_.visit({location().screen, is_backdrop}); }

 private:
  /// Puts `screen`, which is not a page, in front of the lab, the lesson and the exam.
  void bring_to_front(ScreenId screen);

  Shell& shell_;
  Screens& screens_;
  RunOwner& runs_;
  SearchPanel& search_;
  FrameSchedule& frames_;
  LocationHistory history_;
};

}  // namespace paxoscope::ui
