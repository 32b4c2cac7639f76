// Naming the servers, and Paxos with two proposers and three acceptors.
#include "ui/views/tools/setup/ready_setups.h"

#include <string>
#include <vector>

#include "tests/required.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::ready_setups_test {

using Names = std::vector<std::string>;

struct Lab : Shown {
  explicit Lab(const char* id = "empty-lab") : Shown(id, 0, 1280) {}
  void choose_setup(const char* entry) {
    press("Protocol");
    press(entry);
  }
  void act(const char* tool, const std::string& server) {
    press(tool);
    press("Server " + server);
  }
  void step_until(std::string_view words) {
    for (int steps = 0; app.run()->observe({1, 1}).event.title.find(words) == std::string::npos; ++steps) {
      REQUIRE(steps < 20);
      press("Step forward");
    }
  }
  const WorldConfig& world() { return app.run()->scenario().world; }
};

TEST_CASE("server names: renaming keeps the actions, the branches and the moment") {
  Lab lab;
  for (const TimeUs time_us : {200'000, 100'000}) {
    lab.to(time_us);
    lab.act("Crash", time_us == 100'000 ? "B" : "C");
  }
  lab.to(600'000);
  const uint64_t event = lab.app.run()->event(), hash = lab.app.run()->state_hash();
  const auto check_run = [&](const Names& names) {
    CHECK(lab.world().names == names);
    CHECK(lab.app.run()->event() == event);
    CHECK(lab.app.run()->state_hash() == hash);
    CHECK(lab.app.run()->branches().size() == 2);
  };
  lab.choose_setup("Name the servers S1, S2…");
  check_run({"S1", "S2", "S3"});
  CHECK(required(load_scenario(lab.app.run()->scenario().edited_source, "")).world.names ==
        lab.world().names);

  lab.press("Setup");
  CHECK(lab.value("Server names") == "S1 S2 S3");
  lab.press("Server names");
  type_text(lab, "X Y");
  CHECK(lab.value("Setup error").starts_with("Server names: give 3 names"));
  type_text(lab, " Z");
  lab.press("Rename the servers");
  check_run({"X", "Y", "Z"});

  lab.choose_setup("Name the servers A, B…");
  check_run({});
  lab.press("Undo the last action");
  CHECK(lab.app.run()->branches().size() == 1);
}

TEST_CASE("server names: renaming keeps a script's narration") {
  Lab lab("three-regions");
  const auto narration = [&] {
    std::string words;
    for (const LessonStep& step : lab.app.run()->lesson()) words += step.text;
    return words;
  };
  const std::string lettered = narration();
  lab.choose_setup("Name the servers S1, S2…");
  CHECK(lab.find("Server S1") != nullptr);
  CHECK(narration().find("S1") != std::string::npos);
  lab.choose_setup("Name the servers A, B…");
  CHECK(narration() == lettered);
}

TEST_CASE("server names: Setup takes them from typed logs, and continues them in a larger cluster") {
  Lab lab;
  lab.press("Setup");
  lab.press("Initial logs as terms");
  type_text(lab, "S1: 1, S2: 1 1, S3: 1");
  CHECK(lab.value("Server names") == "S1 S2 S3");
  lab.press("Add a server");
  lab.press("Apply and rerun");
  CHECK(lab.world().names == Names{"S1", "S2", "S3", "S4"});
  lab.to(100'000);
  const uint64_t event = lab.app.run()->event();
  lab.choose_setup("Name the servers A, B…");
  CHECK(lab.find("Server A") != nullptr);
  CHECK(lab.app.run()->event() == event);
}

TEST_CASE("server names: a cluster may skip a letter, and new logs bring their own names") {
  Lab lab;
  const char* source = "title = 'x'\nduration = '1s'\n[cluster]\nservers = ['A', 'B', 'D']\nnames = 'S1'";
  lab.app.load(required(Run::create(required(load_scenario(source, "x")), {})));
  lab.app.frame(lab.now += 0.02);
  lab.press("Setup");
  CHECK(lab.find("Setup error") == nullptr);
  lab.press("Initial logs as terms");
  type_text(lab, "n0: 1, n1: 1, n2: 1");
  lab.press("Apply and rerun");
  CHECK(lab.world().names == Names{"n0", "n1", "n2"});
}

TEST_CASE("two proposers: one choice sets up a duel, and Undo brings the previous run back") {
  Lab lab;
  lab.act("Crash", "B");
  lab.choose_setup("Paxos: 2 proposers, 3 acceptors");
  CHECK(lab.app.run()->journal().empty());
  CHECK(layout_faults_of(lab) == "");
  CHECK(lab.find("Server P1")->y == lab.find("Server P2")->y);
  CHECK(lab.find("Server P1")->x < lab.find("Server P2")->x);
  CHECK(lab.find("Server A1")->x < lab.find("Server A3")->x);
  lab.act("Propose", "P1");
  lab.act("Propose", "P2");
  CHECK(lab.app.semantics().text().find("each proposer retries") != std::string::npos);
  for (const char* proposal :
       {"x=1 in ballot 1·P1", "y=2 in ballot 1·P2", "x=1 in ballot 2·P1", "y=2 in ballot 3·P2"})
    lab.step_until(concat("refuses to accept ", proposal));
  CHECK(lab.app.run()->observe({1, 1}).chosen.empty());
  while (!lab.app.run()->journal().empty()) lab.press("Undo the last action");
  lab.press("Undo: restore the previous run");
  CHECK(lab.world().servers.size() == 3);
}

TEST_CASE("two proposers: a search for a duel leads there") {
  Lab lab;
  lab.press("Search");
  type_text(lab, "duel");
  lab.press("Two Paxos proposers in the lab");
  CHECK(lab.app.run()->event() == kTwoProposersStart);
  CHECK(lab.app.semantics().text().find("each proposer retries") != std::string::npos);
}

TEST_CASE("two proposers: another protocol gets a plain lab") {
  Lab lab;
  lab.choose_setup("Paxos: 2 proposers, 3 acceptors");
  SUBCASE("at once") {}
  SUBCASE("after renaming") {
    lab.choose_setup("Name the servers A, B…");
  }
  lab.choose_setup("Raft");
  CHECK(lab.world().names.empty());
  CHECK(lab.find("Notice") == nullptr);
}

TEST_CASE("two proposers: Setup has the same roles as a preset") {
  Lab lab;
  lab.choose_setup("Paxos");
  lab.press("Setup");
  lab.press("Use 2 proposers and 3 acceptors");
  lab.press("Initial logs as terms");
  type_text(lab, "A1: promised 5, A3: promised 5");
  lab.press("Apply and rerun");
  REQUIRE(lab.world().initial_logs.size() == 2);
  CHECK(lab.world().initial_logs[1].server == 5);
  CHECK(lab.world().names == Names{"P1", "P2", "A1", "A2", "A3"});
  CHECK(count_of(lab.world().roles.acceptors) == 3);
  const uint64_t hash = lab.app.run()->state_hash();
  lab.choose_setup("Name the servers A, B…");
  CHECK(lab.world().names.empty());
  CHECK(lab.world().initial_logs[1].server == 5);
  CHECK(lab.app.run()->state_hash() == hash);
}

}  // namespace paxoscope::ui::ready_setups_test
