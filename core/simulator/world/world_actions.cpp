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

/// Returns the position of the server that a valid reconfiguration or compaction goes to: the one it names, or else the leader.
uint32_t addressed_host(const SimHosts& hosts, const Action& action) {
  return action.a == 0 ? *hosts.newest_leader() : hosts.position_of(action.a);
}

}  // namespace

Result<void> World::check_action(const Action& action) const {
  const auto known = [&](ServerId id) { return has_participant(id); };
  const auto missing = [this](ServerId id) { return fail(why_absent(*this, id)); };
  const auto sorry = [this](const char* what) { return fail(concat(protocol_->info().name, " does not support ", what)); };
  if (TraitorControl::handles(*this, action)) return TraitorControl::check(*this, action);
  switch (action.kind) {
    case ActionKind::heal_all:
    case ActionKind::set_retry:
    case ActionKind::reseed:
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
      if (clients()[static_cast<size_t>(action.amount) - 1].gone) return fail(concat("client k", action.amount, " has already been removed"));
      return {};
    case ActionKind::add_spare: {
      if (!traits().reconfigures) return sorry("reconfiguration");
      if (is_twin(hosts().back().id)) return fail("a spare server cannot start after a twin; start it before the first twin");
      const ServerId next = hosts().back().id + 1;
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
      if (action.slows_kind() && network_.delayed_type_count() >= SimNetwork::kMaxDelayedTypes)
        return fail(concat("at most ", SimNetwork::kMaxDelayedTypes, " message types can be delayed at once"));
      for (const uint64_t id : action.more_messages)
        if (!network_.find(id)) return fail(concat("message ", id, " is not in flight"));
      if (action.slows_kind() || network_.find(action)) return {};
      if (action.message_id == 0)
        return fail(concat("no ", action.text, " is in flight from ", server_name(config_.names, action.a), " to ", server_name(config_.names, action.b)));
      return fail(concat("message ", action.message_id, " is not in flight"));
    case ActionKind::reconfigure:
      if (!traits().reconfigures) return sorry("reconfiguration");
      for (ServerId id : servers_in(action.groups.at(0)))
        if (!known(id)) return missing(id);
      if (!hosts_.newest_leader()) return fail("there is no leader to propose the reconfiguration");
      return {};
    case ActionKind::snapshot:
    case ActionKind::trim:
      if (!traits().compacts) return sorry("log compaction");
      if (action.a != 0) break;
      if (!hosts_.newest_leader()) return fail("there is no leader, and only the leader knows what every server has decided");
      return {};
    default:
      break;
  }
  if (!known(action.a)) return missing(action.a);
  if (signing_clients_ && SigningClients::handles(action)) return SigningClients::check(*this, action);
  const Host& host = hosts_[hosts_.position_of(action.a)];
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
        return hosts_.can_defer_writes() ? Result<void>() : sorry("slowing down an instant disk");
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
  queue_.begin_unscheduled();
  const bool at_client = signing_clients_ && SigningClients::handles(action);
  begin(kind, at_client ? SigningClients::actor_of(*this, action) : action.a, recorder, [&](EventInfo& event) {
    event.message_id = action.message_id;
    event.action = action;
    if (action.kind != ActionKind::deliver) return;
    const std::optional<Slot> slot = network_.find(action);
    if (!slot) return;
    event.message_id = network_.flight(*slot).info.id;
    event.cause_event = network_.flight(*slot).info.sent_event;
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
      touched_ = 0;
      if (signing_clients_) signing_clients_->note_link_setting(action);
      network_.change_links(action, config_, now_us(), [&](const FlightInfo& lost) { report_loss(lost, false, recorder); });
      return {};
    case ActionKind::deliver:
    case ActionKind::drop:
    case ActionKind::duplicate:
    case ActionKind::delay:
      act_on_message(action, recorder);
      return {};
    case ActionKind::add_client: {
      touched_ = 0;
      ClientConfig client;
      client.server = action.a;
      client.start_us = now_us();
      client.mix = action.mix;
      if (signing_clients_) client.timeout_us = signing_client_timeout(config_);
      (action.open_loop ? client.every_us : client.think_us) = action.amount;
      add_client(client);
      return {};
    }
    case ActionKind::remove_client:
      clients_.remove(static_cast<uint32_t>(action.amount - 1), queue_);
      return {};
    case ActionKind::add_spare:
      add_spare(action.a, recorder);
      return {};
    case ActionKind::reseed:
      redraw(static_cast<uint64_t>(action.amount), recorder);
      return {};
    case ActionKind::set_retry:
      config_.resubmit = action.amount != 0;
      for (uint32_t position = 0; position < hosts_.size(); ++position)
        if (hosts_[position].server) hosts_[position].server->set_resubmit(config_.resubmit);
      return {};
    case ActionKind::reconfigure:
    case ActionKind::snapshot:
    case ActionKind::trim: {
      const uint32_t position = addressed_host(hosts_, action);
      touched_ = hosts_[position].id;
      if (action.kind == ActionKind::reconfigure && *taken != 0)
        add_future(hosts_[position], *taken, Command::make(0, clients_.next_proposal() - 1, "stop"), false);
      pump(position, recorder);
      return {};
    }
    default:
      act_on_server(action, recorder);
      return {};
  }
}

void World::hold(TimeUs duration_us) {
  queue_.postpone(duration_us);
  network_.postpone(duration_us);
  clients_.postpone(duration_us);
  hosts_.postpone(duration_us, queue_);
}

void World::redraw(uint64_t seed, Recorder* recorder) {
  touched_ = 0;
  reseed(~seed);  // The run itself may have begun with `seed`.
  network_.redraw_latencies(queue_, rng_);
  for (uint32_t position = 0; traits().draws_timeouts && position < hosts_.size(); ++position) {
    if (!hosts_[position].server) continue;
    const bool runs = hosts_[position].status == ServerStatus::up;
    if (runs && counts_ticks()) hosts_.account_ticks(position, now_us());
    hosts_[position].server->reseed(rng_.next());
    if (runs) pump(position, recorder);
  }
}

/// Starts a server that is in no configuration, with the links that the topology gives it.
void World::add_spare(ServerId id, Recorder* recorder) {
  if (config_.members.empty()) config_.members = config_.servers;
  config_.servers.push_back(id);
  config_.names = resize_server_names(std::move(config_.names), id);
  network_.add_host(id, config_);
  const uint32_t position = hosts_.add(Host(id, protocol_->empty()));
  boot(position, false);
  pump(position, recorder);
}

/// Starts the twin of a server, from an empty disk or as a copy. The copy of a server that is down starts from its disk.
void World::add_twin(ServerId server, bool empty, Recorder* recorder) {
  touched_ = twin_address(server);
  network_.add_host(twin_address(server), config_);
  const uint32_t position = hosts_.add_twin(server, empty ? protocol_->empty() : nullptr, queue_);
  if (Host& twin = hosts_[position]; twin.server)
    twin.server->trace_lines(LineTracer(line_recorder_, twin.id));
  else
    boot(position, false);
  pump(position, recorder);
}

/// What the server that an action speaks to may refuse. Then it is as if nobody had asked, also for its clock.
Result<uint64_t> World::ask_server(const Action& action) {
  if (action.kind == ActionKind::propose && action.amount != 0) {
    Replica<Command>& proposer = *hosts_[hosts_.position_of(action.a)].server;
    return proposer.choose_ballot(static_cast<uint32_t>(action.amount)).map([] { return uint64_t{0}; });
  }
  if (action.kind == ActionKind::set_priority) {
    Replica<Command>& server = *hosts_[hosts_.position_of(action.a)].server;
    return server.set_priority(static_cast<uint32_t>(action.amount)).map([] { return uint64_t{0}; });
  }
  const bool compacts = action.kind == ActionKind::snapshot || action.kind == ActionKind::trim;
  if (action.kind != ActionKind::reconfigure && !compacts) return 0;
  const uint32_t position = addressed_host(hosts_, action);
  Host& host = hosts_[position];
  const Host before = host;
  if (counts_ticks()) hosts_.account_ticks(position, now_us());
  const Compaction how = action.kind == ActionKind::trim ? Compaction::trim
                         : action.a != 0                 ? Compaction::here
                                                         : Compaction::everywhere;
  const Command stop = Command::make(0, clients_.next_proposal(), "stop");
  const Result<uint64_t> taken =
      compacts             ? host.server->compact(static_cast<LogIndex>(action.amount), how).map([] { return uint64_t{0}; })
      : action.amount == 0 ? host.server->reconfigure(stop, action.groups.at(0), action.b)
                           : host.server->reconfigure_with_quorums(stop, action.groups.at(0), action.b, action.quorums());
  if (!taken)
    host = before;
  else if (!compacts)
    clients_.take_proposal_number();
  return taken;
}

void World::act_on_message(const Action& action, Recorder* recorder) {
  touched_ = 0;
  if (action.slows_kind()) return network_.delay_type(ShortText(action.text), action.amount);
  const Slot slot = *network_.find(action);
  switch (action.kind) {
    case ActionKind::deliver: {
      const ServerId to = network_.flight(slot).info.to;
      if (const Host* receiver = host(to); receiver != nullptr && receiver->status == ServerStatus::paused)
        return network_.park(slot, 0);  // due at once
      touched_ = to;
      return arrive(slot, recorder);
    }
    case ActionKind::drop:
      remove_flight(slot, true, recorder);
      for (const uint64_t id : action.more_messages)
        if (const std::optional<Slot> other = network_.find(id)) remove_flight(*other, true, recorder);
      return;
    case ActionKind::duplicate:
      return network_.duplicate(slot, queue_, recorder);
    default:
      return network_.delay(slot, action.amount, queue_);
  }
}

void World::crash(uint32_t position, bool wipes, Recorder* recorder) {
  Host& host = hosts_[position];
  lives_.lose(*this, host.id);
  requests_.lose_futures(host, request_context());
  hosts_.crash(position, config_.disk, rng_);
  network_.drop_parked(host.id, [&](const FlightInfo& lost) { report_loss(lost, false, recorder); });
  if (wipes) hosts_.wipe(position, protocol_->empty());
  if (!traits().keeps_disks) host.state_lost = true;
  if (!traits().keeps_disks || runs_without(config_, protocol_->info(), optimization_id::kStoredCommitIndex))
    hosts_.forget_volatile_state(position);
}

void World::act_on_server(const Action& action, Recorder* recorder) {
  const uint32_t position = hosts_.position_of(action.a);
  Host& host = hosts_[position];
  switch (action.kind) {
    case ActionKind::crash:
    case ActionKind::wipe:
      return crash(position, action.kind == ActionKind::wipe, recorder);
    case ActionKind::restart:
      boot(position, false);
      return pump(position, recorder);
    case ActionKind::pause:
      return hosts_.pause(position, now_us());
    case ActionKind::resume:
      network_.unpark(host.id, queue_);
      hosts_.resume(position, traits().timers_restart, queue_);
      return pump(position, recorder);
    case ActionKind::propose: {
      if (counts_ticks()) hosts_.account_ticks(position, now_us());
      Command command = Command::make(0, clients_.take_proposal_number(), action.text);
      if (!config_.sessions) command.open = Command::kNoSession;
      clients_.record(HistoryEventKind::invoked, host.id, command, queue_);
      if (!propose_at(host, command)) clients_.record(HistoryEventKind::failed, host.id, command, queue_, ShortText("refused"));
      return pump(position, recorder);
    }
    case ActionKind::fire:
      hosts_.fire_timer(position, action.text, now_us());
      return pump(position, recorder);
    case ActionKind::reconnect:
      host.server->reconnected(identity_of(action.b));
      return pump(position, recorder);
    case ActionKind::set_disk:
      if (!action.slows_disk()) return hosts_.set_disk_state(position, action.disk_state().value_or(DiskState::ok), queue_);
      // Instant disks become asynchronous, with a negligible latency, so that one of them can be slow.
      if (config_.disk.max_us == 0) {
        config_.disk.max_us = kNegligibleDiskUs;
        hosts_.defer_writes();
      }
      return host.disk.slow_down(action.amount);
    case ActionKind::set_priority:
      // The server has taken it already. A restart reads it from here.
      config_.priorities.resize(std::max<size_t>(config_.priorities.size(), position + 1));
      config_.priorities[position] = static_cast<uint32_t>(action.amount);
      return;
    case ActionKind::set_clock:
      host.clock_offset_us = action.amount;
      return;
    case ActionKind::set_rate:
      return hosts_.set_clock_rate(position, static_cast<int32_t>(action.amount), queue_);
    default:
      return;
  }
}

}  // namespace paxoscope
