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

/// What bars, sheet and pages offer; servers, links and messages are as large as the picture makes them.
bool is_control(const std::string& label) {
  for (const char* name : {"Scenario", "Share", "Menu", "Inject fault", "Step back", "Play", "Step forward", "Position in the run",
                           "Show all steps", "Hide the steps", "Next step", "Cluster", "Logs", "Registers", "Analysis", "Why",
                           "Logs view", "Registers view", "Futures view", "Ballots", "Next", "Key-value", "Timeline",
                           "History", "Cause", "Inspect A", "Inspect C", "Protocol\xe2\x80\xa6", "Branches"})
    if (label == name) return true;
  return false;
}

void check_items(Shown& shown, float width, float height) {
  int controls = 0;
  for (const SemanticItem& item : shown.app.semantics().items()) {
    const std::string label = label_of(shown.app.semantics(), item);
    CAPTURE(label);
    CHECK(inside(rect_of(item), {{0, 0}, {width, height}}));
    if (!is_control(label)) continue;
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
      const bool log = shown.find("Logs") != nullptr;
      for (const char* page : {"Why", "Analysis", log ? "Logs" : "Registers", "Cluster"}) {
        CAPTURE(page);
        shown.press(page);
        check_items(shown, size.x, size.y);
      }
      shown.press("Menu");
      check_items(shown, size.x, size.y);
    }
  }
}

TEST_CASE("from 768 on the protocols' menu and the inspector's drawer are in the bar") {
  for (int width : {768, 1024, 1199}) {
    CAPTURE(width);
    Shown shown(main_fixture(), width, 1024);
    CHECK(shown.value("Protocol") == "OmniPaxos");
    const SemanticItem* protocol = shown.find("Protocol");
    const SemanticItem* drawer = shown.find("Show inspector");
    REQUIRE(protocol != nullptr);
    REQUIRE(drawer != nullptr);
    CHECK(protocol->x + protocol->width <= drawer->x);
  }
}

TEST_CASE("the grip pulls up all steps, and the narration is whole when it is down") {
  Shown shown("quorum-loss", 3, 390);
  CHECK(shown.find("Hide the steps") == nullptr);
  const std::string first = "Step 1: " + shown.app.run()->lesson()[0].title;
  CHECK(shown.find(first) == nullptr);
  shown.press("Show all steps");
  CHECK(shown.find(first) != nullptr);
  CHECK(shown.find("Play") == nullptr);
  shown.press("Hide the steps");
  CHECK(shown.find(first) == nullptr);
  CHECK(shown.find("Play") != nullptr);
}

TEST_CASE("a finger pulls the sheet up by its head") {
  Shown shown("quorum-loss", 2, 390);
  ImGuiIO& io = ImGui::GetIO();
  const SemanticItem* grip = shown.find("Show all steps");
  REQUIRE(grip != nullptr);
  shown.point({195, static_cast<float>(grip->y) + 10});
  io.MouseDown[0] = true;
  for (float y = static_cast<float>(grip->y) + 10; y > 150; y -= 40) shown.point({195, y});
  io.MouseDown[0] = false;
  shown.settle();
  CHECK(shown.find("Hide the steps") != nullptr);
}

TEST_CASE("a finger on the strip scrubs, and the menu of a phone goes to start and end") {
  Shown shown("quorum-loss", 3, 390);
  ImGuiIO& io = ImGui::GetIO();
  const SemanticItem* strip = shown.find("Position in the run");
  REQUIRE(strip != nullptr);
  const float y = static_cast<float>(strip->y) + 22;
  shown.point({60, y});
  io.MouseDown[0] = true;
  shown.point({60, y});
  const TimeUs early = shown.app.shown_us();
  shown.point({200, y});
  io.MouseDown[0] = false;
  shown.settle();
  CHECK(shown.app.shown_us() > early);
  shown.press("Menu");
  shown.press("Jump to start");
  CHECK(shown.app.run()->event() == 0);
}

}  // namespace
}  // namespace paxoscope::ui
