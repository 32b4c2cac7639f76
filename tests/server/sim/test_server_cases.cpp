// Drawing, saving, replaying and minimizing cases.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>

#include "node_simulation/workload/case_file.h"
#include "node_simulation/workload/case_shrinker.h"
#include "protocols.h"

namespace server_cases_test {

using namespace paxoscope;
using namespace paxoscope::native::sim;
using namespace paxoscope::native::sim::workload;

std::string error_after(const std::string& old_text, const std::string& new_text) {
  ServerCase saved{.protocol = server_protocols().front(), .seed = 7, .duration = 1'000, .servers = {{}}};
  saved.requests = {{.at = 10, .action = Action::append}, {.at = 20}};
  std::string text = write_server_case(saved);
  REQUIRE(text.find(old_text) != std::string::npos);
  text.replace(text.find(old_text), old_text.size(), new_text);
  const Result<ServerCase> read = read_server_case(text, server_protocols());
  return read ? "no error" : read.error().text;
}

TEST_CASE("server cases: seeds draw every action that a protocol supports, and no other") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    std::set<Action> drawn;
    for (uint64_t seed = 0; seed < 200; ++seed) {
      const ServerCase each = draw_server_case(*protocol, seed);
      for (const CaseStep& step : each.requests) drawn.insert(step.action);
      for (const CaseStep& step : each.tasks) drawn.insert(step.action);
    }
    for (size_t i = 0; i < kActionCount; ++i) {
      CAPTURE(protocol->info().id);
      CAPTURE(kActions[i].id);
      const auto action = static_cast<Action>(i);
      CHECK(drawn.contains(action) == supports(protocol->info(), action));
    }
  }
}

TEST_CASE("server cases: a saved case and a recorded one replay the seed's run") {
  uint64_t seed = 0;
  std::set<uint64_t> hashes;
  for (const Protocol<Payload>* protocol : server_protocols()) {
    CAPTURE(protocol->info().id);
    const ServerCase drawn = draw_server_case(*protocol, ++seed);
    const CaseResult result = play_server_case(drawn);
    CHECK(result.failure.value_or(Failure{}).text.empty());
    CHECK(hashes.insert(result.hash).second);
    const Result<ServerCase> read = read_server_case(write_server_case(drawn), server_protocols());
    REQUIRE(read.has_value());
    CHECK(read->requests == drawn.requests);
    CHECK(read->tasks == drawn.tasks);
    CHECK(read->faults == drawn.faults);
    CHECK(record_server_case(*read, "replay").result.hash == result.hash);
  }
}

TEST_CASE("server cases: a bad file gets an error that says what is wrong") {
  CHECK(error_after("seed", "seed") == "no error");
  CHECK(error_after("server_case = 3", "") ==
        "this is not a case that fuzz --target server saved: it has no key server_case");
  CHECK(error_after("server_case = 3", "server_case = 4") ==
        "the case has format version 4, but this release reads only versions 1 to 3; upgrade Paxoscope");
  CHECK(error_after("seed = \"7\"", "seed = 7") == "line 4: seed must be a whole number in quotes");
  CHECK(error_after("seed = \"7\"", "seed = \"-7\"") == "line 4: seed must be a whole number in quotes");
  CHECK(error_after("seed = \"7\"", "seed = \"7\"\nsead = 1") == "line 5: unknown key 'sead'");
  CHECK(error_after("seed = \"7\"", "seed = ").starts_with("line 4: "));
  CHECK(error_after("leases = false", "") == "line 1: the key leases is missing");
  CHECK(error_after("election_ms = 300", "election_ms = 0") ==
        "line 11: election_ms must be an integer from 50 to 60000");
  CHECK(error_after("reads =", "number_writes = true, reads =") == "line 11: unknown key 'number_writes'");
  CHECK(error_after("client = 0", "client = 8").ends_with("client must be an integer from 0 to 7"));
  CHECK(error_after("tasks = []", "tasks = [1]").ends_with("tasks must be an array of tables"));
  CHECK(
      error_after("raft-both", "vr").starts_with("line 3: protocol cannot be 'vr'; choose one of raft-both"));
  CHECK(error_after("raft-both", "register") == "register does not support the action append");
  CHECK(error_after("\"append\", client = 0", "\"join\"") == "the action join does not belong in requests");
  CHECK(error_after("at_us = 10,", "at_us = 30,") == "requests must be in order of at_us");
  CHECK(error_after("\"quorum\"", "\"lease\"").starts_with("reads = \"lease\" requires leases = true"));
  CHECK(error_after("{ election_ms", "# { election_ms") == "servers must list 1 to 7 servers");
}

TEST_CASE("server cases: the shrinker keeps only what the same failure needs") {
  ServerCase drawn = draw_server_case(*server_protocols().front(), 1);
  drawn.servers.resize(5);
  drawn.faults = {{.kind = FaultKind::kill}, {.kind = FaultKind::pause}, {.kind = FaultKind::kill}};
  const CaseStep needed = drawn.requests[drawn.requests.size() / 2];
  ShrinkOptions options;
  options.play = [&](const ServerCase& tried) {
    const bool has_request = std::count(tried.requests.begin(), tried.requests.end(), needed) != 0;
    const bool has_fault = std::count(tried.faults.begin(), tried.faults.end(), drawn.faults[1]) != 0;
    const bool fails_alike = has_request && has_fault && tried.servers.size() >= 2;
    return CaseResult{Failure{fails_alike ? Check::no_effect : Check::progress}};
  };
  const ServerCase smallest = shrink_server_case(drawn, Check::no_effect, options);
  CHECK(smallest.requests == std::vector{needed});
  CHECK(smallest.faults == std::vector{drawn.faults[1]});
  CHECK(smallest.tasks.empty());
  CHECK(smallest.servers.size() == 2);
  CHECK(smallest.duration < drawn.duration);

  options.cancelled = [] { return true; };
  CHECK(shrink_server_case(drawn, Check::no_effect, options).requests == drawn.requests);
}

}  // namespace server_cases_test
