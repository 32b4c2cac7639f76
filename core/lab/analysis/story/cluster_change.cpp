#include "analysis/story/cluster_change.h"

#include <algorithm>

#include "world/world.h"

namespace paxoscope {

const ServerFacts* ClusterChange::running(ServerId id) const {
  for (const ServerFacts& server : servers)
    if (server.id == id && server.is_running) return &server;
  return nullptr;
}

bool ClusterChange::is_busy(ServerSet senders, ServerSet receivers) const {
  const World& world = *facts().world();
  for (const MessageFacts& message : replay.in_flight())
    if (const World::Host* receiver = world.host(message.to);
        (contains(senders, message.from) || contains(receivers, message.to)) && receiver != nullptr &&
        receiver->status == ServerStatus::up)
      return true;
  return std::any_of(world.hosts().begin(), world.hosts().end(), [](const World::Host& host) {
    return host.status == ServerStatus::up && host.disk.next() != nullptr;
  });
}

}  // namespace paxoscope
