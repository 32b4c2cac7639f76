// A student solves the task of "Be the traitor" by pressing buttons.
#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "tests/lab/fixture.h"
#include "tests/ui/input.h"

namespace paxoscope::ui {

TEST_CASE("lesson screen: two traitors split the correct servers through the task's tray") {
  auto run = Run::create(test::load_file("byzantine-traitor"), {});
  REQUIRE(run.has_value());
  Shown shown(App::Fixed(), 1366, 650);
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
  CHECK(shown.find("12 lies left") != nullptr);
  lie_to_d("PrePrepare", "A");
  shown.press("Send x=1: PrePrepare from A to C, view 1, index 1");
  shown.press("Let it run");
  CHECK(shown.beginning("Waiting for your choice: A's PrePrepare. B is yours") != "nothing");
  shown.press("Send the rest and run");
  // B has two messages now. The first is in view, and the page must pass the wheel on for the second.
  CHECK(shown.beginning("Waiting for your choice: B's Prepare and B's Commit.") != "nothing");
  CHECK(in_view(shown, "Send y=2: Prepare from B to D, view 1, index 1"));
  shown.point({1100, 380});
  CHECK(shown.app.wants_wheel());
  shown.point({1100, 100});
  CHECK_FALSE(shown.app.wants_wheel());
  lie_to_d("Prepare", "B");
  lie_to_d("Commit", "B");
  finish_round();
  lie_to_d("Commit", "A");
  finish_round();
  CHECK(shown.beginning("Solved with 4 lies and 1 accomplice.") != "nothing");
  CHECK(shown.app.semantics().text().find("your move") == std::string::npos);
}

}  // namespace paxoscope::ui
