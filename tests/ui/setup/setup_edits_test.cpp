// What becomes of the user's edits and actions when the setup is applied, and when they act while paused.
#include <algorithm>

#include "base/quantity.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/kit/layout_recorder.h"

namespace paxoscope::ui::setup_edits_test {

struct Lab : Shown {
  Lab() : Shown("empty-lab", 0, 1440) { press("Setup"); }
  void fill(const char* field, const char* characters) {
    press(field);
    type_text(*this, characters);
  }
  void crash_a_server() {
    to(100'000);
    REQUIRE(app.run()->perform({.kind = ActionKind::crash, .a = 2}));
    app.run_changed();
  }
};

Rect rect_of(const SemanticItem& item) {
  return {{static_cast<float>(item.x), static_cast<float>(item.y)},
          {static_cast<float>(item.x + item.width), static_cast<float>(item.y + item.height)}};
}

TEST_CASE("setup: a comparison starts from the edited setup") {
  Lab lab;
  lab.press("Add a server");
  lab.press("Protocol: Raft");
  lab.press("Multi-Paxos");
  lab.press("Compare with: Nothing");
  lab.press("OmniPaxos");
  const Run& run = *lab.app.run();
  CHECK(run.options().protocol == "multipaxos");
  REQUIRE(run.beside() != nullptr);
  CHECK(run.beside()->options().protocol == "omnipaxos");
  CHECK(run.beside()->scenario().world.servers.size() == 4);
}

TEST_CASE("setup: no comparison is offered while an edit is invalid") {
  Lab lab;
  lab.fill("Election timeout", "2");
  CHECK(lab.value("Compare with") == "Fix the error first");
}

TEST_CASE("setup: new logs start without the earlier actions, which Undo restores") {
  Lab lab;
  lab.crash_a_server();
  lab.fill("Initial logs as terms", "A 1 1");
  lab.press("Apply and rerun");
  CHECK(lab.app.run()->journal().empty());
  lab.press("Undo: restore the previous run");
  CHECK(lab.app.run()->journal().size() == 1);
}

TEST_CASE("a notice of any length covers neither the cluster nor the controls") {
  Lab lab;
  std::string message;
  for (int i = 0; i < 100; ++i) message += "This warning is very long. ";
  lab.app.show_error(message);
  for (const auto& [width, height] :
       {std::pair{1440, 900}, {1280, 720}, {1024, 768}, {390, 844}, {844, 390}}) {
    lab.start(width, height);
    lab.settle();
    REQUIRE(lab.value("Error") == message);
    for (const char* name : {"Server A", "Server B", "Server C", "Play", "Step forward", "Menu"})
      CHECK_FALSE(overlap(rect_of(*lab.find("Error")), rect_of(*lab.find(name))));
  }
}

TEST_CASE("setup: the notice leaves the buttons free, and goes once it has been read") {
  Lab lab;
  lab.crash_a_server();
  lab.press("Add a server");
  lab.press("Apply and rerun");
  REQUIRE(lab.find("Notice") != nullptr);
  for (const char* name : {"Propose", "Reconfigure", "More faults", "Server A", "Apply and rerun"}) {
    REQUIRE(lab.find(name) != nullptr);
    CHECK_FALSE(overlap(rect_of(*lab.find("Notice")), rect_of(*lab.find(name))));
  }
  lab.now += 20;
  lab.point(ImVec2{5, 5});
  CHECK(lab.find("Notice") == nullptr);
}

TEST_CASE("an action while paused happens at the time on the clock") {
  Shown lab("empty-lab", 0, 1440);
  lab.to(1'200'000);
  lab.app.play(true);
  for (int i = 0; i < 1000 && lab.app.shown_us() < lab.app.run()->now_us() + 5'000; ++i)
    lab.app.frame(lab.now += 0.05);
  lab.app.play(false);
  lab.settle();
  const TimeUs paused_us = lab.app.shown_us();
  REQUIRE(paused_us > lab.app.run()->now_us());
  lab.press("Link A\u2013B");
  CHECK(lab.app.run()->journal().size() == 1);
  CHECK(lab.app.shown_us() == paused_us);
  CHECK(lab.app.run()->now_us() == paused_us);
}

TEST_CASE("a latency is not labelled where its link is not drawn") {
  Shown shown("raft-figure-8", 0, 1440);
  shown.app.open(std::move(*Run::create(shown.app.run()->scenario(), {})));
  REQUIRE(shown.app.lesson_screen().go_to(6));
  shown.settle();
  const Observation& seen = shown.app.lesson_screen().seen();
  const auto is_down = [&](ServerId id) { return seen.servers[id - 1].status == ServerStatus::down; };
  std::ptrdiff_t undrawn = 0, drawn = 0;
  for (const LinkView& link : seen.links)
    if (link.slow && link.up) ++(is_down(link.from) || is_down(link.to) ? undrawn : drawn);
  REQUIRE(undrawn > 0);
  const std::vector<LayoutBox> boxes = record_frame(shown);
  CHECK(std::count_if(boxes.begin(), boxes.end(), [](const LayoutBox& box) {
          return box.kind == LayoutBox::Kind::label && box.name.ends_with(" ms");
        }) <= drawn);
}

TEST_CASE("one of a thing is named in the singular") {
  CHECK(quantity(1, "implementation detail") == "1 implementation detail");
  CHECK(quantity(0, "step") == "0 steps");
  CHECK(quantity(2, "step") == "2 steps");
}

}  // namespace paxoscope::ui::setup_edits_test
