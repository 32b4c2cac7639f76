// Configurations, snapshots, durability and ballots on the screen: where they stand, what is drawn and said.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "tests/ui/fixture/fixture.h"
#include "tests/ui/shown.h"
#include "ui/kit/geometry.h"

namespace paxoscope::ui {
namespace {

// --- the screen

TEST_CASE("configurations are drawn and said with their members and state") {
  const ImU32 running = with_alpha(theme_of(ThemeName::dark).accent, 0.08f), sealed = with_alpha(theme_of(ThemeName::dark).text2, 0.05f);
  {
    Shown shown(reconfiguration_fixture());
    CHECK(shown.value("Configuration 1") == "sealed at index 24, members A B C");
    CHECK(shown.value("Configuration 2") == "running, members A B D");
    CHECK(shown.drawn(running) > 0);
    CHECK(shown.drawn(sealed) > 0);
  }
  Shown plain(main_fixture());
  CHECK(plain.find("Configuration 1") == nullptr);
  CHECK(plain.drawn(running) == 0);
  CHECK(plain.drawn(sealed) == 0);
}

TEST_CASE("a joining server says how far it is, a retired one that it is") {
  Shown shown(reconfiguration_fixture());
  CHECK(shown.value("Server D").find("Catching up") == 0);
  CHECK(shown.value("Server D").find("20 of 24 entries fetched for configuration 2") != std::string::npos);
  CHECK(shown.value("Server C").find("Retired") == 0);
}

TEST_CASE("whoever only asks for promises has no crown, and a word where there is room") {
  for (const int width : {1440, 390}) {
    CAPTURE(width);
    const auto stroked = [&](Role role) {
      App::Fixed fixed = main_fixture();
      fixed.observation.servers[0].role = role;
      Shown shown(std::move(fixed), width, width < 600 ? 844 : 900);
      return shown.drawn(colours_of({1, 5, 0, 1}, main_fixture().timeline).stroke);
    };
    CHECK(stroked(Role::preparing) == stroked(Role::follower));
    CHECK(stroked(Role::leader) > stroked(Role::follower));
  }
  Shown shown("quorum-loss", 4, 1440);
  CHECK(shown.value("Server A").find("Preparing, ballot 2") == 0);
  CHECK(shown.value("Timeline row for server A") == "Preparing");
}

TEST_CASE("logs say what is not yet persisted and where a configuration begins") {
  int dashed = 0;
  {
    Shown shown(reconfiguration_fixture());
    CHECK(shown.beginning("A's log").find("26 w=2 not yet persisted") != std::string::npos);
    CHECK(shown.beginning("C's log").find("in memory only") == std::string::npos);
    CHECK(shown.find("config 2 begins after index 24") != nullptr);
    dashed = ImGui::GetDrawData()->TotalVtxCount;
  }
  // The dashed edge is drawn too: with everything on disk the picture has fewer vertices.
  App::Fixed durable = reconfiguration_fixture();
  for (ServerView& server : durable.observation.servers)
    for (LogCell& cell : server.cells) cell.durable = true;
  Shown safe(std::move(durable));
  CHECK(ImGui::GetDrawData()->TotalVtxCount < dashed);
}

TEST_CASE("a snapshot is one wide cell, and trimmed entries without one are said to be trimmed") {
  App::Fixed fixed = main_fixture();
  const auto cut = [&](size_t which, CellState state) {
    ServerView& server = fixed.observation.servers[which];
    server.trimmed_to = 5;
    for (LogCell& cell : server.cells)
      if (cell.index <= 5) cell.state = state, cell.attempt_id = 0;
  };
  cut(0, CellState::snapshot);
  fixed.observation.servers[0].snapshot_to = 5;
  cut(1, CellState::trimmed);
  Shown shown(fixed);
  CHECK(shown.beginning("A's log").find("A's log: snapshot up to 5, 6 ") == 0);
  CHECK(shown.beginning("B's log").find("B's log: trimmed up to 5, 6 ") == 0);
  CHECK(shown.beginning("C's log").find("C's log: 1 x=1") == 0);
}

TEST_CASE("the inspector says what the disk still holds") {
  Shown shown(reconfiguration_fixture());
  shown.open_tool("State");
  CHECK(shown.value("Decided index") == "25, on disk 24");
  CHECK(shown.value("Log length") == "26, on disk 25");
  CHECK(shown.value("Configuration") == "c2");
}

TEST_CASE("the timeline marks stop-signs, the start of a configuration and who joins") {
  Shown shown(reconfiguration_fixture());
  for (const char* label : {"A: stop-sign decided", "B: stop-sign decided", "C: stop-sign decided",
                            "config 2 starts", "D joins configuration 2"}) {
    CAPTURE(label);
    CHECK(shown.count(label) == 1);
  }
}

// --- real runs

constexpr const char* kRemoval = R"(
title = "Remove D"
protocols = ["omnipaxos"]
duration = "3s"
[cluster]
servers = 4
first_leader = "A"
election_timeout = "100ms"
[network]
latency = ["8ms", "12ms"]
[[client]]
server = "B"
start = "100ms"
think = "20ms"
)";

TEST_CASE("a person puts a configuration together, and the world says why it refuses another") {
  Shown shown(kRemoval);
  shown.to(600'000);
  shown.press("Reconfigure");
  shown.press("Change the members\xe2\x80\xa6");
  REQUIRE(shown.find("Propose {A,B,C,D}") != nullptr);
  shown.press("Member D");
  shown.press("First leader");
  shown.press("Propose {A,B,C}");
  REQUIRE(shown.app.run()->journal().size() == 1);
  CHECK(format_action(shown.app.run()->journal().back().action) == "reconfigure A,B,C lead A");
  CHECK(shown.find("Propose {A,B,C}") == nullptr);
  CHECK(shown.find("Error") == nullptr);

  // Nobody is there to propose it to.
  for (ServerId id = 1; id <= 4; ++id) {
    Action crash;
    crash.kind = ActionKind::crash;
    crash.a = id;
    REQUIRE(shown.app.run()->perform(crash).has_value());
  }
  shown.refresh();
  shown.press("Reconfigure");
  shown.press("Change the members\xe2\x80\xa6");
  shown.press("Member C");
  shown.press("Propose {A,B,D}");
  CHECK(shown.app.run()->journal().size() == 5);
  CHECK(shown.value("Error").size() > 10);
}

TEST_CASE("after a reconfiguration lanes, stop-signs and colours belong to the new configuration") {
  Shown shown(kRemoval);
  shown.to(600'000);
  Action action = *parse_action("reconfigure A,B,C");
  REQUIRE(shown.app.run()->perform(action).has_value());
  const uint64_t before = shown.app.run()->event();
  shown.to(1'200'000);
  const Timeline& timeline = shown.app.run()->timeline();
  const auto marks = [&](MarkKind kind) {
    return std::count_if(timeline.marks.begin(), timeline.marks.end(),
                         [&](const MarkRecord& mark) { return mark.kind == kind; });
  };
  CHECK(marks(MarkKind::stop_sign) == 4);
  CHECK(marks(MarkKind::configuration) == 1);
  CHECK(timeline.lanes.back().epoch.configuration == 2);
  CHECK(std::any_of(timeline.changes.begin(), timeline.changes.end(), [](const LaneChange& change) {
    return change.server == 4 && change.membership == Membership::retired;
  }));
  CHECK(shown.value("Server D").find("Retired") == 0);
  CHECK(shown.value("Configuration 2") == "running, members A B C");

  // Acting in the past takes all of it back.
  shown.app.run()->seek(before);
  REQUIRE(shown.app.run()->perform(*parse_action("crash D")).has_value());
  CHECK(marks(MarkKind::stop_sign) == 0);
  CHECK(marks(MarkKind::configuration) == 0);
  CHECK(std::none_of(timeline.changes.begin(), timeline.changes.end(),
                     [](const LaneChange& change) { return change.membership == Membership::retired; }));
}

TEST_CASE("ballots over time: what is promised, raised and elected, and a press goes there") {
  Shown shown(kRemoval);
  shown.to(500'000);
  REQUIRE(shown.app.run()->perform(*parse_action("crash A")).has_value());
  shown.app.run_changed();
  shown.to(1'200'000);
  const Timeline& timeline = shown.app.run()->timeline();
  const LaneChange* raised = nullptr;
  for (const LaneChange& change : timeline.changes)
    if (change.kind == LaneKind::own_ballot && change.from_us > 500'000 && raised == nullptr) raised = &change;
  REQUIRE(raised != nullptr);
  const Epoch epoch = raised->epoch;
  const TimeUs at_us = raised->from_us;
  const std::string owner = server_label(raised->server), ballot = epoch_label(epoch);
  shown.to(at_us + 100'000);
  shown.open_tool("Ballots");
  shown.press("Each server");
  CHECK(shown.value(owner + "'s ballots").find("own " + ballot + ", promised ") == 0);
  CHECK(shown.find(owner + " elected " + owner + " with " + ballot) != nullptr);
  shown.press(owner + " raises its ballot to " + ballot);
  CHECK(shown.app.run()->now_us() == at_us);
  CHECK(shown.beginning("A's log") != "nothing");
}

TEST_CASE("notes of the second configuration speak of its ballots") {
  Shown shown(kRemoval);
  shown.to(600'000);
  REQUIRE(shown.app.run()->perform(*parse_action("reconfigure A,B,C lead B")).has_value());
  shown.to(1'500'000);
  int seen = 0;
  for (int i = 0; i < 40 && shown.app.run()->step_back(StepUnit::change); ++i) {
    const Observation observation = shown.app.run()->observe({1, 1});
    for (const NoteView& note : observation.event.notes)
      for (const Field& value : note.values)
        if (value.value.kind == FieldKind::epoch && value.value.epoch) {
          CHECK(value.value.epoch.configuration == 2);
          ++seen;
        }
  }
  CHECK(seen > 0);
}

}  // namespace
}  // namespace paxoscope::ui
