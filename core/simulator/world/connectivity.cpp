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

bool includes_quorum(ServerSet servers, const Quorum& quorum) {
  return quorum.members != 0 && count_of(servers & quorum.members) >= quorum.count &&
         count_of(servers & quorum.outgoing) >= quorum.outgoing_count;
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
    if (leader.status != ServerStatus::up || !leader.facts.leads || contains(network.outdated(), leader.id))
      continue;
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
  for (const Server& server : servers_) {
    if (reaches_quorum(server.address)) quorum_connected_ |= server_bit(server.address);
    if (is_eligible(world, server.address, server.quorum)) eligible_ |= server_bit(server.address);
    voters_ |= server.quorum.members | server.quorum.outgoing;
  }
  if (world.traits().reconfigures) compare_configurations(world);
}

void Connectivity::compare_configurations(const World& world) {
  const std::optional<SettledConfiguration> settled = settled_configuration(world);
  if (!settled) return;
  const Configuration& newest = settled->configuration;
  const auto facts = [&](const Server& server) -> const Facts& { return world.host(server.address)->facts; };
  const auto runs_newest = [&](const Server& server) {
    return facts(server).runs == newest.id && server.quorum.members == newest.members;
  };
  if (std::all_of(servers_.begin(), servers_.end(), runs_newest)) return;

  voters_ = 0;
  const ServerSet members = newest.members | newest.outgoing;
  const uint32_t chosen = newest.id > 1 ? settled->chosen_quorums.write : world.config().write_quorum;
  const Quorum settled_quorum{.members = newest.members,
                              .count = chosen != 0 ? chosen : majority_of(newest.members),
                              .outgoing = newest.outgoing,
                              .outgoing_count = newest.outgoing != 0 ? majority_of(newest.outgoing) : 0};
  for (const Server& server : servers_) {
    const ServerSet self = server_bit(server.address);
    const Facts& own = facts(server);
    if (runs_newest(server) || own.runs > newest.id) {
      add_live_quorum(server.quorum);
      // A server whose removal is not committed may still be needed to commit it.
      eligible_ |= self & members;
      continue;
    }
    const bool is_member = (self & members) != 0;
    if (is_member) add_live_quorum(settled_quorum);
    if (newest.id > 1 && own.joins < newest.id && (is_member || own.runs != 0)) outdated_ |= self;
  }
  eligible_ &= ~outdated_;
}

void Connectivity::add_live_quorum(const Quorum& quorum) {
  voters_ |= quorum.members | quorum.outgoing;
  for (const Server& server : servers_)
    if (includes_quorum(server.peers, quorum))
      potential_leaders_ |= server_bit(server.address) & (quorum.members | quorum.outgoing);
}

bool Connectivity::is_quorum_for(ServerId server, ServerSet servers) const {
  return includes_quorum(servers, quorum_for(server));
}

const Connectivity::Server& Connectivity::find(ServerId address) const {
  static constexpr Server kStopped;
  for (const Server& server : servers_)
    if (server.address == address) return server;
  return kStopped;
}

}  // namespace paxoscope
