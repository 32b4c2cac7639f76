#include "world/connectivity.h"

#include "replica/protocol_kind.h"
#include "world/world.h"

namespace paxoscope {
namespace {

bool is_eligible(const World& world, ServerId server, const Quorum& quorum) {
  if (world.kind().has_fixed_coordinator) return identity_of(server) == first_of(quorum.members);
  if (world.protocol().info().supports.roles) return contains(world.config().roles.proposers, server);
  return contains(quorum.members | quorum.outgoing, server);
}

}  // namespace

bool link_works(const World& world, ServerId from, ServerId to, Flapping flapping) {
  const World::Link& link = world.link(from, to);
  if (flapping == Flapping::cut && link.flap_us > 0) return false;
  if (flapping == Flapping::as_now && link.is_in_outage(world.now_us())) return false;
  return link.up && link.loss_permille < 1000;
}

Connectivity::Connectivity(const World& world, Flapping flapping) {
  for (const World::Host& host : world.hosts()) {
    if (host.status != ServerStatus::up) continue;
    const ServerSet self = server_bit(host.id);
    Server& server = servers_.emplace_back(Server{host.id, self, self, {}});
    for (const World::Host& other : world.hosts()) {
      if (other.status != ServerStatus::up || contains(self, other.id)) continue;
      if (!link_works(world, other.id, host.id, flapping)) continue;
      server.heard |= server_bit(other.id);
      if (link_works(world, host.id, other.id, flapping)) server.peers |= server_bit(other.id);
    }
    if (host.facts.runs != 0) server.quorum = host.server->quorum(host.facts.length + 1);
    running_ |= self;
    if (reaches_quorum(host.id)) quorum_connected_ |= self;
    if (is_eligible(world, host.id, server.quorum)) eligible_ |= self;
  }
}

bool Connectivity::is_quorum_for(ServerId server, ServerSet servers) const {
  const Quorum& quorum = quorum_for(server);
  return quorum.members != 0 && count_of(servers & quorum.members) >= quorum.count &&
         count_of(servers & quorum.outgoing) >= quorum.outgoing_count;
}

const Connectivity::Server& Connectivity::find(ServerId address) const {
  static constexpr Server kStopped;
  for (const Server& server : servers_)
    if (server.address == address) return server;
  return kStopped;
}

}  // namespace paxoscope
