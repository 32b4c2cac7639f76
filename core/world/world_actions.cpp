// World: what a person or a script does to it.
#include <algorithm>

#include "base/text.h"
#include "kinds/kinds.h"
#include "view/server_names.h"
#include "world/absence.h"
#include "world/optimizations.h"
#include "world/placement.h"
#include "world/signing_clients.h"
#include "world/traitor_control.h"
#include "world/world.h"

namespace paxoscope {

namespace {

constexpr size_t kMostSlowKinds = 16;

bool can_defer_writes(const World::Host& host) { return !host.server || host.server->copy()->defer_writes(); }

}  // namespace

Result<void> World::check_action(const Action& action) const {
  const auto known = [&](ServerId id) { return has_participant(id); };
  const auto missing = [this](ServerId id) { return fail(why_absent(*this, id)); };
  const auto sorry = [this](const char* what) { return fail(concat(protocol_->info().name, " does not support ", what)); };
  if (TraitorControl::handles(*this, action)) return TraitorControl::check(*this, action);
  switch (action.kind) {
    case ActionKind::heal_all:
    case ActionKind::set_retry:
      return {};
    case ActionKind::cut:
    case ActionKind::heal:
    case ActionKind::flap:
    case ActionKind::set_latency:
    case ActionKind::set_loss:
    case ActionKind::set_duplication: {
      if (action.a == 0 && action.kind != ActionKind::cut && action.kind != ActionKind::heal) return {};  // all
      std::vector<LinkEnds> links = action.more;
      links.push_back({action.a, action.b, action.directed});
      for (const LinkEnds& link : links) {
        if (!known(link.a)) return missing(link.a);
        if (!known(link.b)) return missing(link.b);
        if (identity_of(link.a) == identity_of(link.b)) return fail("a link needs two different servers");
        if (is_client(link.a) && is_client(link.b)) return fail("there is no link between two clients");
      }
      return {};
    }
    case ActionKind::add_client: {
      if (host(action.a) == nullptr) return missing(action.a);
      if (clients_.size() >= kMaxClients) return fail(concat("a run can have at most ", kMaxClients, " clients, including removed ones"));
      uint32_t weights = 0, register_weights = 0;
      for (size_t kind = 0; kind < action.mix.size(); ++kind)
        (kind < 2 ? register_weights : weights) += action.mix[kind];
      if (kind_->clients.only_put_and_get && weights != 0) return fail(concat("a ", kind_->name, " supports only put and get"));
      if (weights + register_weights == 0 || action.amount <= 0) return fail("a client needs at least one kind of operation and a positive interval");
      return {};
    }
    case ActionKind::remove_client:
      if (action.amount < 1 || static_cast<uint64_t>(action.amount) > clients_.size())
        return fail(concat("there is no client k", action.amount));
      if (clients_[static_cast<size_t>(action.amount) - 1].gone) return fail(concat("client k", action.amount, " has already been removed"));
      return {};
    case ActionKind::add_spare: {
      if (!traits().reconfigures) return sorry("reconfiguration");
      if (is_twin(hosts_.back().id)) return fail("a spare server cannot start after a twin; start it before the first twin");
      const ServerId next = hosts_.back().id + 1;
      if (next > kMaxServers) return fail(concat("a cluster can have at most ", kMaxServers, " servers"));
      if (action.a != next) return fail(concat("the next server must be named ", server_name(config_.names, next)));
      return {};
    }
    case ActionKind::partition:
      for (ServerSet group : action.groups)
        for (ServerId id : servers_in(group))
          if (!known(id)) return missing(id);
      for (ServerSet group : action.twin_groups)
        for (ServerId id : servers_in(group))
          if (!known(twin_address(id))) return missing(twin_address(id));
      return {};
    case ActionKind::deliver:
    case ActionKind::drop:
    case ActionKind::duplicate:
    case ActionKind::delay:
      if (action.slows_kind() && slow_kinds_.size() >= kMostSlowKinds)
        return fail(concat("at most ", kMostSlowKinds, " message types can be delayed at once"));
      for (const uint64_t id : action.more_messages)
        if (slot_of(id) < 0) return fail(concat("message ", id, " is not in flight"));
      if (action.slows_kind() || slot_of(action) >= 0) return {};
      if (action.message_id == 0)
        return fail(concat("no ", action.text, " is in flight from ", server_name(config_.names, action.a), " to ", server_name(config_.names, action.b)));
      return fail(concat("message ", action.message_id, " is not in flight"));
    case ActionKind::reconfigure:
      if (!traits().reconfigures) return sorry("reconfiguration");
      for (ServerId id : servers_in(action.groups.at(0)))
        if (!known(id)) return missing(id);
      if (reconfigurer() < 0) return fail("there is no leader to propose the reconfiguration");
      return {};
    case ActionKind::snapshot:
    case ActionKind::trim:
      if (!traits().compacts) return sorry("log compaction");
      if (action.a != 0) break;
      if (reconfigurer() < 0) return fail("there is no leader, and only the leader knows what every server has decided");
      return {};
    default:
      break;
  }
  if (!known(action.a)) return missing(action.a);
  if (signing_clients_ && SigningClients::handles(action)) return SigningClients::check(*this, action);
  const Host& host = hosts_[static_cast<size_t>(position_of(action.a))];
  const bool down = host.status == ServerStatus::down;
  const std::string name = "server " + server_name(config_.names, action.a);
  switch (action.kind) {
    case ActionKind::restart:
      if (!down) return fail(name + " is not down");
      return {};
    case ActionKind::resume:
      if (host.status != ServerStatus::paused) return fail(name + " is not paused");
      return {};
    case ActionKind::set_disk:
      if (action.slows_disk() && traits().keeps_disks && config_.disk.max_us == 0)
        return std::all_of(hosts_.begin(), hosts_.end(), can_defer_writes) ? Result<void>() : sorry("slowing down an instant disk");
      if (config_.disk.max_us == 0 && action.disk_state() != DiskState::ok)
        return fail(traits().keeps_disks ? "disk faults need a disk latency; set 'latency' in [disk], or Disk latency in Setup"
                                         : concat(protocol_->info().name, " does not use disks, so disk faults do not apply"));
      return {};
    case ActionKind::crash:
    case ActionKind::pause:
    case ActionKind::propose:
    case ActionKind::fire:
    case ActionKind::reconnect:
    case ActionKind::set_priority:
    case ActionKind::snapshot:
    case ActionKind::trim:
      if (down) return fail(name + " is down");
      if (host.status == ServerStatus::paused && action.kind != ActionKind::crash) return fail(name + " is paused");
      if (action.kind == ActionKind::fire && !protocol_->info().has_timer(action.text))
        return fail(concat(protocol_->info().name, " has no timer named '", action.text, "'"));
      return {};
    default:
      return {};
  }
}

Result<void> World::perform(const Action& action, EventKind kind, Recorder* recorder) {
  if (Result<void> valid = check_action(action); !valid) return valid;
  // What waits for a paused server is known from here on, whether or not somebody asked for the next event before.
  drop_stale();
  // The server itself may still refuse, and then nothing has happened.
  const Result<uint64_t> taken = ask_server(action);
  if (!taken) return tl::unexpected<Error>(taken.error());
  if (action.hold_us > 0) hold(action.hold_us);
  ++event_;
  const bool at_client = signing_clients_ && SigningClients::handles(action);
  begin(kind, at_client ? SigningClients::actor_of(*this, action) : action.a, recorder, [&](EventInfo& event) {
    event.message_id = action.message_id;
    event.action = action;
  });
  if (at_client && action.kind != ActionKind::isolate) {
    signing_clients_->perform(*this, action, recorder);
    return {};
  }
  if (TraitorControl::handles(*this, action)) {
    TraitorControl(*this, recorder).perform(action);
    return {};
  }
  switch (action.kind) {
    case ActionKind::cut:
    case ActionKind::heal:
    case ActionKind::heal_all:
    case ActionKind::isolate:
    case ActionKind::partition:
    case ActionKind::only:
    case ActionKind::flap:
    case ActionKind::set_latency:
    case ActionKind::set_loss:
    case ActionKind::set_duplication:
      act_on_links(action, recorder);
      return {};
    case ActionKind::deliver:
    case ActionKind::drop:
    case ActionKind::duplicate:
    case ActionKind::delay:
      return act_on_message(action, recorder);
    case ActionKind::add_client: {
      touched_ = 0;
      ClientConfig client;
      client.server = action.a;
      client.start_us = now_us_;
      client.mix = action.mix;
      if (signing_clients_) client.timeout_us = signing_client_timeout(config_);
      (action.open_loop ? client.every_us : client.think_us) = action.amount;
      add_client(client);
      return {};
    }
    case ActionKind::remove_client:
      remove_client(static_cast<uint32_t>(action.amount - 1));
      return {};
    case ActionKind::add_spare:
      add_spare(action.a, recorder);
      return {};
    case ActionKind::set_retry:
      config_.resubmit = action.amount != 0;
      for (Host& host : hosts_)
        if (host.server) host.server->set_resubmit(config_.resubmit);
      return {};
    case ActionKind::reconfigure:
    case ActionKind::snapshot:
    case ActionKind::trim: {
      const auto position = static_cast<uint32_t>(action.a == 0 ? reconfigurer() : position_of(action.a));
      touched_ = hosts_[position].id;
      if (action.kind == ActionKind::reconfigure && *taken != 0)
        add_future(hosts_[position], *taken, Command::make(0, next_proposal_ - 1, "stop"), false);
      pump(position, recorder);
      return {};
    }
    default:
      return act_on_server(action, recorder);
  }
}

void World::hold(TimeUs duration_us) {
  now_us_ += duration_us;
  for (Key& key : queue_) key.time_us += duration_us;
  for (std::optional<Flight>& flight : slots_)
    if (flight) flight->info.deliver_us += flight->info.deliver_us < 0 ? -duration_us : duration_us;
  for (Link& link : links_) {
    link.last_deliver_us += duration_us;
    link.flap_start_us += duration_us;
  }
  for (Client& client : clients_) {
    if (client.next_us >= 0) client.next_us += duration_us;
    for (Waiting& waiting : client.open) waiting.due_us += duration_us;
  }
  for (uint32_t position = 0; position < hosts_.size(); ++position) {
    Host& host = hosts_[position];
    host.tick_base_us += duration_us;
    if (host.timer_due_us >= 0) host.timer_due_us += duration_us;
    resume_writes(host, position);  // A write that came due meanwhile completes after the action.
  }
}

/// Starts a server that is in no configuration, with the links that the topology gives it.
void World::add_spare(ServerId id, Recorder* recorder) {
  if (config_.members.empty()) config_.members = config_.servers;
  config_.servers.push_back(id);
  config_.names = resize_server_names(std::move(config_.names), id);
  const uint32_t position = add_host(Host(id, protocol_->empty()));
  boot(hosts_[position], position, false);
  pump(position, recorder);
}

/// Starts the twin of a server, from an empty disk or as a copy. The copy of a server that is down starts from its disk.
void World::add_twin(ServerId server, bool empty, Recorder* recorder) {
  const Host& original = *host(server);
  Host copy = empty ? Host(server, protocol_->empty()) : original;
  if (empty) copy.starts = copy.forgotten_starts = original.starts;
  copy.id = touched_ = twin_address(server);
  copy.futures.clear();  // Clients wait only for the instance to which they sent their requests.
  copy.state_lost = false;
  const uint32_t position = add_host(std::move(copy));
  Host& twin = hosts_[position];
  if (twin.server) {
    if (std::exchange(twin.status, ServerStatus::up) == ServerStatus::paused) twin.tick_base_us = now_us_;
    twin.timer_due_us = -1;
    twin.server->trace_lines(LineTracer(line_recorder_, twin.id));
    resume_writes(twin, position);
  } else {
    boot(twin, position, false);
  }
  pump(position, recorder);
}

/// A twin's links start as copies of its server's, and a spare server's as the configuration says.
uint32_t World::add_host(Host host) {
  std::vector<ServerId> ends;
  for (const Host& old : hosts_) ends.push_back(old.id);
  ends.push_back(host.id);
  const auto first_link = [&](ServerId from, ServerId to) {
    if (from != host.id && to != host.id) return link(from, to);
    if (is_twin(host.id)) return link(from == host.id ? identity_of(from) : from, to == host.id ? identity_of(to) : to);
    return Link{has_link(config_, from, to), link_latency(config_, from, to), config_.loss_permille, config_.duplication_permille};
  };
  std::vector<Link> links;
  for (const ServerId from : ends)
    for (const ServerId to : ends) links.push_back(first_link(from, to));
  for (ServerId client = client_address(1); has_participant(client); ++client) {
    for (const ServerId to : ends) links.push_back(first_link(client, to));
    for (const ServerId from : ends) links.push_back(first_link(from, client));
  }
  links_ = std::move(links);
  const auto position = static_cast<uint32_t>(hosts_.size());
  positions_[host.id - 1] = static_cast<int8_t>(position);
  hosts_.push_back(std::move(host));
  return position;
}

/// What the server that an action speaks to may refuse. Then it is as if nobody had asked, also for its clock.
Result<uint64_t> World::ask_server(const Action& action) {
  if (action.kind == ActionKind::propose && action.amount != 0) {
    Replica<Command>& proposer = *hosts_[static_cast<size_t>(position_of(action.a))].server;
    return proposer.choose_ballot(static_cast<uint32_t>(action.amount)).map([] { return uint64_t{0}; });
  }
  if (action.kind == ActionKind::set_priority) {
    Replica<Command>& server = *hosts_[static_cast<size_t>(position_of(action.a))].server;
    return server.set_priority(static_cast<uint32_t>(action.amount)).map([] { return uint64_t{0}; });
  }
  const bool compacts = action.kind == ActionKind::snapshot || action.kind == ActionKind::trim;
  if (action.kind != ActionKind::reconfigure && !compacts) return 0;
  Host& host = hosts_[static_cast<size_t>(action.a == 0 ? reconfigurer() : position_of(action.a))];
  const Host before = host;
  if (counts_ticks()) account_ticks(host);
  const Compaction how = action.kind == ActionKind::trim ? Compaction::trim
                         : action.a != 0                 ? Compaction::here
                                                         : Compaction::everywhere;
  const Command stop = Command::make(0, next_proposal_, "stop");
  const Result<uint64_t> taken =
      compacts             ? host.server->compact(static_cast<LogIndex>(action.amount), how).map([] { return uint64_t{0}; })
      : action.amount == 0 ? host.server->reconfigure(stop, action.groups.at(0), action.b)
                           : host.server->reconfigure_with_quorums(stop, action.groups.at(0), action.b, action.quorums());
  if (!taken)
    host = before;
  else if (!compacts)
    ++next_proposal_;
  return taken;
}

/// The server that leads the newest configuration, or -1.
int World::reconfigurer() const {
  int best = -1;
  Epoch highest;
  for (size_t i = 0; i < hosts_.size(); ++i) {
    if (!hosts_[i].server || hosts_[i].status != ServerStatus::up) continue;
    const Epoch& leads = hosts_[i].facts.leads;
    if (!leads || (best >= 0 && leads < highest)) continue;
    best = static_cast<int>(i);
    highest = leads;
  }
  return best;
}

void World::set_link(ServerId from, ServerId to, bool up, Recorder* recorder) {
  Link& link = links_[link_position(from, to)];
  if (link.up == up) return;
  link.up = up;
  link.last_deliver_us = 0;
  if (up) return;
  for (uint32_t slot = 0; slot < slots_.size(); ++slot)
    if (slots_[slot] && slots_[slot]->info.from == from && slots_[slot]->info.to == to)
      remove_flight(slot, false, recorder);
}

void World::act_on_links(const Action& action, Recorder* recorder) {
  touched_ = 0;
  const auto each_pair = [&](auto&& visit) {
    for (const Host& from : hosts_)
      for (const Host& to : hosts_)
        if (identity_of(from.id) != identity_of(to.id)) visit(from.id, to.id);
    // Faults that divide the servers leave the clients connected to all of them.
    const bool divides = action.kind == ActionKind::partition || action.kind == ActionKind::only ||
                         (action.kind == ActionKind::isolate && !is_client(action.a)) || (action.kind == ActionKind::flap && action.a == 0);
    for (ServerId client = client_address(1); !divides && has_participant(client); ++client)
      for (const Host& server : hosts_) {
        visit(client, server.id);
        visit(server.id, client);
      }
  };
  const auto exists = [&](ServerId from, ServerId to) {
    return is_client(from) || is_client(to) || has_link(config_, identity_of(from), identity_of(to));
  };
  if (signing_clients_) signing_clients_->note_link_setting(action);
  const auto group_of = [&](ServerId id) {
    const std::vector<ServerSet>& groups = is_twin(id) ? action.twin_groups : action.groups;
    for (size_t g = 0; g < groups.size(); ++g)
      if (contains(groups[g], id)) return static_cast<int>(g);
    return -1;  // a server in no group stands alone
  };
  each_pair([&](ServerId from, ServerId to) {
    Link& link = links_[link_position(from, to)];
    switch (action.kind) {
      case ActionKind::cut:
        if (action.names(from, to)) set_link(from, to, false, recorder);
        break;
      case ActionKind::heal:
        if (!action.names(from, to)) break;
        link.flap_us = 0;
        set_link(from, to, true, recorder);
        break;
      case ActionKind::heal_all:
        link.flap_us = 0;
        if (exists(from, to)) set_link(from, to, true, recorder);
        break;
      case ActionKind::isolate:
        if (from == action.a || to == action.a) set_link(from, to, false, recorder);
        break;
      case ActionKind::only:
        if (from != action.a && to != action.a) set_link(from, to, false, recorder);
        break;
      case ActionKind::partition:
        set_link(from, to, group_of(from) == group_of(to) && group_of(from) >= 0 && (link.up || exists(from, to)), recorder);
        break;
      case ActionKind::flap:
        if (!action.names(from, to)) break;
        link.flap_us = action.amount;
        link.flap_start_us = now_us_;
        break;
      case ActionKind::set_latency:
        if (action.names(from, to)) link.latency = {action.amount, action.amount};
        break;
      case ActionKind::set_loss:
        if (action.names(from, to)) link.loss_permille = static_cast<uint32_t>(action.amount);
        break;
      case ActionKind::set_duplication:
        if (action.names(from, to)) link.duplication_permille = static_cast<uint32_t>(action.amount);
        break;
      default:
        break;
    }
  });
}

Result<void> World::act_on_message(const Action& action, Recorder* recorder) {
  touched_ = 0;
  if (action.slows_kind()) {
    const ShortText name(action.text);
    std::erase_if(slow_kinds_, [&](const SlowKind& slow) { return slow.name == name; });
    slow_kinds_.push_back({name, action.amount});
    return {};
  }
  const auto slot = static_cast<uint32_t>(slot_of(action));
  Flight& flight = *slots_[slot];
  switch (action.kind) {
    case ActionKind::deliver: {
      if (const Host* receiver = host(flight.info.to); receiver != nullptr && receiver->status == ServerStatus::paused) {
        flight.info.deliver_us = -1;  // due at once
        return {};
      }
      touched_ = flight.info.to;
      arrive(slot, recorder);
      return {};
    }
    case ActionKind::drop:
      remove_flight(slot, true, recorder);
      for (const uint64_t id : action.more_messages)
        if (const int other = slot_of(id); other >= 0) remove_flight(static_cast<uint32_t>(other), true, recorder);
      return {};
    case ActionKind::duplicate: {
      Envelope copy = flight.message;
      FlightInfo info = next_flight(flight.info.from, flight.info.to);
      info.deliver_us = std::max(flight.info.due_us(), now_us_);
      info.lie = flight.info.lie;
      if (recorder != nullptr) recorder->sent(info, copy);
      launch(info, std::move(copy));
      return {};
    }
    default: {  // delay
      const TimeUs base = flight.info.due_us() < now_us_ ? now_us_ : flight.info.due_us();
      flight.info.deliver_us = base + action.amount;
      push(flight.info.deliver_us, KeyKind::flight, slot, flight.info.id);
      return {};
    }
  }
}

Result<void> World::act_on_server(const Action& action, Recorder* recorder) {
  const auto position = static_cast<uint32_t>(position_of(action.a));
  Host& host = hosts_[position];
  switch (action.kind) {
    case ActionKind::crash:
    case ActionKind::wipe: {
      if (host.server && config_.disk.max_us == 0) host.disk.replace_content(host.server->durable().copy());
      lose_futures(host);
      host.disk.crash(config_.disk.torn ? &rng_ : nullptr, config_.disk.values_first);
      host.server.reset();
      host.status = ServerStatus::down;
      // What waited for a paused server waits for nobody now.
      for (uint32_t slot = 0; slot < slots_.size(); ++slot)
        if (slots_[slot] && slots_[slot]->info.to == host.id && slots_[slot]->info.deliver_us < 0)
          remove_flight(slot, false, recorder);
      if (action.kind == ActionKind::wipe) {
        host.disk.replace(protocol_->empty());
        host.forgotten_starts = host.starts;
      }
      const bool forgets = !traits().keeps_disks || runs_without(config_, protocol_->info(), optimization_id::kStoredCommitIndex);
      if (forgets) host.disk.content().forget();
      if (action.kind == ActionKind::wipe || !traits().keeps_disks) host.state_lost = true;
      if (action.kind == ActionKind::wipe || forgets) {
        host.store = Shared<KeyValues>();
        host.applied = 0;
        host.store_whole = true;
      }
      return {};
    }
    case ActionKind::restart:
      boot(host, position, false);
      host.state_lost = false;
      pump(position, recorder);
      return {};
    case ActionKind::pause:
      account_ticks(host);
      host.status = ServerStatus::paused;
      return {};
    case ActionKind::resume: {
      host.status = ServerStatus::up;
      if (traits().timers_restart) catch_up_ticks(host);
      host.tick_base_us = now_us_;
      host.timer_due_us = -1;
      for (uint32_t slot = 0; slot < slots_.size(); ++slot) {
        if (!slots_[slot] || slots_[slot]->info.to != host.id || slots_[slot]->info.deliver_us >= 0) continue;
        FlightInfo& info = slots_[slot]->info;
        info.deliver_us = info.due_us() > now_us_ ? info.due_us() : now_us_;
        push(info.deliver_us, KeyKind::flight, slot, info.id);
      }
      resume_writes(host, position);
      pump(position, recorder);
      return {};
    }
    case ActionKind::propose: {
      if (counts_ticks()) account_ticks(host);
      const Command command = persons(action.text);
      record(HistoryEventKind::invoked, host.id, command);
      if (!propose_at(host, command)) record(HistoryEventKind::failed, host.id, command, ShortText("refused"));
      pump(position, recorder);
      return {};
    }
    case ActionKind::fire:
      account_ticks(host);
      host.server->fire(action.text);
      host.timer_due_us = -1;
      pump(position, recorder);
      return {};
    case ActionKind::reconnect:
      host.server->reconnected(identity_of(action.b));
      pump(position, recorder);
      return {};
    case ActionKind::set_disk:
      if (action.slows_disk()) {
        defer_writes();
        host.disk.slow_down(action.amount);
        return {};
      }
      host.disk.set_state(action.disk_state().value_or(DiskState::ok));
      if (host.disk.state() == DiskState::ok) host.disk.speed_up(now_us_);
      resume_writes(host, position);
      return {};
    case ActionKind::set_priority:
      // The server has taken it already. A restart reads it from here.
      config_.priorities.resize(std::max<size_t>(config_.priorities.size(), position + 1));
      config_.priorities[position] = static_cast<uint32_t>(action.amount);
      return {};
    case ActionKind::set_clock:
      host.clock_offset_us = action.amount;
      return {};
    case ActionKind::set_rate:
      account_ticks(host);
      host.rate_ppm = static_cast<int32_t>(action.amount);
      host.timer_due_us = -1;
      if (host.server && host.status == ServerStatus::up) schedule_timer(host, position);
      return {};
    default:
      return {};
  }
}

}  // namespace paxoscope
