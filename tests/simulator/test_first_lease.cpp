// The simulator starts each server's clock a little late, which must not lengthen a lease.
#include <doctest/doctest.h>

#include "check/checker.h"
#include "protocols.h"
#include "world/world.h"

namespace paxoscope::first_lease_test {

TEST_CASE("a lease that begins before the leader's clock has started ends on time") {
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    WorldConfig config;
    config.servers = {1, 2, 3};
    config.election_timeout_us = 600'000;
    config.latency = {1'000, 1'000};
    config.reads = ReadPath::lease;
    World world(*find_protocol("raft-checkquorum"), config, {}, seed);
    const auto act_at = [&](TimeUs time_us, const char* action) {
      while (world.next_event_us() < time_us) world.step();
      world.advance_to(time_us);
      REQUIRE(world.perform(parse_action(action).value()));
    };
    act_at(1'000, "fire C election");
    act_at(20'000, "isolate C");
    act_at(21'000, "propose C get x");
    REQUIRE(world.reads().size() == 1);
    act_at(620'000, "propose C get x");
    CHECK(world.reads().empty());
  }
}

}  // namespace paxoscope::first_lease_test
