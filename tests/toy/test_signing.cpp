// Signatures imply nothing else: tests/toy/board signs its messages, but has five servers and no checkpoints.
#include <doctest/doctest.h>

#include "engine/debug/counterexample.h"
#include "engine/file/setup_edit.h"
#include "engine/file/warnings.h"
#include "engine/recording/reported_messages.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/ui/shown.h"
#include "ui/views/menus/cluster_sizes.h"

namespace paxoscope::test_signing {
namespace {

constexpr char kBoard[] = R"(
title = "A notice board"
protocols = ["board"]
duration = "300ms"
[cluster]
servers = 5
[[client]]
server = "B"
think = "20ms"
)";

const Protocol<Command>& board() {
  return *find_protocol("board");
}

}  // namespace

TEST_SUITE("a signing protocol brings its own kind") {
  TEST_CASE("its clients get receipts, and it has its own invariants and phases") {
    const auto run = Run::create(load_scenario(kBoard, "test").value(), {}).value();
    run->run_to_end();
    const Observation seen = run->observe({});
    CHECK_FALSE(run->violated());
    CHECK(seen.operations.at(0).result == "posted");
    CHECK(seen.byzantine.tolerated == 1);
    CHECK(std::string(seen.byzantine.phases.at(1)) == "Relay");
    std::string ids;
    for (const CheckView& check : seen.checks) ids += check.id + " ";
    CHECK(ids == "no-forgery authentic ");
  }

  TEST_CASE("its clusters have 4f + 1 servers") {
    CHECK(ui::usual_sizes("board") == std::array<uint32_t, 3>{5, 9, 13});
    WorldConfig world;
    world.servers = {1, 2, 3, 4};
    CHECK(size_for_protocol(world, "board") == 5);
  }

  TEST_CASE("the fuzzer draws such clusters without checkpoints, and finds a forgery only without the rule") {
    SwitchSet unverified;
    REQUIRE(board().info().turn_off("N1.verify", unverified));
    std::string violated;
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      const SwarmCase drawn = *draw_case(seed, "compaction", draw_options(board().info()));
      CHECK(drawn.world.servers.size() >= 5);
      CHECK(drawn.world.byzantine == ByzantineOptions{});
      const SwarmResult sound = play_case(board(), drawn, {});
      CHECK_MESSAGE(!sound.failure, "seed ", seed, ": ", sound.failure ? sound.failure->text : "");
      if (const SwarmResult broken = play_case(board(), drawn, unverified); broken.failure)
        violated += broken.failure->check;
    }
    CHECK(violated.find("authentic") != std::string::npos);
  }

  TEST_CASE("only checkpoints are reported as ignored, and the model checker searches it") {
    Scenario scenario = load_scenario(kBoard, "test").value();
    scenario.world.sessions = false;
    scenario.world.byzantine = {.checkpoint_interval = 2, .window = 4};
    const std::vector<std::string> warnings = scenario_warnings(scenario, "board");
    REQUIRE(warnings.size() == 1);
    CHECK(warnings[0].find("it has no checkpoints") != std::string::npos);

    CounterexampleSearch search({.protocol = "board", .switches_off = {"N1.verify"}, .max_states = 100});
    while (search.advance()) continue;
    CHECK(search.progress().states > 0);
  }

  TEST_CASE("a recording's messages have the classes that it gives them") {
    ArrowRecord arrow{.to = 2, .family = MessageFamily::reply, .name = "Receipt", .epoch = {}};
    traces::complete_reported_arrow(arrow, &board().info(), {});
    CHECK(std::string(arrow.brief.format) == "vote");
  }

  TEST_CASE("the lab plays it, and offers no settings for checkpoints") {
    ui::Shown shown(kBoard);
    shown.app.run()->run_to_end();
    shown.app.run_changed();
    shown.settle();
    CHECK(shown.find("Server E") != nullptr);
    shown.press("Setup");
    CHECK(shown.find("Matching replies") != nullptr);
    CHECK(shown.find("Checkpoint interval") == nullptr);
  }
}

}  // namespace paxoscope::test_signing
