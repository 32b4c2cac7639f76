// Why? shows the whole sentence and the deciding values first, and rule codes only on request.
#include "tests/ui/shown.h"

namespace paxoscope::ui::why_test {

constexpr const char* kRefusal = R"(title = "Refusal"
protocols = ["raft"]
duration = "1s"
[cluster]
election_timeout = "10s"
logs = ["A: 1 1 3", "B: 1 1 3", "C: 1 1 2"]
[[step]]
at = "1ms"
do = ["fire C election"]
)";

void show_refusal(Shown& shown) {
  shown.start(1280, 720);
  REQUIRE(shown.app.run()->step(Stop(StepUnit::line, "vote.log-term.then")));
  shown.refresh();
  shown.press("Why?");
}

TEST_CASE("Why?: the sentence, the deciding values and the causes are in view at 1280x720, in that order") {
  Shown shown(kRefusal);
  show_refusal(shown);
  const EventView event = shown.app.run()->observe({}).event;
  CHECK(shown.value("What happened") == event.title);
  CHECK(shown.value("Reasons") == event.reasons);
  CHECK(shown.value("Value of candidate's last term") == "2");
  CHECK(shown.value("Value of own last term") == "3");
  int bottom = 0;
  for (const char* label : {"What happened", "Reasons", "Value of own last term", "Cause"}) {
    CAPTURE(label);
    const SemanticItem* item = shown.find(label);
    REQUIRE(item != nullptr);
    CHECK(item->height >= 20);
    CHECK(item->y + 1 >= bottom);
    bottom = item->y + item->height;
  }
  CHECK(bottom <= 720);
}

TEST_CASE("Why?: rule codes appear only after Show the rule") {
  Shown shown(kRefusal);
  show_refusal(shown);
  CHECK(shown.find("Rule R2") == nullptr);
  shown.press("Show the rule");
  CHECK(shown.find("Rule R2") != nullptr);
  shown.press("Hide the rule");
  CHECK(shown.find("Rule R2") == nullptr);
}

}  // namespace paxoscope::ui::why_test
