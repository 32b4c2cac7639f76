#include "analysis/account/cluster_change.h"

#include <algorithm>

#include "world/world.h"

namespace paxoscope {

const ServerFacts* ClusterChange::running(ServerId id) const {
  for (const ServerFacts& server : servers)
    if (server.id == id && server.is_running) return &server;
  return nullptr;
}

bool ClusterChange::has_stage(Stage stage) const {
  for (const SubjectInfo& subject : catalogue.subjects)
    for (const StageText& text : subject.stages)
      if (text.stage == stage) return true;
  return false;
}

LogIndex ClusterChange::first_known(const ServerFacts& server, LogIndex first) const {
  // A trace may report any length, without a single entry.
  constexpr LogIndex kMaxUnknown = 4096;
  if (!facts().may_lack_entries() || server.disk.length < first + kMaxUnknown) return first;
  LogIndex known = server.disk.length + 1;
  while (known > first && facts().identity(server.id, known - 1) != 0) --known;
  return known;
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
