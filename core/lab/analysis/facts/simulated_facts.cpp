#include "analysis/facts/simulated_facts.h"

#include <algorithm>

#include "base/address.h"
#include "engine/answers/holdings.h"
#include "world/describe_names.h"

namespace paxoscope {

EntryName name_of_command(const Command& command) {
  return {std::string(command.label()), command.identity(),
          command.client != 0   ? EntryName::Kind::client_command
          : command.number != 0 ? EntryName::Kind::command
                                : EntryName::Kind::no_op,
          uint64_t{command.client} << 32U | command.number};
}

ServerSet SimulatedFacts::servers() const {
  ServerSet servers = 0;
  for (const World::Host& host : world_.hosts())
    if (!is_twin(host.id)) servers |= server_bit(host.id);
  return servers;
}

ServerFacts SimulatedFacts::server(ServerId id) const {
  const World::Host* host = world_.host(id);
  if (host == nullptr) return {id};
  const bool is_running = static_cast<bool>(host->server);
  return {id,
          is_running,
          is_running ? host->facts : Facts{},
          is_running ? host->server->aims() : Aims{},
          host->storage().facts(),
          host->storage().accepted().ballot,
          host->status == ServerStatus::paused,
          host->scheduled_write};
}

uint64_t SimulatedFacts::identity(ServerId id, LogIndex index) const {
  const World::Host* host = world_.host(id);
  return host != nullptr ? host->storage().identity(index) : 0;
}

EntryName SimulatedFacts::entry(ServerId id, LogIndex index) const {
  const World::Host* host = world_.host(id);
  const Command* command = host != nullptr ? host->storage().at(index) : nullptr;
  if (command == nullptr) return {};
  EntryName name = name_of_command(*command);
  if (is_placeholder(*command)) {
    name.index = index;
    name.term = host->storage().created_in(index).number;
  }
  if (name.kind == EntryName::Kind::client_command) return name;
  const DiskFacts disk = host->storage().facts();
  const std::vector<Configuration> known = configurations(id);
  // A stop-sign is the last entry of its log until it is decided, and begins a configuration only then.
  if ((world_.traits().seals_logs && disk.next != 0 && index == disk.length) ||
      std::any_of(known.begin(), known.end(), [&](const Configuration& one) { return one.begins == index; }))
    name.kind = EntryName::Kind::change;
  return name;
}

ServerView SimulatedFacts::describe(ServerId id) const {
  ServerView view;
  view.id = id;
  world_.host(id)->server->describe({1, 0}, view);
  return view;
}

std::vector<Configuration> SimulatedFacts::configurations(ServerId id) const {
  std::vector<Configuration> known;
  if (const World::Host* host = world_.host(id)) host->storage().configurations(known);
  return known;
}

QuorumSizes SimulatedFacts::quorums(ServerId id, ConfigurationId configuration, ServerSet members) const {
  return quorums_of(world_, world_.host(id)->storage(), configuration, members);
}

Observation SimulatedFacts::observe(const LogWindow& window) const {
  return describe_without_flights(world_, window, world_.config().names);
}

}  // namespace paxoscope
