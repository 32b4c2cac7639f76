#include "analysis/story/cluster_standing.h"

#include <algorithm>
#include <tuple>

#include "analysis/facts/simulated_facts.h"

namespace paxoscope {
namespace {

/// Returns the identity of the entry that some server has decided at `index`, or 0 if none has or holds it.
uint64_t decided_identity(const ClusterFacts& facts, LogIndex index) {
  for (const ServerId id : servers_in(facts.servers()))
    if (facts.server(id).disk.decided >= index && facts.identity(id, index) != 0)
      return facts.identity(id, index);
  return 0;
}

std::vector<WaitingEntry> waiting_entries(const ClusterFacts& facts) {
  std::vector<WaitingEntry> waiting;
  for (const ServerId id : servers_in(facts.servers())) {
    const DiskFacts disk = facts.server(id).disk;
    for (LogIndex index = std::max(disk.decided, disk.gone) + 1; index <= disk.length; ++index) {
      const uint64_t identity = facts.identity(id, index), decided = decided_identity(facts, index);
      const ServerSet holders = facts.holders(index, identity);
      const EntryName name = facts.entry(id, index);
      if (first_of(holders) == id && decided != identity &&
          (name.kind == EntryName::Kind::command || name.kind == EntryName::Kind::change))
        waiting.push_back({.name = name, .index = index, .holders = holders, .is_displaced = decided != 0});
    }
  }
  for (const ServerId id : servers_in(facts.servers())) {
    for (const OpenFuture& future : facts.world()->host(id)->futures) {
      if (future.command.client != 0) continue;
      auto known = std::find_if(waiting.begin(), waiting.end(), [&](const WaitingEntry& entry) {
        return entry.name.identity == future.command.identity();
      });
      if (known == waiting.end()) {
        known = waiting.insert(known, {name_of_command(future.command)});
        // A reconfiguration is the only request whose result nobody waits for.
        if (future.answered && facts.server(id).aims.wants != 0) known->name.kind = EntryName::Kind::change;
        for (const ServerId other : servers_in(facts.servers()))
          for (LogIndex index = facts.server(other).disk.decided; index > facts.server(id).disk.decided;
               --index)
            if (const Command* command = facts.world()->host(other)->storage().at(index);
                command != nullptr && command->identity() == future.command.identity()) {
              known->name = facts.entry(other, index);
              known->is_decided = true;
            }
      }
      known->proposer = id;
    }
  }
  return waiting;
}

}  // namespace

ClusterStanding::ClusterStanding(const ClusterFacts& facts)
    : network(*facts.world()),
      leader(established_leader(*facts.world(), network)),
      waiting(waiting_entries(facts)) {
  const World& world = *facts.world();
  const auto knowledge = [&](ServerId id) {
    const ServerFacts server = facts.server(id);
    return std::tuple(id == leader, server.is_running, facts.newest_configuration(id).id,
                      server.disk.decided);
  };
  for (const ServerId id : servers_in(facts.servers())) {
    const World::Host& host = *world.host(id);
    const ServerSet self = server_bit(id);
    if (facts.newest_configuration(id).members != 0 && (informed == 0 || knowledge(id) > knowledge(informed)))
      informed = id;
    if (host.status != ServerStatus::up) {
      (host.status == ServerStatus::down ? down : paused) |= self;
      continue;
    }
    if (host.disk.state() == DiskState::full) full |= self;
    if (host.facts.broken != nullptr) failed |= self;
    if (host.facts.leads && id != leader) old_leaders |= self;
    if (host.facts.standing == Standing::joining) joining |= self;
    if (host.facts.standing == Standing::removed) removed |= self;
    if (id != leader && contains(network.peers_of(leader), id) && host.facts.standing == Standing::member &&
        (host.server->aims().follows.owner == leader ||
         host.facts.promised == world.host(leader)->facts.leads))
      followers |= self;
  }
  followers &= ~failed;
  if (informed == 0) return;
  const Configuration newest = facts.newest_configuration(informed);
  members = newest.members | newest.outgoing;
  if (leader != 0) {
    // The leader sends nothing to the others, whatever they believe.
    followers &= members | newest.learners;
    for (const ServerId id :
         servers_in(network.running() & ~members & ~newest.learners & ~removed & ~joining))
      if (facts.server(id).facts.standing == Standing::member) outsiders |= server_bit(id);
  }
  has_running_quorum = facts.quorum_among(informed, leader != 0 ? QuorumUse::accepting : QuorumUse::electing,
                                          network.running() & ~joining) != 0;
}

void ClusterStanding::note_decision(const EntryName& entry, LogIndex index) {
  for (WaitingEntry& one : waiting)
    if (one.name.request == entry.request && (one.decided_at == 0 || one.index == index))
      one.decided_at = index;
}

}  // namespace paxoscope
