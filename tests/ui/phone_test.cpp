#include <doctest/doctest.h>

#include <vector>

#include "tests/ui/shown.h"
#include "ui/kit/geometry.h"

namespace paxoscope::ui {
namespace {

Rect rect_of(const SemanticItem& item) {
  const ImVec2 min{static_cast<float>(item.x), static_cast<float>(item.y)};
  return {min, {min.x + static_cast<float>(item.width), min.y + static_cast<float>(item.height)}};
}

/// What the bars and sheets offer; servers, links and messages are as large as the picture makes them.
bool is_control(const std::string& label) {
  for (const char* name : {"Scenario", "Share", "Menu", "Step back", "Play", "Step forward", "Position in the run", "Act", "Tools", "Why?",
                           "Safe", "More tools", "State", "Algorithm", "Pending", "Setup", "Script", "Next step", "Crash", "Propose",
                           "More faults", "Protocol\xe2\x80\xa6", "Branches"})
    if (label == name) return true;
  return false;
}

void check_items(Shown& shown, float width, float height) {
  int controls = 0;
  for (const SemanticItem& item : shown.app.semantics().items()) {
    const std::string label = label_of(shown.app.semantics(), item);
    CAPTURE(label);
    CHECK(inside(rect_of(item), {{0, 0}, {width, height}}));
    if (!is_control(label) || item.role == static_cast<uint32_t>(SemanticRole::heading)) continue;
    ++controls;
    CHECK(item.width >= 44);
    CHECK(item.height >= 44);
  }
  CHECK(controls >= 9);
}

TEST_CASE("every item of a phone's screen is inside the view, and controls are a finger wide") {
  for (const char* id : {"quorum-loss", "raft-quorum-loss", "register-quorums"}) {
    for (const ImVec2 size : {ImVec2{390, 844}, {844, 390}}) {
      Shown shown(id, 3, 390);
      CAPTURE(id);
      shown.app.set_size(static_cast<int>(size.x), static_cast<int>(size.y), 1);
      shown.settle();
      check_items(shown, size.x, size.y);
      for (const char* button : {"Tools", "State", "Act", "Act"}) {
        CAPTURE(button);
        shown.press(button);
        check_items(shown, size.x, size.y);
      }
      shown.press("Menu");
      check_items(shown, size.x, size.y);
    }
  }
}

TEST_CASE("from 768 on the protocols' menu is in the bar, and the tool under the controls") {
  for (int width : {768, 1024, 1199}) {
    CAPTURE(width);
    Shown shown(main_fixture(), width, 1024);
    CHECK(shown.value("Protocol") == "OmniPaxos");
    const SemanticItem *protocol = shown.find("Protocol"), *compare = shown.find("Compare side by side");
    REQUIRE(protocol != nullptr);
    REQUIRE(compare != nullptr);
    CHECK(protocol->x + protocol->width <= compare->x);
    CHECK(shown.find_control("State")->y > shown.find("Play")->y);
  }
}

TEST_CASE("Tools opens and closes the sheet with the script, and the controls stay") {
  Shown shown("quorum-loss", 3, 390);
  const std::string first = "Step 1: " + shown.app.run()->lesson()[0].title;
  CHECK(shown.find(first) == nullptr);
  shown.press("Tools");
  CHECK(shown.find(first) != nullptr);
  CHECK(shown.find("Play") != nullptr);
  CHECK(shown.beginning("A's log") == "nothing");
  shown.press("Tools");
  CHECK(shown.find(first) == nullptr);
  CHECK(shown.beginning("A's log") != "nothing");
}

TEST_CASE("a finger on the strip scrubs, and the menu of a phone goes to start and end") {
  Shown shown("quorum-loss", 3, 390);
  ImGuiIO& io = ImGui::GetIO();
  const SemanticItem* strip = shown.find("Position in the run");
  REQUIRE(strip != nullptr);
  const float y = static_cast<float>(strip->y) + 22, left = static_cast<float>(strip->x) + 10;
  shown.point({left, y});
  io.MouseDown[0] = true;
  shown.point({left, y});
  const TimeUs early = shown.app.shown_us();
  shown.point({left + 100, y});
  io.MouseDown[0] = false;
  shown.settle();
  CHECK(shown.app.shown_us() > early);
  shown.press("Menu");
  shown.press("Jump to start");
  CHECK(shown.app.run()->event() == 0);
}

}  // namespace
}  // namespace paxoscope::ui
