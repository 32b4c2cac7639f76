// The lab's step-by-step views, as a user moves through them.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/ui/input.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::subjects_test {

/// Opens the lab as a newcomer does.
struct Lab : Shown {
  explicit Lab(int width = 1280, int height = 720) : Shown("lab", 0, width) {
    start(width, height);
    app.load(nullptr);
    app.navigate_to(Section::lab);
    settle();
  }

  std::string headline() {
    for (const SemanticItem& item : app.semantics().items())
      if (static_cast<SemanticRole>(item.role) == SemanticRole::heading)
        return label_of(app.semantics(), item);
    return "";
  }
  /// Presses the clicker's forward key until the run stays where it is, and returns the headlines.
  std::vector<std::string> click_through() {
    std::vector<std::string> headlines;
    for (uint64_t before = UINT64_MAX; std::exchange(before, app.run()->event()) != app.run()->event();) {
      headlines.push_back(headline());
      check_layout();
      press_key(*this, ImGuiKey_PageDown);
    }
    return headlines;
  }
  void check_layout() {
    const LayoutRecorder recorder;
    app.frame(now += 0.02);
    INFO(headline());
    CHECK(layout_faults(recorder.boxes, app.semantics(), {}) == "");
  }
};

TEST_CASE("subjects: the lab starts settled, and a leader change ends with the adopted entry") {
  Lab lab;
  CHECK(lab.headline() == "A is the leader, and all running servers have decided 2 entries.");
  lab.press("Crash the leader");
  const std::vector<std::string> expected = {
      "Server A crashes.",
      "E elects itself with 2·E, the highest ballot that it has heard.",
      "B, C, D and E have promised 2·E.",
      "E adopts B's log.",
      "B, C, D and E have accepted E's log in 2·E.",
      "E decides z=3 at index 3."};
  CHECK(lab.click_through() == expected);
  CHECK(lab.value(expected.back()).starts_with("No further step comes by itself."));

  for (size_t i = expected.size() - 1; i-- > 0;) {
    press_key(lab, ImGuiKey_PageUp);
    CHECK(lab.headline() == expected[i]);
    if (i == 3) CHECK(lab.value("Row B") == "Promised: 2·E; Accepted in: 1·A; Adopted");
  }
}

TEST_CASE("subjects: switching views never changes the run, and a stage's label returns to it") {
  Lab lab;
  lab.press("Crash the leader");
  lab.press("Next");
  const uint64_t elected = lab.app.run()->event(), hash = lab.app.run()->state_hash();
  for (const char* view : {"Ballots", "Logs", "Futures", "Reconfiguration", "Everything", "Leader change"}) {
    lab.press(std::string("View: ") + view);
    lab.check_layout();
    CHECK(lab.app.run()->state_hash() == hash);
  }
  lab.press("Next");
  lab.press("Stage 2: E is elected");
  CHECK(lab.app.run()->event() == elected);
}

TEST_CASE("subjects: each demonstration takes a few clicks, at every size") {
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    Lab lab(static_cast<int>(size.x), static_cast<int>(size.y));
    CAPTURE(size.x);
    lab.check_layout();
    const auto run_through = [&](const char* title) {
      lab.press(title);
      const std::vector<std::string> headlines = lab.click_through();
      CHECK(headlines.size() >= 5);
      CHECK(headlines.size() <= 8);
      lab.app.lab_screen().apply(cmd::Undo{});
      lab.settle();
      return headlines.back();
    };
    run_through("Crash the leader");
    CHECK(run_through("Cut off the leader while it has a write") == "A cancels its proposal z=3.");
    run_through("Replace a server");
  }
}

TEST_CASE("subjects: without a quorum, Next stays and gives the verdict") {
  Lab lab;
  lab.press("Crash the leader");
  for (const char* server : {"Server B", "Server C"}) {
    lab.press("Crash");
    lab.press(lab.beginning(server));
  }
  const uint64_t event = lab.app.run()->event();
  lab.press("Next");
  CHECK(lab.app.run()->event() == event);
  CHECK(lab.value(lab.headline()).find("No new request can be decided") != std::string::npos);
}

TEST_CASE("subjects: Replace needs only the choice of a server, and each protocol has its own views") {
  Lab lab;
  lab.app.lab_screen().apply(cmd::SetProtocol{"raft"});
  lab.settle();
  CHECK(lab.find("View: Futures") == nullptr);
  lab.press("Replace a member");
  lab.press("Replace B");
  CHECK(lab.find("View: Membership")->state == 1);
  CHECK(lab.click_through().back() == "A commits the new configuration.");
  CHECK(lab.app.run()->observe({}).configurations.back().members == std::vector<ServerId>{1, 3, 4, 5, 6});
}

TEST_CASE("subjects: any other run opens in Everything, and the menu leads to the views") {
  Shown shown("leader-crash", 0, 1440);
  CHECK(shown.find("View: Logs") == nullptr);
  shown.choose("Step-by-step views");
  CHECK(shown.find("View: Logs")->state == 1);
}

}  // namespace paxoscope::ui::subjects_test
