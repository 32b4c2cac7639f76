// Lets the fuzzer's drills act on a simulation that a test has set up.
#pragma once

#include "check/checker.h"
#include "swarm/controlled_network.h"

namespace paxoscope::bench {

inline ControlledNetwork::Simulation simulation_of(World& world, Checker& checker) {
  const auto perform = [&](const Action& action) {
    const bool is_done = world.perform(action, EventKind::script).has_value();
    if (is_done) checker.after_event(world);
    return is_done;
  };
  const auto play_before = [&](TimeUs time_us) {
    while (world.next_event_us() >= 0 && world.next_event_us() < time_us) {
      world.step();
      checker.after_event(world);
    }
    world.advance_to(time_us);
  };
  return {world, perform, play_before, [&] { return checker.violated(); }};
}

}  // namespace paxoscope::bench
