// The parts of a Run, each without the others.
#include <doctest/doctest.h>

#include <algorithm>
#include <vector>

#include "engine/run/run.h"
#include "protocols.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"

namespace paxoscope::test {
namespace {

Simulation new_simulation() {
  return {
      *find_protocol("omnipaxos"), load_file("leader-crash"), {.protocol = "omnipaxos", .switches_off = {}}};
}

std::vector<std::string> line_ids_of(const std::vector<ExecutedLine>& lines) {
  std::vector<std::string> ids;
  ids.reserve(lines.size());
  for (const ExecutedLine& line : lines) ids.emplace_back(line.id);
  return ids;
}

TEST_CASE("run parts: checkpoints stay bounded and evenly spaced") {
  Scenario scenario = load_file("leader-crash");
  scenario.duration_us = 600'000'000;
  RunState state(*find_protocol("omnipaxos"), scenario, {}, 1, Side::left);
  play_initial_event(state, scenario, nullptr);
  Checkpoints checkpoints;
  checkpoints.restart(state);
  const auto play_to = [&](uint64_t event) {
    while (state.world.event() < event &&
           play_event(state, scenario, scenario.duration_us, {}, [](RunRecorder&) { return false; }))
      checkpoints.offer(state);
    REQUIRE(state.world.event() == event);
  };
  constexpr uint64_t kInterval = Checkpoints::kFirstInterval;
  constexpr uint64_t kFull = Checkpoints::kMaxCount * kInterval;

  play_to(kFull - 1);
  CHECK(checkpoints.size() == Checkpoints::kMaxCount);
  CHECK(checkpoints.at_or_before(kInterval - 1).world.event() == 0);
  CHECK(checkpoints.at_or_before(kInterval).world.event() == kInterval);

  play_to(kFull);
  CHECK(checkpoints.size() == Checkpoints::kMaxCount / 2 + 1);
  CHECK(checkpoints.at_or_before(3 * kInterval).world.event() == 2 * kInterval);
  CHECK(checkpoints.at_or_before(kFull).world.state_hash() == state.world.state_hash());

  checkpoints.truncate(4 * kInterval - 1);
  CHECK(checkpoints.at_or_before(kFull).world.event() == 2 * kInterval);
  checkpoints.truncate(0);
  CHECK(checkpoints.size() == 1);
}

TEST_CASE("run parts: a burst of lost messages gets few arrows, and all others get theirs") {
  Scenario scenario = required(
      load_scenario("title = 'T'\nduration = '4s'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n"
                    "[[client]]\nserver = 'A'\nloop = 'open'\nevery = '10ms'\noutstanding = 64\nstay = true\n"
                    "[[step]]\nat = '200ms'\ndo = 'partition A,B|C|D|E'\n",
                    "burst"));
  Simulation simulation(*find_protocol("multipaxos"), std::move(scenario), {});
  simulation.seek(UINT64_MAX);
  const Timeline& timeline = simulation.timeline();
  std::vector<size_t> lost(timeline.last_event + 1);
  for (const ArrowRecord& arrow : timeline.arrows) lost[arrow.sent_event] += arrow.fate == MessageFate::lost;
  CHECK(*std::max_element(lost.begin(), lost.end()) == TimelineBuilder::kMaxBurstArrows);
  CHECK(timeline.arrows.back().message_id > timeline.arrows.size());
  for (const OriginRecord& origin : timeline.origins)
    if (origin.kind == EventKind::delivery) REQUIRE(timeline.arrow(origin.message_id) != nullptr);
}

TEST_CASE("run parts: a simulation's revision changes only when events are discarded") {
  Simulation simulation = new_simulation();
  const uint64_t revision = simulation.revision();
  simulation.seek(100);
  const uint64_t hash = simulation.state().world.state_hash();
  simulation.go_to(40);
  CHECK(simulation.last_event() == 100);
  CHECK(simulation.last_state().world.state_hash() == hash);
  CHECK(simulation.previous_state().world.event() == 39);
  simulation.switch_journal({}, 100, 40);
  CHECK_FALSE(
      simulation.load_journal({{10, action("crash A")}, {10, action("crash B")}}, JournalMismatch::fail));
  CHECK(simulation.revision() == revision);

  simulation.append_action({40, action("crash A")});
  CHECK(simulation.revision() != revision);
  CHECK(simulation.event() == 41);
  CHECK(simulation.last_event() == 41);
  simulation.switch_journal({}, 100, 100);
  CHECK(simulation.state().world.state_hash() == hash);
}

TEST_CASE("run parts: a journal that does not match is rejected or truncated") {
  Simulation simulation = new_simulation();
  simulation.seek(20);
  const std::vector<JournalEntry> journal = {{10, action("crash A")}, {kMaxRunEvents - 1, action("crash B")}};
  CHECK_FALSE(simulation.load_journal(journal, JournalMismatch::fail));
  CHECK(simulation.journal().empty());
  CHECK(simulation.event() == 20);
  REQUIRE(simulation.load_journal(journal, JournalMismatch::truncate));
  CHECK(simulation.journal() == std::vector<JournalEntry>{journal[0]});
  CHECK(simulation.last_event() == 0);
}

TEST_CASE("run parts: descriptions follow an event that is replaced") {
  Simulation simulation = new_simulation();
  const CodeTrace code(simulation);
  const Describer describer(simulation, code);
  simulation.seek(30);
  while (code.executed_lines().empty()) REQUIRE(simulation.advance());
  const uint64_t event = simulation.event();
  const std::vector<std::string> lines = line_ids_of(code.executed_lines());
  const EventKind kind = describer.observe({1, 8}, {}).event.kind;
  REQUIRE(kind != EventKind::action);

  simulation.go_to(event - 1);
  simulation.append_action({event - 1, action("crash A")});
  CHECK(code.executed_lines().empty());
  CHECK(describer.observe({1, 8}, {}).event.kind == EventKind::action);

  simulation.switch_journal({}, event, event);
  CHECK(line_ids_of(code.executed_lines()) == lines);
  CHECK(describer.observe({1, 8}, {}).event.kind == kind);
}

TEST_CASE("run parts: a stepper pauses at a breakpoint, and catching up does not") {
  Simulation simulation = new_simulation();
  const CodeTrace code(simulation);
  Stepper stepper(simulation, code);
  stepper.set_breakpoints({StepUnit::delivery});
  CHECK_FALSE(stepper.run_until(500'000));
  CHECK(stepper.at_breakpoint());
  const uint64_t paused_at = simulation.event();

  stepper.catch_up(500'000);
  const uint64_t caught_up = simulation.event();
  CHECK(caught_up > paused_at);
  CHECK(simulation.now_us() <= 500'000);
  REQUIRE(simulation.advance());
  CHECK(simulation.now_us() > 500'000);
}

TEST_CASE("run parts: branches stay a tree, and report each change of the journal") {
  Simulation simulation = new_simulation();
  int changes = 0;
  Branches branches(simulation, [&] { ++changes; });
  const auto fork_at = [&](uint64_t event, const char* text) {
    simulation.seek(event + 10);
    simulation.go_to(event);
    REQUIRE(branches.perform(action(text), -1, simulation.now_us()));
  };
  fork_at(20, "crash A");
  fork_at(30, "crash B");
  REQUIRE(branches.size() == 3);
  CHECK(branches[2].parent == 1);
  CHECK(branches[2].inherited == 1);
  CHECK(changes == 2);

  // None of these changes the journal.
  CHECK_FALSE(branches.switch_to(2));
  CHECK_FALSE(branches.remove(0));
  CHECK_FALSE(branches.restore({Branch{"main"}, Branch{"cycle", 1}}, 0));
  branches.rename(2, "two crashes");
  CHECK(branches.remove(1));
  CHECK(changes == 2);
  CHECK(branches.current() == 1);
  CHECK(branches[1].name == "two crashes");
  CHECK(branches[1].parent == 0);
  CHECK(simulation.journal().size() == 2);

  CHECK(branches.remove(1));
  CHECK(changes == 3);
  CHECK(branches.current() == 0);
  CHECK(simulation.journal().empty());
  CHECK_FALSE(branches.can_undo());
}

TEST_CASE("run parts: portable actions name their messages and have times") {
  Simulation simulation = new_simulation();
  simulation.seek(20);
  while (simulation.state().world.flights().empty()) REQUIRE(simulation.advance());
  const FlightInfo flight = simulation.state().world.flights()[0]->info;
  const TimeUs time_us = simulation.now_us();
  const JournalEntry entry{simulation.event(), {.kind = ActionKind::drop, .message_id = flight.id}};
  REQUIRE(simulation.load_journal({entry}, JournalMismatch::fail));

  const std::vector<ScheduledAction> actions = portable_actions(simulation);
  CHECK(simulation.event() == 0);
  REQUIRE(actions.size() == 1);
  CHECK(actions[0].time_us == time_us);
  CHECK(actions[0].action.message_id == 0);
  CHECK(actions[0].action.text == simulation.timeline().arrow(flight.id)->name);
  CHECK(actions[0].action.a == flight.from);
  CHECK(actions[0].action.b == flight.to);
}

}  // namespace
}  // namespace paxoscope::test
