// A protocol is a folder and a row: this one is on the screen, in the swarm, in the command and on the page's list. A panel is
// a file and a row: this one has a tab, a key, its line in the help and its place on a phone.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>

#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/places.h"
#include "tests/ui/shown.h"

using namespace paxoscope;

TEST_SUITE("a protocol is a folder and a row") {
  TEST_CASE("the screen offers it, and plays it") {
    ui::Shown shown("steady-replication", 0, 1024);
    shown.press("Protocol");
    shown.press("Single server");
    Run& run = *shown.app.run();
    CHECK(run.options().protocol == "single");
    run.run_to_end();
    CHECK_FALSE(run.violated());
    for (const auto& server : summarize(run).servers) CHECK(server.decided > 5);
    shown.app.run_changed();
    shown.settle();
    CHECK(shown.find("Server A") != nullptr);
  }
  TEST_CASE("the page's module lists it") {
    const std::vector<std::string> known = known_protocols();
    CHECK(std::find(known.begin(), known.end(), "single") != known.end());
  }
  TEST_CASE("the swarm finds that it keeps every promise, and that it stands still without its one server") {
    const Protocol<Command>& single = *find_protocol("single");
    uint64_t stalls = 0, decided = 0;
    for (uint64_t seed = 1; seed <= 200; ++seed) {
      const SwarmResult result = play_case(single, *draw_case(seed, "default", draw_options(single.info().traits)), {});
      const bool stall = result.failure && result.failure->stall;
      CHECK_MESSAGE((!result.failure || stall), "seed ", seed, ": ", result.failure ? result.failure->text : "");
      stalls += stall ? 1 : 0;
      decided += result.decided;
    }
    CHECK(stalls > 2);
    CHECK(decided > 2'000);
  }
  TEST_CASE("the command knows it") {
    const auto call = [](const std::string& arguments) {
      return std::system(("'" + command_path() + "-toy' " + arguments + " > /dev/null 2>&1").c_str());
    };
    CHECK(call("run '" + source_path("scenarios/steady-replication.toml") + "' --protocol single") == 0);
    CHECK(call("rules --protocol single") == 0);
    CHECK(call("fuzz --protocol single --seeds 1 --first-seed 2 --violations-only --out /tmp") == 0);
    CHECK(call("rules --protocol nobody") != 0);
  }
}

TEST_SUITE("a panel is a file and a row") {
  TEST_CASE("the More menu and its key open it, and it keeps a tab") {
    ui::Shown shown("quorum-loss", 4, 1440);
    CHECK(shown.find("B cannot reach C") == nullptr);
    shown.press("More tools");
    shown.press("Cuts");
    REQUIRE(shown.find("B cannot reach C") != nullptr);
    CHECK(shown.find("B cannot reach C")->width == 456);
    shown.press("Pending");
    CHECK(shown.find("B cannot reach C") == nullptr);
    CHECK(shown.find("Cuts") != nullptr);
    shown.type(';');
    CHECK(shown.find("B cannot reach C") != nullptr);
  }
  TEST_CASE("a panel exists only for the protocols that have its trait") {
    ui::Shown shown("quorum-loss", 4, 1440);
    shown.press("More tools");
    shown.press("Shadow cuts");
    CHECK(shown.find("B cannot reach C") != nullptr);
    REQUIRE(shown.app.load_scenario_by_id("raft-quorum-loss"));
    shown.settle();
    shown.press("More tools");
    CHECK(shown.find("Cuts") != nullptr);
    CHECK(shown.find("Shadow cuts") == nullptr);
  }
  TEST_CASE("the help names its key") {
    ui::Shown shown("quorum-loss", 0, 1440);
    shown.press("Menu");
    shown.press("Help and shortcuts");
    // The help lists three tools to a line, and this one comes last.
    std::string keys;
    for (const ui::SemanticItem& item : shown.app.semantics().items())
      if (const std::string label = ui::label_of(shown.app.semantics(), item); label.ends_with("cuts")) keys = shown.value(label);
    CHECK(keys.ends_with(";"));
  }
  TEST_CASE("a phone has it among its tools") {
    ui::Shown shown("quorum-loss", 4, 390);
    CHECK(shown.find("Cuts") == nullptr);
    shown.press("Tools");
    shown.press("More tools");
    shown.press("Cuts");
    CHECK(shown.find("B cannot reach C") != nullptr);
  }
}
