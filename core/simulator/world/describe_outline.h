// Parts of a world's description whose cost does not depend on how long the run has lasted.
#pragma once

#include <string>
#include <vector>

#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// Returns who takes part in the world: the protocol's traits, each server's ID and status, the links, the
/// signing clients' progress, and which servers are Byzantine. The other members keep their defaults.
Observation describe_outline(const World& world, const std::vector<std::string>& names);

/// Returns one server as describe_with_names() does, but without what only the other servers reveal, such as
/// that it is an old leader.
ServerView describe_host(const World& world, const World::Host& host, const LogWindow& window,
                         const std::vector<std::string>& names);

}  // namespace paxoscope
