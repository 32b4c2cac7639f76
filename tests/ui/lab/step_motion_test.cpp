// The motion from one step of a story to the next, and Play at reading pace.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/ui/lab/lab_user.h"

namespace paxoscope::ui::subjects_test {

struct MovingLab : Lab {
  explicit MovingLab(const char* demonstration) {
    press(demonstration);
    app.set_reduced_motion(false);
  }

  void begin(const char* label) {
    REQUIRE(find(label) != nullptr);
    app.semantics().activate(find(label)->id);
    for (int frame = 0; frame < 3; ++frame) app.frame(now += 0.001);
  }
  /// Draws frames until the lab asks for no more, and returns how long that has taken.
  double seconds_until_idle() {
    const double began = now;
    while (app.frame(now += 0.02) && now < began + 200) continue;
    return now - began;
  }
};

TEST_CASE("motion: a step takes about a second, and then the lab draws no more frames") {
  MovingLab lab("Crash the leader");
  lab.begin("Next");
  lab.seconds_until_idle();
  lab.begin("Next");
  const uint64_t hash = lab.app.run()->state_hash();
  CHECK(lab.headline() == "B, C, D and E have promised 2·E.");
  CHECK(lab.beginning("Prepare") != "nothing");
  const double seconds = lab.seconds_until_idle();
  CHECK(seconds > 0.8);
  CHECK(seconds < 1.6);
  CHECK(lab.beginning("Prepare") == "nothing");
  CHECK(lab.app.run()->state_hash() == hash);
}

TEST_CASE("motion: another press finishes it, and neither Back nor reduced motion has any") {
  MovingLab lab("Crash the leader");
  lab.begin("Next");
  const std::string headline = lab.headline();
  lab.begin("Next");
  CHECK(lab.seconds_until_idle() < 0.6);  // The ring around a server that has changed still fades.
  CHECK(lab.headline() == headline);

  lab.begin("Next");
  lab.begin("Back");
  CHECK(lab.seconds_until_idle() < 0.4);
  CHECK(lab.headline() == headline);

  lab.app.set_reduced_motion(true);
  lab.begin("Next");
  CHECK(lab.headline() != headline);
  CHECK(lab.seconds_until_idle() < 0.4);
}

TEST_CASE("motion: a lost message stays at its cut") {
  Lab lab;
  for (const char* label : {"Partition", "Server A", "Apply the partition", "Propose", "Server A"})
    lab.press(label);
  CHECK(lab.value("Lost messages").starts_with("Accept from A to E; Accept from A to D"));
}

TEST_CASE("motion: Play tells the steps of Next at reading pace, and stops at rest") {
  std::vector<std::string> expected;
  {
    Lab lab;
    lab.press("Crash the leader");
    expected = lab.click_through();
  }
  MovingLab lab("Crash the leader");
  std::vector<std::string> told = {lab.headline()};
  lab.begin("Play");
  double changed_s = 0;
  for (const double began = lab.now; lab.app.frame(lab.now += 0.1) && lab.now < began + 200;) {
    if (lab.headline() == told.back()) continue;
    told.push_back(lab.headline());
    CHECK(lab.now - changed_s >= (told.size() > 2 ? 2.4 : 0));
    changed_s = lab.now;
  }
  CHECK(told == expected);
  CHECK(lab.find("Play") != nullptr);

  const uint64_t last_event = lab.app.run()->event();
  lab.begin("Play");
  for (int frame = 0; frame < 5; ++frame) lab.app.frame(lab.now += 0.02);
  CHECK(lab.app.run()->event() < last_event);
  CHECK(lab.find("Pause") != nullptr);
}

TEST_CASE("start: a click on a server offers its faults, and then its restart") {
  Lab lab(1280, 720, true);
  for (const char* label : {"Server A", "Isolate"}) lab.press(label);
  CHECK_FALSE(lab.app.run()->world().link(1, 2).up);
  for (const char* label : {"Crash", "Server A"}) lab.press(label);
  CHECK(lab.app.run()->world().host(1)->status == ServerStatus::down);
  for (const char* label : {"Server A", "Restart"}) lab.press(label);
  CHECK(lab.app.run()->world().host(1)->status == ServerStatus::up);
}

TEST_CASE("motion: Play at the lab's start shows a first step at once") {
  Lab lab(1280, 720, true);
  const std::string start = lab.headline();
  lab.app.semantics().activate(lab.find("Play")->id);
  for (int frame = 0; frame < 10; ++frame) lab.app.frame(lab.now += 0.02);
  CHECK(lab.headline() != start);
  CHECK(lab.find("Pause") != nullptr);
}

TEST_CASE("start: it offers three things to try, and the other controls come with the first action") {
  for (const int width : {1440, 1280, 390}) {
    Lab lab(width, width == 1280 ? 720 : 844, true);
    lab.check_layout();
    CHECK(lab.find("Crash the leader") != nullptr);
    for (const char* label :
         {"Replace a server", "Quorum loss", "View: Ballots", "View", "More faults", "Experiment"})
      CHECK(lab.find(label) == nullptr);
    lab.press("Link A–B");
    CHECK(lab.find(width == 390 ? "View" : "View: Ballots") != nullptr);
  }
}

}  // namespace paxoscope::ui::subjects_test
