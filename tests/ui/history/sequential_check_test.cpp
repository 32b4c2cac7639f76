// The lab's History panel checks the run for sequential consistency.
#include <doctest/doctest.h>

#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::sequential_check_test {

TEST_CASE("history panel: the verdict on sequential consistency follows the playhead, once revealed") {
  for (const int width : {1440, 1280, 390}) {
    CAPTURE(width);
    Shown shown("sequential-consistency", 0, width);
    if (width == 1280) shown.start(1280, 720);
    shown.to(100'000);
    shown.open_tool("History");
    const auto reveal = [&](const char* model) {
      CHECK(shown.app.semantics().text().find("The history is") == std::string::npos);
      shown.press(std::string("Reveal: Is this history ") + model + "?");
    };
    reveal("linearizable");
    CHECK(shown.find("Not linearizable") != nullptr);
    shown.press("Check sequential consistency");
    reveal("sequentially consistent");
    CHECK(shown.value("Sequential consistency") ==
          "**The history is sequentially consistent**, but not linearizable. One valid order: op#2 `get x`, "
          "op#1 `x=1`.");
    CHECK(layout_faults_of(shown) == "");
    shown.to(500'000);
    reveal("sequentially consistent");
    CHECK(shown.value("Sequential consistency").ends_with("explains op#4 `get y`, op#5 `get x`."));
    CHECK(layout_faults_of(shown) == "");
    shown.to(75'000);
    reveal("sequentially consistent");
    CHECK(shown.value("Sequential consistency").ends_with("and linearizable. One valid order: op#1 `x=1`."));
    shown.press("Check linearizability");
    reveal("linearizable");
    CHECK(shown.value("Linearizability") == "**The history is linearizable.**");
    CHECK(shown.find("Sequential consistency") == nullptr);
  }
}

}  // namespace paxoscope::ui::sequential_check_test
