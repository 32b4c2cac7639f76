// The search as a modal layer over a page: opening it, drawing it, and going to the chosen result.
#pragma once

#include <optional>

#include "reference/search_documents.h"

namespace paxoscope::ui {

class Navigator;
class Router;
class RunOpener;
class RunOwner;
class Screens;
class SearchPanel;
struct Shell;

class SearchOverlay {
 public:
  SearchOverlay(Shell& shell, SearchPanel& panel, Screens& screens, RunOwner& runs, Navigator& navigator,
                RunOpener& opener, Router& router)
      : shell_(shell),
        panel_(panel),
        screens_(screens),
        runs_(runs),
        navigator_(navigator),
        opener_(opener),
        router_(router) {}

  /// Opens the search over the current page, or else over the course map. Assignments and exams allow none.
  void open();
  /// Opens the search if the user typed a slash. What follows it in the same frame is left for the query.
  void handle_shortcut();
  /// Draws the page and the open search. Returns whether something moves, so that another frame is needed.
  bool draw();
  /// Goes to the result that the user chose in this frame, if any. Call it after drawing has ended, and
  /// before the shell's commands are applied.
  void follow_choice();

 private:
  void follow_route(reference::TargetScreen target);
  /// Returns to the screen from which the search was opened, unless that is the page under it.
  void close_backdrop();

  Shell& shell_;
  SearchPanel& panel_;
  Screens& screens_;
  RunOwner& runs_;
  Navigator& navigator_;
  RunOpener& opener_;
  Router& router_;
  std::optional<reference::SearchTarget> chosen_;
};

}  // namespace paxoscope::ui
