// The History view and the Key-value view: what they say of each operation and each value.
#include "base/text.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {
namespace {

TEST_CASE("an operation says who asked what, how it ended and where it may have happened") {
  Shown shown(history_fixture());
  shown.open_tool("History");
  CHECK(shown.count("Client ") == 3);
  CHECK(shown.value("k1#2 get x \xe2\x86\x92 1").ends_with("sent to server A"));
  shown.press("Reveal: Is this history linearizable?");
  CHECK(shown.value("k1#2 get x \xe2\x86\x92 1").find("completed, invoked at 1.200 s, took 140 ms, sent to server A, linearization point at 1.270 s") == 0);
  CHECK(shown.value("k1#5 w=1").find("pending") == 0);
  CHECK(shown.value("k3#4 x=8").find("outcome unknown") == 0);
  CHECK(shown.value("k2#4 del w").find("failed with no effect") == 0);
}

TEST_CASE("what cannot be ordered is named and drawn in red, and only that") {
  const auto red = [](bool wrong) {
    App::Fixed fixed = history_fixture();
    if (!wrong)
      for (OperationView& operation : fixed.observation.operations) operation.cannot_be_ordered = false;
    Shown shown(std::move(fixed));
    shown.open_tool("History");
    CHECK(shown.drawn(with_alpha(theme_of(ThemeName::dark).danger, 0.45f)) == 0);
    shown.press("Reveal: Is this history linearizable?");
    if (wrong) {
      CHECK(shown.value("Not linearizable") ==
            "**The history is not linearizable** for `x`. No valid order exists for k2#2 `x=3`, k1#3 `get x \xe2\x86\x92 3`, k1#4 `get x \xe2\x86\x92 1`.");
      CHECK(shown.value("k1#4 get x \xe2\x86\x92 1").find("part of the linearizability violation") != std::string::npos);
      CHECK(shown.value("k1#2 get x \xe2\x86\x92 1").find("part of what") == std::string::npos);
    } else {
      CHECK(shown.find("Not linearizable") == nullptr);
    }
    return shown.drawn(with_alpha(theme_of(ThemeName::dark).danger, 0.45f));
  };
  CHECK(red(false) == 0);
  CHECK(red(true) > 0);
}

TEST_CASE("a client has as many rows as it has concurrent operations") {
  App::Fixed fixed = history_fixture();
  std::vector<OperationView>& operations = fixed.observation.operations;
  operations.assign(30, OperationView(operations.front()));
  for (uint32_t i = 0; i < operations.size(); ++i) operations[i].id = concat("k1#", i + 1);
  Shown shown(std::move(fixed), 1440, 4000);
  shown.open_tool("History");
  const SemanticItem* upper = shown.find("k1#29 x=1");
  const SemanticItem* lower = shown.find("k1#30 x=1");
  REQUIRE(upper != nullptr);
  REQUIRE(lower != nullptr);
  CHECK(lower->y >= upper->y + upper->height);
}

TEST_CASE("operations of one client that overlap stand in rows of their own") {
  App::Fixed fixed = history_fixture();
  OperationView& second = fixed.observation.operations[3];
  second.invoked_us = 1'060'000;  // while the first of the same client still runs
  Shown shown(std::move(fixed));
  shown.open_tool("History");
  const SemanticItem* first = shown.find("k1#1 x=1");
  const SemanticItem* other = shown.find("k1#2 get x \xe2\x86\x92 1");
  REQUIRE(first != nullptr);
  REQUIRE(other != nullptr);
  CHECK(other->y >= first->y + first->height);
}

TEST_CASE("the pointer on an operation lights the log cell of its command") {
  Shown shown(history_fixture());
  shown.open_tool("History");
  shown.point(ImVec2{10, 10});
  const int before = shown.drawn(theme_of(ThemeName::dark).accent);
  shown.point("k2#5 y=9");
  CHECK(shown.drawn(theme_of(ThemeName::dark).accent) > before);
}

TEST_CASE("two thousand operations: only those in the timeline's window are drawn") {
  App::Fixed fixed = history_fixture();
  std::vector<OperationView>& operations = fixed.observation.operations;
  const OperationView one = operations[0];
  operations.clear();
  for (int i = 0; i < 2000; ++i) {
    OperationView& operation = operations.emplace_back(one);
    operation.client = static_cast<uint32_t>(1 + i % 40);
    operation.id = "k" + std::to_string(operation.client) + "#" + std::to_string(i);
    operation.invoked_us = i * 3'000;
    operation.returned_us = operation.invoked_us + 100'000;
  }
  Shown shown(std::move(fixed));
  shown.open_tool("History");
  CHECK(shown.find("k1#0 x=1") == nullptr);  // before the window
  CHECK(shown.count("k") > 20);
  CHECK(shown.count("k") <= 300);
  CHECK(ImGui::GetDrawData()->TotalVtxCount < 60'000);
}

TEST_CASE("without operations the view says what it will show") {
  Shown shown(main_fixture());
  shown.open_tool("History");
  CHECK(shown.value("No operations yet").size() > 20);
}

// --- the stores

TEST_CASE("each server's values stand side by side with the index it has applied and the entry that wrote them") {
  Shown shown(history_fixture());
  shown.open_tool("Key-value");
  CHECK(shown.value("State machine of server A") == "applied 7");
  CHECK(shown.value("State machine of server E") == "applied 6, 1 behind");
  CHECK(shown.value("x at A") == "3, written at index 4");
  CHECK(shown.value("z at A") == "5, was 2, written at index 7");
  CHECK(shown.value("z at E") == "2, written at index 3, stale: applied only up to index 6");
  CHECK(shown.value("z at D") == "5, written at index 7");
}

TEST_CASE("different values are normal behind, and wrong where as much is applied") {
  App::Fixed fixed = history_fixture();
  fixed.observation.stores[2].rows[0].value = "9";
  Shown shown(std::move(fixed));
  shown.open_tool("Key-value");
  CHECK(shown.value("x at C").find("diverges from another server") != std::string::npos);
  CHECK(shown.value("x at E").find("differs") == std::string::npos);
  CHECK(shown.value("z at E").find("differs") == std::string::npos);
}

TEST_CASE("a key that a server does not have, and a server that is down, say so") {
  App::Fixed fixed = history_fixture();
  fixed.observation.stores[4].rows.pop_back();
  fixed.observation.stores[4].rows.back().index = 0;
  fixed.observation.stores.erase(fixed.observation.stores.begin() + 1);
  Shown shown(std::move(fixed));
  shown.open_tool("Key-value");
  CHECK(shown.value("z at E") == "not set, stale: applied only up to index 6");
  CHECK(shown.value("y at E") == "7, from a snapshot");
  CHECK(shown.value("State machine of server B") == "down");
  CHECK(shown.value("x at B") == "server is down");
}

TEST_CASE("on a phone every server's column is inside the view") {
  App::Fixed fixed = history_fixture();
  Shown shown(std::move(fixed), 390, 844);
  shown.open_tool("Key-value");
  for (const char* name : {"A", "B", "C", "D", "E"}) {
    CAPTURE(name);
    const SemanticItem* item = shown.find(std::string("State machine of server ") + name);
    REQUIRE(item != nullptr);
    CHECK(item->x + item->width <= 390);
    CHECK(item->width >= 44);
  }
}

TEST_CASE("without keys the view says where they come from") {
  Shown shown(main_fixture());
  shown.open_tool("Key-value");
  CHECK(shown.value("No keys yet").size() > 20);
}

}  // namespace
}  // namespace paxoscope::ui
