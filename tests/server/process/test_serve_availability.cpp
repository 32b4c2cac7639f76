// Real servers stay available: behind a relay, through a removal, and if a proxy forgets their connections.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <chrono>
#include <string>
#include <thread>

#include "serve_processes.h"

namespace serve_availability_tests {

using namespace paxoscope::test;

TEST_SUITE("availability") {
  TEST_CASE("with one of three links down, every OmniPaxos server serves writes and reads") {
    Cluster servers(3, {"--protocol", "omnipaxos"});
    REQUIRE(insist(servers.port(1), {"SET", "x", "0"}) == "+OK");
    const size_t leader = servers.leader(1);
    servers.set_link(leader, leader % 3 + 1, Links::State::broken);
    for (size_t id = 1; id <= 6; ++id) {
      CHECK(insist(servers.port(id % 3 + 1), {"INCR", "x"}) == ":" + std::to_string(id));
      CHECK(insist(servers.port((id + 1) % 3 + 1), {"GET", "x"}) == std::to_string(id));
    }
  }

  TEST_CASE("the removal of a follower causes no OmniPaxos election") {
    // The timeout is so long that a busy machine causes no election either.
    Cluster servers(4, {"--protocol", "omnipaxos", "--election-ms", "2000"});
    for (size_t id = 1; id <= 4; ++id) REQUIRE(insist(servers.port(id), {"SET", "x", "0"}) == "+OK");
    REQUIRE(insist(servers.port(1), {"LEAD", "1"}) == "+1 2 3 4");
    REQUIRE(insist(servers.port(1), {"MEMBERS", "REMOVE", "4"}) == "+1 2 3");
    // A leader that had missed its first heartbeat round would be deposed after the second.
    std::this_thread::sleep_for(std::chrono::seconds(5));
    for (size_t id = 1; id <= 3; ++id) CHECK(servers.leader(id) == 1);
  }

  TEST_CASE("connections that are open but carry nothing are replaced") {
    Cluster servers(3);
    for (size_t id = 1; id <= 3; ++id) REQUIRE(insist(servers.port(id), {"SET", "x", "0"}) == "+OK");
    const size_t follower = servers.leader(1) % 3 + 1;
    servers.set_links(follower, Links::State::forgetful);
    CHECK(insist(servers.port(follower), {"SET", "x", "1"}) == "+OK");
  }
}

}  // namespace serve_availability_tests

#endif
