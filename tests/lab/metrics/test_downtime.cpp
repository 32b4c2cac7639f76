// Downtime: zero without an outage, and never cut off at the end of a run.
#include <doctest/doctest.h>

#include "analysis/sweep/seed_run.h"
#include "kinds/kinds.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_downtime {

/// Each server has a client that stays with it.
Scenario scenario_with(const std::string& latency, const std::string& action, const char* duration = "6s",
                       const char* timeout = "2s") {
  std::string toml = concat("title = 'T'\nduration = '", duration,
                            "'\n[cluster]\nservers = 4\nfirst_leader = 'A'\nelection_timeout = '", timeout,
                            "'\n[network]\nlatency = ", latency, "\n");
  for (const char* server : {"A", "B", "C", "D"})
    toml += concat("[[client]]\nserver = '", server,
                   "'\nthink = '100ms'\ntimeout = '100ms'\nstay = true\ntries = 0\n");
  return test::load(action.empty() ? toml : concat(toml, "[[step]]\nat = '4s'\ndo = '", action, "'\n"));
}

TEST_CASE("downtime: latency is no outage, and neither is a follower's fault") {
  for (const Protocol<Command>* protocol : protocols()) {
    if (!kind_of(protocol->info()).elects_leaders) continue;
    for (const char* latency : {"'10ms'", "['1ms', '180ms']"})
      for (const char* action : {"", "crash D", "latency all 300ms", "disk D slow 1s"}) {
        CAPTURE(concat(protocol->info().id, ", ", latency, ", ", action));
        const SeedResult result = play_seed(*protocol, scenario_with(latency, action), 1);
        CHECK(result.completed_requests > 0);
        CHECK(result.downtime_us == 0);
      }
  }
}

TEST_CASE("downtime: a leader's crash is an outage, however short") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr", "pbft"}) {
    CAPTURE(std::string(protocol));
    CHECK(play_seed(*find_protocol(protocol), scenario_with("'10ms'", "crash A", "6s", "100ms"), 1)
              .downtime_us > 50'000);
  }
}

TEST_CASE("downtime: a stall that no leader's state shows is an outage") {
  const auto run = faulty_runs::after("raft", {"delay Forward 1s", "propose B y=2", "+2s"});
  CHECK(run->simulation().state().downtime.downtime_us(run->now_us()) > 300'000);
}

TEST_CASE("downtime: waiting for a disk that has become slow is an outage") {
  const auto run =
      faulty_runs::after("raft", {"crash D", "crash E", "disk C slow 2s", "propose A y=2", "+3s"});
  CHECK(run->simulation().state().downtime.downtime_us(run->now_us()) > 2'000'000);
}

TEST_CASE("downtime: an outage that outlasts the run counts in full") {
  const auto downtime_us = [](const char* duration) {
    return play_seed(*find_protocol("vr"), scenario_with("'10ms'", "latency all 700ms", duration, "100ms"), 1)
        .downtime_us;
  };
  CHECK(downtime_us("6s") > 4'000'000);
  CHECK(downtime_us("6s") == downtime_us("30s"));
}

}  // namespace paxoscope::test_downtime
