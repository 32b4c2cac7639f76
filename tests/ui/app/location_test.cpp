// The history of locations, as a value without screens.
#include "ui/app/location.h"

#include <doctest/doctest.h>

#include <initializer_list>

namespace paxoscope::ui::location_test {

LocationHistory history_of(std::initializer_list<ScreenId> screens) {
  LocationHistory history;
  for (const ScreenId screen : screens) history.visit({screen});
  return history;
}

TEST_CASE("location: closing a page skips other pages and previews") {
  CHECK(LocationHistory().current().screen == ScreenId::home);
  CHECK_FALSE(history_of({ScreenId::course, ScreenId::solve}).resume_target().has_value());
  const LocationHistory history = history_of(
      {ScreenId::lab, ScreenId::lesson, ScreenId::teachers, ScreenId::assignment_preview, ScreenId::work});
  CHECK(history.current().screen == ScreenId::work);
  CHECK((history.resume_target() == ScreenId::lesson));
}

TEST_CASE("location: a closed screen hides earlier ones until it is visited again") {
  LocationHistory history = history_of({ScreenId::lesson, ScreenId::lab, ScreenId::home});
  history.close(ScreenId::lab);
  CHECK_FALSE(history.resume_target().has_value());
  history.visit({ScreenId::lab});
  CHECK((history.resume_target() == ScreenId::lab));
}

TEST_CASE("location: a teacher's preview replaces a student's attempt") {
  CHECK((history_of({ScreenId::assignment, ScreenId::home}).resume_target() == ScreenId::assignment));
  CHECK_FALSE(history_of({ScreenId::lab, ScreenId::assignment, ScreenId::assignment_preview})
                  .resume_target()
                  .has_value());
}

TEST_CASE("location: changing the resume target keeps the current location") {
  LocationHistory history = history_of({ScreenId::lab, ScreenId::practice});
  const Location backdrop{.screen = ScreenId::course, .is_search_backdrop = true};
  history.visit(backdrop);
  history.resume_at(ScreenId::lab);
  CHECK((history.current() == backdrop));
  CHECK((history.resume_target() == ScreenId::lab));
}

TEST_CASE("location: only a screen's latest visit decides which is more recent") {
  const LocationHistory history = history_of({ScreenId::lesson, ScreenId::practice, ScreenId::lesson});
  CHECK(history.is_more_recent(ScreenId::lesson, ScreenId::practice));
  CHECK_FALSE(history.is_more_recent(ScreenId::practice, ScreenId::lesson));
  CHECK(history.is_more_recent(ScreenId::practice, ScreenId::lab));
  CHECK_FALSE(history.is_more_recent(ScreenId::lab, ScreenId::editor));
}

}  // namespace paxoscope::ui::location_test
