// Raft recovers when disks or links are slower than the election timeout, and is quick again afterwards
// (R17).
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "tests/effort.h"
#include "tests/lab/fixture.h"

namespace paxoscope::raft_timeouts_test {

constexpr const char* kVariants[] = {"raft", "raft-prevote", "raft-checkquorum", "raft-both"};

Scenario scenario_of(const std::string& text) {
  return test::load("title = \"Timeouts\"\nprotocols = [\"raft\"]\n" + text);
}

bool meets_expectations(const Scenario& scenario, const std::string& protocol, uint64_t seed,
                        const std::vector<std::string>& disabled = {}) {
  const auto run = test::start(scenario, seed, disabled, protocol);
  run->run_to_end();
  REQUIRE_FALSE(run->violated());
  for (const ExpectationResult& expectation : run->expectations())
    if (!expectation.held) return false;
  return true;
}

/// Checks that the scenario meets its expectations with R17, and misses them without it.
void check_needs_backoff(const std::string& text, const std::string& protocol) {
  INFO(protocol, "\n", text);
  const Scenario scenario = scenario_of(text);
  for (uint64_t seed = 1; seed <= effort(10, 2, 1); ++seed)
    CHECK(meets_expectations(scenario, protocol, seed));
  CHECK_FALSE(meets_expectations(scenario, protocol, 1, {"R17.backoff"}));
}

std::string slow_disk(const char* server, const char* latency) {
  return concat("[[server]]\nname = \"", server, "\"\ndisk_latency = \"", latency, "\"\n");
}

TEST_SUITE("raft timeouts") {
  TEST_CASE("a leader is elected although a needed server has a slow disk") {
    const std::string start =
        "duration = \"30s\"\nexpect = [\"decided at least 1\"]\n[cluster]\nservers = 2\n";
    // With the longer log, only the slow server can win.
    const std::string longer_log = "logs = [\"B: 1 1\"]\n";
    for (const char* protocol : kVariants)
      for (const std::string& setup :
           {slow_disk("B", "300ms"), slow_disk("B", "1s"), slow_disk("A", "400ms") + slow_disk("B", "400ms"),
            longer_log + slow_disk("B", "400ms")})
        check_needs_backoff(start + setup, protocol);
  }

  TEST_CASE("a leader is elected although a round trip is longer than the election timeout") {
    for (const char* protocol : kVariants)
      for (const char* setup :
           {"servers = 3\n[network]\nlatency = \"120ms\"\n", "servers = 5\n[network]\nlatency = \"400ms\"\n"})
        check_needs_backoff(
            concat("duration = \"25s\"\nexpect = [\"decided at least 1\"]\n[cluster]\n", setup), protocol);
  }

  TEST_CASE("a late refusal counts although it carries a newer term") {
    // With PreVote, two servers with slow disks overtake each other's term in turn.
    check_needs_backoff(R"(duration = "60s"
expect = ["decided at least 1"]
[cluster]
first_leader = "A"
[disk]
latency = "2s"
[[step]]
at = "1s"
do = "crash A"
)",
                        "raft-prevote");
  }

  TEST_CASE("CheckQuorum stops deposing leaders whose heartbeat replies are merely late") {
    for (const char* protocol : {"raft-checkquorum", "raft-both"})
      check_needs_backoff(R"(duration = "40s"
expect = ["decided at least 1"]
[[step]]
at = "0ms"
do = "delay Heartbeat reply 600ms"
[[step]]
at = "0ms"
do = "delay AppendEntries reply 600ms"
)",
                          protocol);
  }

  TEST_CASE("timeouts return to their configured length once the network is fast again") {
    const Scenario scenario = scenario_of(R"(duration = "30s"
[network]
latency = "200ms"
[[step]]
at = "12s"
do = "latency all 5ms"
)");
    for (const char* protocol : kVariants) {
      INFO(std::string(protocol));
      const auto run = test::start(scenario, 1, {}, protocol);
      const auto longest_timeout = [&] {
        const Observation seen = run->observe({});
        TimeUs longest = 0;
        for (const ServerView& server : seen.servers)
          for (const auto& timer : server.timers) longest = std::max(longest, timer.period_us);
        return longest;
      };
      TimeUs peak = 0;
      for (TimeUs now = 0; now <= 12'000'000; now += 500'000) {
        run->run_until(now);
        peak = std::max(peak, longest_timeout());
      }
      CHECK(peak >= 400'000);
      run->run_to_end();
      CHECK(longest_timeout() < 200'000);
    }
  }

  TEST_CASE("an isolated server keeps its configured timeout") {
    const Scenario scenario = scenario_of("duration = \"10s\"\n[[step]]\nat = \"1s\"\ndo = \"isolate B\"\n");
    const auto with = test::start(scenario);
    const auto without = test::start(scenario, 1, {"R17.backoff"});
    with->run_to_end();
    without->run_to_end();
    CHECK(with->event() == without->event());
  }
}

}  // namespace paxoscope::raft_timeouts_test
