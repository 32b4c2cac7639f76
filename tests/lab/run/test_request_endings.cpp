// Every request at a Raft server ends, whatever that server's place in the configuration.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_request_endings {

using faulty_runs::cluster;

TEST_CASE("requests: a read or a write ends at every kind of server, at any moment of a reconfiguration") {
  struct Place {
    const char* members;
    const char* server;
  };
  for (const char* protocol : {"raft", "raft-both", "omnipaxos"})
    for (const Place place : {Place{"B,C", "A"}, Place{"A,B", "C"}, Place{"A,B", "D"}, Place{"A,B,C,D", "D"},
                              Place{"B,C,D", "B"}})
      for (const char* request : {"x=2", "get x"})
        for (const char* delay : {"+1ms", "+12ms", "+500ms"}) {
          INFO(concat(protocol, ": ", request, " at ", place.server, ", ", delay, " after the change to ",
                      place.members));
          const auto run = cluster(protocol, "servers = 4\nmembers = ['A', 'B', 'C']\n",
                                   {concat("reconfigure ", place.members), delay});
          (void)run->perform(
              test::action(concat("propose ", place.server, " ", request)));  // A refusal ends it too.
          faulty_runs::play(*run, {"+3s"});
          CHECK(std::ranges::all_of(run->world().hosts(),
                                    [](const World::Host& host) { return host.futures.empty(); }));
        }
}

TEST_CASE("requests: a read ends at a Raft leader that does not know of its successor") {
  const auto run = cluster("raft", "servers = 3\n", {"isolate A", "propose A get x", "+3s"});
  CHECK(run->world().host(1)->futures.empty());
}

}  // namespace paxoscope::test_request_endings
