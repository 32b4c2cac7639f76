// The scores of the side-by-side comparison mean the same for every protocol.

#include <cmath>

#include "tests/required.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::scores_test {

constexpr const char* kFiveServers = R"(title = "Five"
protocols = ["omnipaxos"]
duration = "6s"
[cluster]
servers = 5
first_leader = "A"
election_timeout = "200ms"
[network]
latency = "10ms"
)";

void act(Run& run, TimeUs time_us, const char* text) {
  run.run_until(time_us);
  const Action action = required(parse_action(text));
  REQUIRE(run.perform(action).has_value());
}

TEST_CASE("the same client work gives the same score, whether or not reads and no-ops are logged") {
  Shown shown(kFiveServers);
  Run& run = *shown.app.run();
  REQUIRE(run.stand_beside({"raft"}).has_value());
  act(run, 300'000, "propose A x=1");
  act(run, 600'000, "propose A get x");
  act(run, 900'000, "propose A get x");
  shown.to(1'500'000);
  for (const std::string name : {"OmniPaxos", "Raft"}) {
    CHECK(shown.value("Completed operations, " + name) == "3");
    CHECK(shown.value("Leader changes, " + name) == "0");
  }
}

TEST_CASE("a leader change counts although nothing is decided, and a waiting proposal is a stall") {
  Shown shown(kFiveServers);
  Run& run = *shown.app.run();
  REQUIRE(run.stand_beside({"raft"}).has_value());
  act(run, 500'000, "crash A");
  shown.to(2'000'000);
  for (const std::string name : {"OmniPaxos", "Raft"}) CHECK(shown.value("Leader changes, " + name) == "1");
  shown.to(400'000);
  for (const std::string name : {"OmniPaxos", "Raft"}) CHECK(shown.value("Leader changes, " + name) == "0");

  act(run, 400'000, "isolate A");
  act(run, 400'000, "propose A x=1");
  shown.to(2'400'000);
  for (const std::string name : {"OmniPaxos", "Raft"})
    CHECK(std::stod(shown.value("Downtime, " + name)) > 1.8);
}

TEST_CASE("a stuck protocol is still down, although no client is waiting") {
  Shown shown(kFiveServers);
  Run& run = *shown.app.run();
  REQUIRE(run.stand_beside({"multipaxos"}).has_value());
  act(run, 300'000, "propose A x=1");
  act(run, 600'000, "only E");
  shown.to(2'000'000);
  while (shown.app.frame(shown.now += 0.02)) continue;
  CHECK(shown.value("Downtime, OmniPaxos") == "0.00 s");
  CHECK(shown.value("Downtime, Multi-Paxos") == "still down");
  CHECK(shown.value("Whole run").ends_with("no clients"));
}

TEST_CASE("the first leader's head start does not decide the longest stall") {
  Shown shown("three-regions", 0, 1440);
  REQUIRE(shown.app.run()->stand_beside({"raft"}).has_value());
  shown.to(5'000'000);
  shown.open_tool("Metrics");
  const double left = std::stod(shown.value("Downtime, OmniPaxos"));
  const double right = std::stod(shown.value("Downtime, Raft"));
  CHECK(std::abs(left - right) < 0.1);
}

}  // namespace paxoscope::ui::scores_test
