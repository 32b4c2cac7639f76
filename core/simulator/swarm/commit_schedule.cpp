#include "swarm/commit_schedule.h"

#include "base/rng.h"
#include "swarm/swarm_faults.h"

namespace paxoscope {

void interleave_transaction(uint64_t draw, ControlledNetwork& network) {
  Rng rng(draw);
  const World& world = network.world();
  const ServerSet all = set_of(world.config().servers);
  const ControlledNetwork::Mark start = network.mark();
  network.perform(server_action(ActionKind::propose, first_of(all), "t=1"));
  network.finish_writes();
  for (size_t steps = 8 * world.hosts().size(); steps > 0; --steps) {
    const ControlledNetwork::MessageIds messages = network.in_flight(start, all, all);
    const ServerId server = world.hosts()[rng.below(world.hosts().size())].id;
    const uint64_t choice = rng.below(100);
    if (choice < 5) {
      network.restart(server);
    } else if (choice < 20 || messages.empty()) {
      network.perform(server_action(ActionKind::fire, server, world.protocol().info().timers[0]));
    } else if (choice < 24) {
      network.perform(message_action(ActionKind::drop, messages[rng.below(messages.size())]));
    } else {
      network.deliver({messages[rng.below(messages.size())]});
    }
    if (rng.chance_permille(700)) network.finish_writes();
  }
}

}  // namespace paxoscope
