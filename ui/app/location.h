// Where the user is in the app, and where they have been. These are plain values that know no screen object.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace paxoscope::ui {

/// Names each screen of the app.
enum class ScreenId : uint8_t {
  // Pages. They cover the screen that the user was working in, and closing them returns to it.
  home,
  course,
  reference,
  teachers,
  recorded_history,
  solve,
  sweep,
  work,
  new_lesson,
  lecture,  ///< A lecture's contents and title slides. Its other parts are lessons.
  // The screens that can hold the current run. See RunOwner.
  lab,
  lesson,
  editor,
  // Screens whose runs are hidden from the platform.
  practice,
  assignment,          ///< A student's attempt.
  assignment_preview,  ///< A teacher's preview or review. Closing a page never returns to it.
};

constexpr bool is_page(ScreenId screen) {
  return screen < ScreenId::lab;
}
constexpr bool holds_run(ScreenId screen) {
  return screen >= ScreenId::lab && screen <= ScreenId::editor;
}
constexpr bool is_assignment(ScreenId screen) {
  return screen == ScreenId::assignment || screen == ScreenId::assignment_preview;
}

/// A place in the app. What a screen contains, such as its run or its scroll position, stays in that screen.
struct Location {
  ScreenId screen = ScreenId::home;
  /// The page was opened only to be the search's backdrop, so dismissing the search closes it too.
  bool is_search_backdrop = false;

  bool operator==(const Location&) const = default;
};

/// The screens that the user has visited, in the order of their latest visits. It begins at the home screen.
/// The browser's Back and Forward buttons have a separate history of URLs, in public/address.js.
class LocationHistory {
 public:
  [[nodiscard]] Location current() const { return visits_.back().location; }
  /// Returns the screen to which closing a page returns: the latest one that is neither a page nor a preview.
  /// Returns nothing if there is none, or if that screen has been closed.
  [[nodiscard]] std::optional<ScreenId> resume_target() const;
  /// Returns whether `screen` has been visited, and `other` has not been visited since.
  [[nodiscard]] bool is_more_recent(ScreenId screen, ScreenId other) const;

  /// Makes `location` the current one.
  void visit(Location location);
  /// Records that `screen` has nothing left to return to, until it is visited again.
  void close(ScreenId screen);
  /// Makes `screen` the resume target without leaving the current location, which must be a page.
  void resume_at(ScreenId screen);

 private:
  struct Visit {
    Location location = {};
    bool is_closed = false;
  };

  std::vector<Visit> visits_{Visit{}};  ///< Oldest first. Never empty, and no screen occurs twice.
};

}  // namespace paxoscope::ui
