// A step's question is asked, answered once and judged by the run.
#include <doctest/doctest.h>

#include "tests/ui/shown.h"

namespace paxoscope::ui {

TEST_SUITE("questions on the screen") {
  constexpr char kQuestion[] = "Which server will become leader next?";

  TEST_CASE("a right answer is told with its reason and counted; a second one is not taken") {
    Shown shown("quorum-loss", 3, 1440);
    CHECK(shown.find(kQuestion) != nullptr);
    CHECK(shown.find("Outcome") == nullptr);
    shown.press("Answer: A");
    CHECK(shown.value("Answer: A") == "your answer, correct");
    CHECK(shown.value("Outcome") == "Correct. Only A is quorum-connected.");
    CHECK(shown.value("Predictions") == "1 of 1 correct");
    CHECK(shown.app.semantics().live() == "Correct. Only A is quorum-connected.");
    shown.press("Answer: B");
    CHECK(shown.value("Answer: B") == "");
    CHECK(shown.value("Predictions") == "1 of 1 correct");
  }

  TEST_CASE("the titles of later steps are hidden until the question is answered") {
    Shown shown("quorum-loss", 3, 1440);
    const std::string next = "Step 4: " + shown.app.run()->lesson().at(3).title;
    CHECK(shown.find(next) == nullptr);
    CHECK(shown.find("Step 4: …") != nullptr);
    shown.press("Answer: C");
    CHECK(shown.find(next) != nullptr);
  }

  TEST_CASE("a wrong answer shows the right one") {
    Shown shown("quorum-loss", 3, 1440);
    shown.press("Answer: C");
    CHECK(shown.value("Answer: C") == "your answer, incorrect");
    CHECK(shown.value("Answer: A") == "correct");
    CHECK(shown.value("Outcome") == "Not quite. The answer is: A. Only A is quorum-connected.");
    CHECK(shown.value("Predictions") == "0 of 1 correct");
  }

  TEST_CASE("steps without a question show what is expected, and the answer is still there on return") {
    Shown shown("quorum-loss", 3, 1440);
    shown.press("Answer: A");
    shown.press("Next step");
    CHECK(shown.find(kQuestion) == nullptr);
    CHECK(shown.find("no violation") != nullptr);
    shown.press("Previous step");
    CHECK(shown.value("Answer: A") == "your answer, correct");
  }

  TEST_CASE("an answer is judged anew when the run goes another way") {
    Shown shown("quorum-loss", 3, 1440);
    shown.press("Answer: A");
    REQUIRE(shown.app.run()->perform(*parse_action("heal all")));
    REQUIRE(shown.app.run()->perform(*parse_action("isolate A")));
    shown.refresh();
    CHECK(shown.value("Answer: A") != "your answer, correct");
  }
}

}  // namespace paxoscope::ui
