// Under partial connectivity, a step's text and the servers' roles do not misplace the blame.
#include <doctest/doctest.h>

#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_partition_sentences {

TEST_CASE("no vote is called split while no candidate can reach a majority") {
  const auto run = faulty_runs::after("raft", {"crash A", "crash B", "partition C,D|E"});
  size_t retries = 0;
  while (run->now_us() < 3'000'000 && run->step(StepUnit::change)) {
    const std::string reasons = run->observe({1, 0}).event.reasons;
    CHECK(reasons.find("split vote") == std::string::npos);
    retries += reasons.find("produced no leader") != std::string::npos ? 1 : 0;
  }
  CHECK(retries > 0);
}

TEST_CASE("a message on a cut link is not blamed on the network's losses") {
  const auto run = faulty_runs::after("raft", {"isolate A", "propose A q=1"});
  CHECK(run->observe({1, 0}).event.reasons.find("Cut links stop the AppendEntries") != std::string::npos);
}

TEST_CASE("a leader is not called old while the server with the higher ballot is only preparing") {
  const auto run = faulty_runs::after("omnipaxos", {"cut A-B"});
  while (run->observe({1, 0}).servers[1].role != Role::preparing) REQUIRE(run->step(StepUnit::change));
  CHECK(run->observe({1, 0}).servers[0].role == Role::leader);
  REQUIRE(run->step(StepUnit::leader));
  CHECK(run->observe({1, 0}).servers[0].role == Role::old_leader);
}

}  // namespace paxoscope::test_partition_sentences
