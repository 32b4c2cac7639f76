#include "world/describe.h"

#include <algorithm>

#include "replica/byzantine_support.h"
#include "replica/configurations.h"
#include "view/describe_text.h"
#include "view/difference.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/roles.h"
#include "view/variables.h"
#include "world/describe_byzantine.h"
#include "world/describe_clients.h"
#include "world/describe_lives.h"
#include "world/describe_names.h"
#include "world/describe_outline.h"
#include "world/optimizations.h"
#include "world/placement.h"
#include "world/signing_clients.h"

namespace paxoscope {

namespace {

/// Protocols count from the last tick that they were told.
void move_timers(TimeUs passed_us, std::vector<TimerView>& timers) {
  for (TimerView& timer : timers) timer.remaining_us = std::clamp<TimeUs>(timer.remaining_us - passed_us, 0, timer.period_us);
}

/// Marks what a crash now would lose: the disk's own view of itself is the truth, whatever it has reported.
void compare_with_disk(const Durable<Command>& disk, const LogWindow& window, ServerView& view) {
  ServerView there;
  there.names = view.names;
  disk.describe(window, there);
  for (LogCell& cell : view.cells) {
    const LogCell* kept = cell_at(there, cell.index);
    cell.durable = kept != nullptr && (cell.state == CellState::trimmed || kept->attempt_id == cell.attempt_id);
  }
  for (RegisterCell& cell : view.registers)
    cell.durable = std::any_of(there.registers.begin(), there.registers.end(), [&](const RegisterCell& other) {
      return other.key == cell.key && other.stamp == cell.stamp;
    });
  for (Field& field : view.fields)
    for (Field& other : there.fields)
      if (field.durable && same_field(field, other) && field.value.text != other.value.text)
        field.on_disk = std::move(other.value);
}

/// Returns what the simulator knows about a host without asking its server.
ServerView describe_status(const World::Host& host, const std::vector<std::string>& names) {
  ServerView view;
  view.names = names;
  view.id = host.id;
  view.status = host.status;
  view.state_lost = host.state_lost;
  view.clock_offset_us = host.clock_offset_us;
  view.clock_rate_ppm = host.rate_ppm;
  return view;
}

/// Returns an observation with only the protocol, the names and the time.
Observation describe_setting(const World& world, const std::vector<std::string>& names) {
  const ProtocolInfo& protocol = world.protocol().info();
  Observation seen;
  seen.protocol = protocol.id;
  seen.words = protocol.words;
  seen.kind = &world.kind();
  seen.names = names;
  seen.has_log = protocol.traits.has_log;
  seen.decides_one_value = protocol.traits.decides_one_value;
  seen.has_shadow_log = protocol.traits.has_shadow_log;
  seen.has_ballot_election = protocol.traits.has_ballot_election;
  seen.retries = world.config().resubmit;
  seen.time_us = world.now_us();
  return seen;
}

/// A server may believe that it leads while a higher ballot is led elsewhere; only an outside view can tell.
void name_old_leaders(Observation& seen) {
  Epoch highest;
  for (const ServerView& view : seen.servers)
    if (view.leads && view.role != Role::preparing && std::pair(view.leads.configuration, view.leads.number) > std::pair(highest.configuration, highest.number))
      highest = view.leads;
  for (ServerView& view : seen.servers)
    if (view.role == Role::leader && view.leads != highest && view.leads.number < highest.number) {
      view.role = Role::old_leader;
      name_role(view, RoleId::old_leader);
      view.role_text = concat("Old ", seen.words.leader);
    }
}

/// World::hosts() has the twins in the order of their creation.
std::vector<const World::Host*> hosts_by_address(const World& world) {
  std::vector<const World::Host*> hosts;
  for (ServerId address = 1; hosts.size() < world.hosts().size(); ++address)
    if (const World::Host* host = world.host(address)) hosts.push_back(host);
  return hosts;
}

void describe_links(const World& world, const std::vector<const World::Flight*>& flights, std::vector<LinkView>& links) {
  const std::vector<const World::Host*> hosts = hosts_by_address(world);
  for (const World::Host* source : hosts)
    for (const World::Host* target : hosts) {
      const ServerId from = source->id, to = target->id;
      if (identity_of(from) == identity_of(to)) continue;
      const auto& link = world.link(from, to);
      LinkView view{from, to, link.up, (link.latency.min_us + link.latency.max_us) / 2, link.loss_permille,
                    false, link.latency.min_us > link_latency(world.config(), from, to).max_us, link.duplication_permille,
                    link.flap_us, link.is_in_outage(world.now_us())};
      for (const auto* flight : flights)
        if (flight->info.from == from && flight->info.to == to &&
            world.protocol().label(flight->message).family != MessageFamily::heartbeat)
          view.in_use = true;
      links.push_back(view);
    }
}

}  // namespace

ServerView describe_host(const World& world, const World::Host& host, const LogWindow& window, const std::vector<std::string>& names) {
  ServerView view = describe_status(host, names);
  if (!host.server) {
    host.disk.content().describe(window, view);
    if (runs_without(world.config(), world.protocol().info(), optimization_id::kStoredCommitIndex))
      std::erase_if(view.fields, [](const Field& field) { return field.id == field_id::kDecidedIndex; });
  } else {
    host.server->describe(window, view);
    set_applied_index(view, host.applied);
    if (world.config().disk.max_us > 0) compare_with_disk(host.disk.content(), window, view);
    if (host.status == ServerStatus::up)
      move_timers(world.now_us() - host.tick_base_us, view.timers);
    else
      view.timers.clear();
  }
  view.id = host.id;  // A twin's replica knows only its identity.
  mark_awaited(world.futures(), view);
  return view;
}

Observation describe_outline(const World& world, const std::vector<std::string>& names) {
  Observation seen = describe_setting(world, names);
  seen.servers.reserve(world.hosts().size());
  for (const World::Host* host : hosts_by_address(world)) seen.servers.push_back(describe_status(*host, names));
  describe_links(world, {}, seen.links);
  seen.byzantine.marked = world.marked();
  if (const SigningClients* clients = world.signing_clients())
    for (size_t position = 0; position < world.clients().size(); ++position)
      clients->machine(position).describe(seen.clients.emplace_back().progress);
  return seen;
}

MessageView describe(const Protocol<Command>& protocol, const FlightInfo& flight, const Envelope& message) {
  return describe_with_names(protocol, flight, message, {});
}

MessageView describe_with_names(const Protocol<Command>& protocol, const FlightInfo& flight, const Envelope& message,
                                const std::vector<std::string>& names) {
  const MessageLabel label = protocol.label(message);
  MessageView view;
  view.names = names;
  view.id = flight.id;
  view.from = flight.from;
  view.to = flight.to;
  view.sent_us = flight.sent_us;
  view.deliver_us = flight.deliver_us;
  view.family = label.family;
  view.name = label.name;
  view.epoch = label.epoch;
  view.type = label.type;
  view.traits = label.traits;
  view.acknowledged = label.acknowledged;
  view.slot = label.slot;
  view.lie = flight.lie;
  view.brief = brief_text(label.brief, label.epoch, names);
  protocol.describe(message, view);
  return view;
}

std::vector<ConfigurationView> describe_configurations(const World& world) {
  std::vector<Configuration> known, own;
  for (const auto& host : world.hosts()) {
    own.clear();
    host.storage().configurations(own);
    merge_configurations(own, known);
  }
  return configuration_views(known);
}

std::vector<ConfigurationView> configuration_views(const std::vector<Configuration>& known) {
  std::vector<ConfigurationView> views;
  for (size_t i = 0; i < known.size(); ++i) {
    const Configuration& one = known[i];
    const size_t next = successor_of(known, i);
    const bool sealed = next < known.size();
    views.push_back({one.id, servers_of(one.members | one.outgoing), sealed, sealed ? known[next].begins : 0, one.outgoing != 0,
                     one.committed, servers_of(one.learners)});
  }
  return views;
}

Observation describe(const World& world, const LogWindow& window) {
  Observation seen = describe_with_names(world, window, {});
  seen.names = world.config().names;
  return seen;
}

static Observation describe_world(const World& world, const LogWindow& window, const std::vector<std::string>& names,
                                  const std::vector<const World::Flight*>& flights) {
  const ProtocolInfo& protocol = world.protocol().info();
  Observation seen = describe_setting(world, names);
  seen.window_first = window.first;
  for (const World::Host* host : hosts_by_address(world)) {
    seen.servers.push_back(describe_host(world, *host, window, names));
    if (host->server && seen.has_log) seen.stores.push_back(describe_store(host->id, *host->store, host->applied));
  }
  seen.configurations = describe_configurations(world);
  if (seen.configurations.empty()) seen.configurations.push_back({1, world.config().servers, false, 0});
  name_old_leaders(seen);
  name_learners(seen);
  describe_links(world, flights, seen.links);
  for (const auto* flight : flights) {
    MessageView& view = seen.messages.emplace_back(describe_with_names(world.protocol(), flight->info, flight->message, names));
    view.deliver_us = std::max(flight->info.due_us(), world.now_us());
  }
  mark_stale_messages(seen);
  seen.futures = describe_named_futures(world.futures(), protocol, world.now_us(), names);
  seen.operations = describe_operations(world.history());
  for (const auto& client : world.clients()) {
    const ClientConfig& config = client.config;
    const bool open_loop = config.every_us != 0;
    seen.clients.push_back({static_cast<uint32_t>(seen.clients.size()) + 1, client.at, client.gone, open_loop,
                            open_loop ? config.every_us : config.think_us, format_mix(config.mix),
                            static_cast<uint32_t>(client.open.size()), {}, config.mix});
  }
  if (world.marked() != 0 || protocol.traits.signs_messages) describe_byzantine(world, seen);
  return seen;
}

Observation describe_with_names(const World& world, const LogWindow& window, const std::vector<std::string>& names) {
  Observation seen = describe_world(world, window, names, world.flights());
  seen.lives = describe_lives(world, seen);
  return seen;
}

Observation describe_without_flights(const World& world, const LogWindow& window, const std::vector<std::string>& names) {
  return describe_world(world, window, names, {});
}

}  // namespace paxoscope
