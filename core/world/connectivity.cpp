#include "world/connectivity.h"

#include <algorithm>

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

std::optional<SettledConfiguration> settled_configuration(const World& world) {
  std::optional<SettledConfiguration> newest;
  std::vector<Configuration> known;
  for (const World::Host& host : world.hosts()) {
    if (host.status != ServerStatus::up) continue;
    known.clear();
    host.storage().configurations(known);
    for (const Configuration& one : known)
      if ((one.committed || one.begins <= host.facts.decided) &&
          (!newest || one.id > newest->configuration.id))
        newest = {one, host.storage().chosen_quorums(one.id)};
  }
  return newest;
}

bool supersedes(const Epoch& promised, const Epoch& epoch) {
  return epoch.is_term ? promised.number > epoch.number : promised > epoch;
}

ServerId established_leader(const World& world, const Connectivity& network) {
  for (const World::Host& leader : world.hosts()) {
    if (leader.status != ServerStatus::up || !leader.facts.leads) continue;
    ServerSet accepting = 0;
    for (const World::Host& peer : world.hosts())
      if (peer.disk.state() != DiskState::full && !supersedes(peer.facts.promised, leader.facts.leads))
        accepting |= server_bit(peer.id);
    if (network.is_quorum_for(leader.id, network.peers_of(leader.id) & accepting)) return leader.id;
  }
  return 0;
}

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
  }
  apply_settled_configuration(world);
  for (const Server& server : servers_) {
    if (reaches_quorum(server.address)) quorum_connected_ |= server_bit(server.address);
    if (is_eligible(world, server.address, server.quorum)) eligible_ |= server_bit(server.address);
  }
}

void Connectivity::apply_settled_configuration(const World& world) {
  const auto runs = [&](const Server& server) { return world.host(server.address)->facts.runs; };
  const auto differs = [&](const Server& server) { return runs(server) != runs(servers_.front()); };
  if (std::none_of(servers_.begin(), servers_.end(), differs)) return;
  const std::optional<SettledConfiguration> settled = settled_configuration(world);
  if (!settled || settled->configuration.id <= 1) return;
  const Configuration& newest = settled->configuration;
  const uint32_t chosen = settled->chosen_quorums.write;
  const Quorum quorum{world.traits().seals_logs ? newest.id : 1, newest.members,
                      chosen != 0 ? chosen : majority_of(newest.members), newest.outgoing,
                      newest.outgoing != 0 ? majority_of(newest.outgoing) : 0};
  for (Server& server : servers_) {
    // A server that runs no configuration may have been removed by an even newer one.
    if (runs(server) >= newest.id || world.host(server.address)->facts.standing == Standing::removed)
      continue;
    server.quorum = contains(newest.members | newest.outgoing, server.address) ? quorum : Quorum{};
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
