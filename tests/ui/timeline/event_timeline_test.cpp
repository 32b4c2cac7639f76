// The timeline in event order.
#include "tests/ui/input.h"
#include "ui/views/figures/pictures.h"
#include "ui/views/timeline/spacetime/event_columns.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui::event_timeline_test {
namespace {

constexpr char kFiveServers[] = R"(
title = "Five servers"
protocols = ["raft"]
duration = "1min"
[cluster]
servers = 5
[network]
latency = "10ms"
)";

/// Elects A without letting any time pass.
void elect_by_hand(Shown& lab) {
  for (const char* name : {"Pending", "Time out: A's election timer", "Deliver: RequestVote from A to B",
                           "Deliver: RequestVote from A to C", "Deliver: RequestVote reply from B to A",
                           "Deliver: RequestVote reply from C to A"})
    lab.press(name);
  REQUIRE(lab.app.run()->now_us() == 0);
}

TEST_CASE("event timeline: a short run is shown whole, and a long one around its anchor") {
  const auto gap = [](uint64_t event) { return event % 2 == 0 ? 10.0f : 30.0f; };
  for (const uint64_t last : {0U, 1U, 40U, 100U, 5000U}) {
    for (const uint64_t anchor : {uint64_t{0}, last / 2, last}) {
      CAPTURE(last);
      CAPTURE(anchor);
      const EventColumns columns(last, anchor, 1000, gap);
      CHECK(columns.shows(anchor));
      CHECK((columns.first() == 0 && columns.last() == last) == (last <= 100));
      CHECK(columns.offset_of(columns.last()) <= 1000.5f);
      for (uint64_t event = columns.first(); event <= columns.last(); ++event)
        REQUIRE(columns.nearest_event(columns.offset_of(event) + 1) == event);
    }
  }
}

TEST_CASE("event timeline: what happens at one instant is drawn in order, with named arrows") {
  Shown lab(kFiveServers);
  elect_by_hand(lab);
  const SemanticItem* candidate = lab.find("Candidate A, term 1");
  const SemanticItem* leader = lab.find("Leader A, term 1");
  REQUIRE(candidate != nullptr);
  REQUIRE(leader != nullptr);
  CHECK(candidate->width > 50);
  CHECK(leader->x >= candidate->x + candidate->width - 1);
  CHECK(lab.count("Arrow: RequestVote (term 1) from A") == 1);  // The two requests share a label.
  CHECK(lab.count("Arrow: RequestVote reply") == 2);

  TimelineView view;
  view.event_order = true;
  const std::string svg =
      timeline_svg(lab.app.run()->observe({1, 4}), lab.app.run()->timeline(), "Election", view);
  CHECK(svg.find("RequestVote") != std::string::npos);
  CHECK(svg.find("Leader, term 1") != std::string::npos);
}

TEST_CASE("event timeline: it is the default until Play is first pressed, and a choice stays") {
  for (const bool chooses : {false, true}) {
    Shown lab(kFiveServers);
    CHECK(lab.find("Event order")->state == 1);
    if (chooses) lab.press("Event order");
    lab.press("Play");
    lab.press("Pause");
    CHECK((lab.find("Event order")->state == 1) == chooses);
    CHECK((lab.find("Simulated time")->state == 1) == !chooses);
  }
}

TEST_CASE("event timeline: a click moves the playhead to an event that shares its time with others") {
  Shown lab(kFiveServers);
  elect_by_hand(lab);
  const SemanticItem* candidate = lab.find("Candidate A, term 1");
  REQUIRE(candidate != nullptr);
  lab.point({static_cast<float>(candidate->x + 1), static_cast<float>(candidate->y + 60)});
  ImGui::GetIO().MouseDown[0] = true;
  lab.settle();
  ImGui::GetIO().MouseDown[0] = false;
  lab.settle();
  CHECK(lab.app.run()->event() == 1);
  CHECK(lab.app.run()->timeline().last_event == 5);
}

}  // namespace
TEST_CASE("timeline: a click beside the middle of a marker lands on its event") {
  Shown lab("empty-lab", 0, 1440);
  Run& run = *lab.app.run();
  run.seek_time(150'000);
  REQUIRE(run.perform(*parse_action("propose A x=1"), 150'000));
  const MarkRecord mark = run.timeline().marks.back();
  for (const char* mode : {"Simulated time", "Event order"}) {
    CAPTURE(mode);
    lab.to(300'000);
    lab.press(mode);
    const SemanticItem* item = lab.find(mark.label);
    REQUIRE(item != nullptr);
    click_at(lab, {static_cast<float>(item->x + 1), static_cast<float>(item->y + 6)});
    CHECK(run.event() == mark.event);
  }
}

}  // namespace paxoscope::ui::event_timeline_test
