// Opening a recorded history: its verdict, its controls and its layout.
#include <doctest/doctest.h>

#include "tests/lab/history/example_histories.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::recorded_history_test {

void open(Shown& shown, const std::string& text) {
  REQUIRE(shown.app.open_history("history.log", text).has_value());
  shown.settle();
}

TEST_CASE("recorded history: a violation opens at its conflict, at every size") {
  for (const int width : {1440, 1280, 390}) {
    CAPTURE(width);
    const int height = width == 1440 ? 900 : width == 1280 ? 720 : 844;
    Shown shown(App::Fixed(), width, height);
    open(shown, test::kInversionHistory);
    CHECK(shown.value("Not linearizable") == "history.log");
    CHECK(shown.value("Finding") ==
          "Process 2 read 1 after process 1 had already read 2. No valid order explains that result.");
    CHECK(shown.count("Show process") == 3);
    CHECK(shown.value("process 2: read 1, lines 10 to 12") == "cannot be ordered");
    CHECK(shown.value("process 3: read 2, lines 11 to 15") == "");
    CHECK(shown.value("Nemesis") == "start");
    CHECK(layout_faults_of(shown) == "");
    open(shown, test::overlapping_rounds(40, 3));
    CHECK(shown.value("Valid order") == "drawn");
    CHECK(layout_faults_of(shown) == "");
  }
}

TEST_CASE("recorded history: a read is called stale only if its value was overwritten") {
  Shown shown{App::Fixed()};
  const std::string writes = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :write 2\n1 :ok :write 2\n";
  open(shown, writes + "2 :invoke :read nil\n2 :ok :read 1\n");
  CHECK(shown.value("Finding") ==
        "Stale read: process 2 read 1, but process 1 had overwritten it with 2 before the read began.");
  CHECK(shown.value("Explanation").find("from event 6 (line 6 of the file) on") != std::string::npos);
  open(shown, writes + "2 :invoke :read nil\n2 :ok :read 3\n");
  CHECK(shown.value("Finding").starts_with("Process 2 read 3"));
  open(shown, writes);
  CHECK(shown.find("Finding") == nullptr);
}

TEST_CASE("recorded history: zoom, keys and the jump to the conflict") {
  Shown shown{App::Fixed()};
  open(shown, test::overlapping_rounds(400, 2) + "7 :invoke :read [1 nil]\n7 :ok :read [1 397]\n");
  const std::string stale = "process 7: read 1 397, lines 1601 to 1602";
  CHECK(shown.find("Key 1 (2 of 2)") != nullptr);
  CHECK(shown.value(stale) == "cannot be ordered");
  shown.press("Show the whole history");
  CHECK(shown.value("Visible part") == "0% to 100%");
  CHECK(shown.value("Valid order") == "zoom in to see it");
  shown.press("Zoom in");
  CHECK(shown.value("Visible part") == "25% to 75%");
  shown.press("Next key");
  CHECK(shown.find("process 0: write 0 0, lines 1 to 4") != nullptr);
  CHECK(shown.find("process 1: write 1 1, lines 5 to 8") == nullptr);
  CHECK(shown.find(stale) == nullptr);
  shown.press("Jump to the conflict");
  CHECK(shown.find(stale) != nullptr);
  const std::string other_key = "process 2: write 0 398, lines 1593 to 1596";
  CHECK(shown.find(other_key) == nullptr);
  shown.press("All keys");
  CHECK(shown.find(other_key) != nullptr);

  ShareRequest shared;
  shown.app.platform().share = [&](const ShareRequest& request) { shared = request; };
  shown.press("Export HTML");
  CHECK(shared.kind == ShareKind::history_html);
  CHECK(shared.text.find(stale) != std::string::npos);
}

TEST_CASE("recorded history: conventions that a file does not record can be chosen") {
  Shown shown{App::Fixed()};
  open(shown, "0 :invoke :read nil\n0 :ok :read 0\n0 :invoke :read nil\n0 :ok :read nil\n");
  shown.press("Assume the initial value 0");
  CHECK(shown.find("Not linearizable") != nullptr);
  shown.press("Treat null reads as unknown");
  CHECK(shown.find("Linearizable") != nullptr);
  shown.press("Assume the initial value 0");
  CHECK(shown.find("Not linearizable") != nullptr);

  open(shown, "0 :invoke :write [1 2 3]\n0 :ok :write [1 2 3]\n");
  CHECK(shown.value("Explanation").find("Each collection is treated as a single value") != std::string::npos);
}

TEST_CASE("recorded history: sequential consistency gives an order, or a conflict across keys") {
  for (const int width : {1440, 1280, 390}) {
    CAPTURE(width);
    Shown shown(App::Fixed(), width, width == 1440 ? 900 : width == 1280 ? 720 : 844);
    open(shown, test::kInversionHistory);
    shown.press("Check sequential consistency");
    CHECK(shown.find("Sequentially consistent") != nullptr);
    CHECK(shown.find("process 0: write 1, lines 1 to 2, number 1 in the order") != nullptr);
    CHECK(shown.count("Show process") == 0);
    CHECK(layout_faults_of(shown) == "");
    open(shown, test::kCrossedWritesHistory);
    shown.press("Check sequential consistency");
    CHECK(shown.find("Not sequentially consistent") != nullptr);
    CHECK(shown.value("process 0: read :y null, lines 5 to 6") == "cannot be ordered");
    CHECK(shown.value("process 1: read :x null, lines 7 to 8") == "cannot be ordered");
    CHECK(layout_faults_of(shown) == "");
    shown.press("Check linearizability");
    CHECK(shown.find("Not linearizable") != nullptr);
  }
}

TEST_CASE("recorded history: a bad file is refused and leaves the open one in place") {
  Shown shown{App::Fixed()};
  open(shown, "0 :invoke :write 1\n0 :fail :write 1\n");
  CHECK(shown.value("Explanation").find("nothing to order") != std::string::npos);
  const Result<void> opened = shown.app.open_history("bad.log", "0 :ok :write 1\n");
  REQUIRE(!opened.has_value());
  CHECK(opened.error().text.starts_with("bad.log:1: "));
  shown.settle();
  CHECK(shown.value("Linearizable") == "history.log");
}

}  // namespace paxoscope::ui::recorded_history_test
