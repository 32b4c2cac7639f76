// What a simulated server's timers do while it is paused.
#include <doctest/doctest.h>

#include <string>

#include "protocols.h"
#include "world/world.h"

namespace test_pauses {

using namespace paxoscope;

TEST_CASE("a server that resumes after a long pause times out at most once") {
  for (const Protocol<Command>* protocol : protocols()) {
    for (const ServerId paused : {1, 2}) {
      CAPTURE(std::string(protocol->info().id));
      CAPTURE(paused);
      WorldConfig config;
      config.servers = {1, 2, 3, 4};
      World world(*protocol, config, {}, 1);
      const auto play_until = [&](TimeUs until) {
        while (world.next_event_us() >= 0 && world.next_event_us() <= until) world.step();
      };
      const auto epoch = [&] { return world.host(paused)->storage().facts().promised.number; };
      play_until(1'000'000);
      REQUIRE(world.perform({.kind = ActionKind::pause, .a = paused}));
      const auto epoch_before = epoch();
      play_until(6'000'000);
      const size_t flights_before = world.flights().size();
      REQUIRE(world.perform({.kind = ActionKind::resume, .a = paused}));
      CHECK(epoch() <= epoch_before + 1);
      CHECK(world.flights().size() <= flights_before + 2 * config.servers.size());
    }
  }
}

}  // namespace test_pauses
