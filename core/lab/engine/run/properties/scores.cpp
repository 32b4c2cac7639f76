#include "engine/run/properties/scores.h"

#include "world/initial_logs.h"
#include "world/world.h"

namespace paxoscope {

bool is_placeholder_leader(const World& world, ServerId leader) {
  const WorldConfig& config = world.config();
  return world.event() == 0 && config.first_leader != 0 && leader != config.first_leader &&
         world.protocol().info().supports.first_leader && !has_initial_state(config);
}

}  // namespace paxoscope
