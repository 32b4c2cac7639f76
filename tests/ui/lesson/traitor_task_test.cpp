// A student solves the task of "Be the traitor" by pressing buttons.
#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "tests/scenarios/fixture.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {

TEST_CASE("lesson screen: two traitors split the correct servers through the task's tray") {
  auto run = Run::create(test::load_file("byzantine-traitor"), {});
  REQUIRE(run.has_value());
  Shown shown(App::Fixed(), 1440, 900);
  shown.app.open(std::move(*run));
  REQUIRE(shown.app.lesson_screen().go_to(shown.app.lesson_screen().steps()));
  shown.settle();
  shown.press("Next");
  REQUIRE(shown.find("12 lies left") != nullptr);

  const auto lie_to_d = [&](const char* message, const char* sender) {
    shown.press(concat("Send y=2: ", message, " from ", sender, " to D, view 1, index 1"));
  };
  const auto finish_round = [&] {
    shown.press("Send the rest honestly");
    shown.press("Let it run");
  };
  shown.press("Recruit B");
  CHECK(shown.find("Recruit C") == nullptr);
  lie_to_d("PrePrepare", "A");
  finish_round();
  lie_to_d("Prepare", "B");
  finish_round();
  lie_to_d("Commit", "A");
  lie_to_d("Commit", "B");
  finish_round();
  CHECK(shown.beginning("Solved in 5 moves.") != "nothing");
}

}  // namespace paxoscope::ui
