// World: the clock's work — deliveries, timers, clients, disks, and what follows each of them.
#include "world/world.h"

#include <algorithm>
#include <new>

#include "kinds/kinds.h"
#include "world/initial_logs.h"
#include "world/key_authority.h"
#include "world/optimizations.h"
#include "world/placement.h"
#include "world/signing_clients.h"
#include "world/traitor_control.h"
#include "world/traitors.h"

namespace paxoscope {

World::World(const Protocol<Command>& protocol, const WorldConfig& config, const SwitchSet& switches, uint64_t seed, bool explain)
    : protocol_(&protocol),
      kind_(&kind_of(protocol.info())),
      config_(config),
      switches_(switches),
      explain_(explain),
      rng_(seed),
      links_(config.servers.size() * config.servers.size()) {
  match_disks(config_);
  if (!traits().keeps_disks) config_.disk = {};
  std::fill(std::begin(positions_), std::end(positions_), static_cast<int8_t>(-1));
  const size_t members = config_.members.empty() ? config_.servers.size() : config_.members.size();
  PAXO_ASSERT(config_.read_quorum <= members && config_.write_quorum <= members);
  const Roles& roles = config_.roles;  // A proposer learns the outcome of its own ballots, so no learner is needed.
  PAXO_ASSERT((Roles{roles.proposers, roles.acceptors, roles.learners | roles.proposers}.fit(set_of(config_.servers))));
  hosts_.reserve(config_.servers.size());
  auto link = links_.begin();
  for (ServerId from : config_.servers)
    for (ServerId to : config_.servers)
      *link++ = {has_link(config_, from, to), link_latency(config_, from, to), config_.loss_permille, config_.duplication_permille};
  const ServerSet first = first_members(config_, traits().reconfigures);
  const ServerSet preloaded = has_initial_state(config_) ? first : 0;
  const auto state_of = [&](ServerId id) {
    return protocol.info().supports.initial_acceptors ? initial_acceptor_state(config_, first, id) : initial_state(config_, first, id);
  };
  for (ServerId id : config_.servers) {
    positions_[id - 1] = static_cast<int8_t>(hosts_.size());
    auto disk = contains(preloaded, id) ? protocol_->preloaded(state_of(id)) : protocol_->empty();
    PAXO_ASSERT(disk != nullptr);  // The caller uses check_initial_state().
    hosts_.emplace_back(id, std::move(disk));
  }
  if (traits().signs_messages) signing_clients_ = std::make_unique<SigningClients>();
  for (uint32_t i = 0; i < hosts_.size(); ++i) boot(hosts_[i], i, true);
  // A server that starts down crashes before it has sent anything.
  for (const InitialLog& log : config_.initial_logs)
    if (log.is_down && position_of(log.server) >= 0) (void)act_on_server({.kind = ActionKind::crash, .a = log.server}, nullptr);
  for (uint32_t i = 0; i < hosts_.size(); ++i) pump(i, nullptr);
  for (const ClientConfig& client : config_.clients) add_client(client);
}

World::World(const World&) = default;
World::World(World&&) noexcept = default;
World& World::operator=(const World&) = default;
World& World::operator=(World&&) noexcept = default;
World::~World() = default;

ServerSet World::played() const { return traitors_ ? traitors_->played() : 0; }
size_t World::waiting_in_tray() const { return traitors_ ? traitors_->waiting_count() : 0; }
const Traitors* World::traitors() const { return traitors_ ? &*traitors_ : nullptr; }
const SigningClients* World::signing_clients() const { return signing_clients_ ? &*signing_clients_ : nullptr; }
bool World::was_signed(const Command& command) const { return signing_clients_ && signing_clients_->has_signed(command); }

std::span<const World::SignedMessage> World::signed_messages() const {
  return signing_clients_ ? signing_clients_->messages_of(event_) : std::span<const SignedMessage>();
}

const World::AcceptedResult* World::accepted_result() const {
  return signing_clients_ ? signing_clients_->result_of(event_) : nullptr;
}

FaultBounds World::fault_bounds() const {
  const ServerSet members = first_members(config_, traits().reconfigures);
  const ByzantineSupport* support = protocol_->byzantine();
  return support != nullptr ? support->bounds(members, config_.byzantine) : FaultBounds{0, count_of(members) / 2 + 1, 1};
}

size_t World::client_link_position(ServerId from, ServerId to) const {
  const ServerId client = is_client(from) ? from : to, server = is_client(from) ? to : from;
  PAXO_ASSERT(is_client(client) && has_participant(client) && position_of(server) >= 0);
  const size_t row = hosts_.size() + 2 * size_t{client_number(client) - 1} + (is_client(from) ? 0 : 1);
  return row * hosts_.size() + static_cast<size_t>(position_of(server));
}

Start World::start_of(uint32_t position) {
  const auto ticks = [](TimeUs us) { return static_cast<uint32_t>(std::max<TimeUs>(us / kTickUs, 1)); };
  Start start;
  start.id = identity_of(hosts_[position].id);
  start.members = first_members(config_, traits().reconfigures);
  if (traits().draws_timeouts) start.seed = rng_.next();
  start.synchronous = config_.disk.max_us == 0;
  start.explain = explain_;
  start.lines = LineTracer(line_recorder_, hosts_[position].id);
  start.forgotten_starts = hosts_[position].forgotten_starts;
  start.switches = switches_;
  ReplicaOptions& options = start.options;
  options.tick_us = kTickUs;
  const ServerSettings own = settings_of(config_, start.id);
  options.election_ticks = ticks(own.election_timeout_us != 0 ? own.election_timeout_us : config_.election_timeout_us);
  if (config_.heartbeat_us != 0) options.heartbeat_ticks = std::min(ticks(config_.heartbeat_us), options.election_ticks - 1);
  options.pre_vote = own.pre_vote;
  options.learners = standing_learners(config_);
  options.resend_ticks = ticks(config_.resend_us);
  options.batch_entries = config_.batch_entries;
  options.batch_ticks = ticks(config_.batch_wait_us);
  options.leads_first = config_.first_leader == start.id;
  // Without its priority, the first leader is the only candidate, at its first start. If none is preferred, all are.
  if (runs_without(config_, protocol_->info(), optimization_id::kLeaderPriority))
    options.leads_first = hosts_[position].starts == 0 && (options.leads_first || config_.first_leader == 0);
  const auto rank = static_cast<size_t>(position_of(start.id));
  options.priority = rank < config_.priorities.size() ? config_.priorities[rank] : 0;
  options.byzantine = config_.byzantine;
  options.read_quorum = config_.read_quorum;
  options.write_quorum = config_.write_quorum;
  options.roles = config_.roles;
  options.delta_after = config_.delta_after;
  options.message_entries = config_.message_entries;
  options.clock_drift_permille = config_.clock_drift_permille;
  options.reads = config_.reads;
  options.empty_probes = config_.empty_probes;
  options.calm_takeover = config_.calm_takeover;
  options.relay = config_.relay;
  options.resubmit = config_.resubmit;
  options.sessions = config_.sessions;
  options.one_at_a_time = config_.buffer;
  options.optimizations = optimization_set(config_, protocol_->info());
  // Simulated runs are short, so marks are exact and batches small: clean-up must happen where users and the fuzzer see it.
  options.mark_step = 1;
  options.cleanup_batch = 8;
  return start;
}

void World::boot(Host& host, uint32_t position, bool first) {
  Start start = start_of(position);
  const Signer key = KeyAuthority::key_of(start.id);
  start.signer = &key;
  auto started = protocol_->start(start, host.disk.content());
  PAXO_ASSERT(started.has_value());
  ++host.starts;
  host.server = std::move(*started);
  host.facts = host.server->facts();
  host.status = ServerStatus::up;
  host.scheduled_write = 0;
  // The first round ends a little apart on each server, as it would.
  const TimeUs own_timeout_us = settings_of(config_, start.id).election_timeout_us;
  const TimeUs spread = (own_timeout_us != 0 ? own_timeout_us : config_.election_timeout_us) / 2;
  // The server's clock is paused until then, which would let a lease outlast the promise of a server with a shorter timeout.
  const bool unequal_leases = config_.reads == ReadPath::lease && protocol_->info().supports.lease_reads &&
                              std::any_of(config_.server_settings.begin(), config_.server_settings.end(),
                                          [](const ServerSettings& own) { return own.election_timeout_us != 0; });
  if (runs_without(config_, protocol_->info(), optimization_id::kStaggeredRounds)) {
    // Instead, the server's clock waits for the next common start of a heartbeat round.
    const TimeUs round_us = std::max<TimeUs>(config_.election_timeout_us / kTickUs, 1) * kTickUs;
    host.tick_base_us = (now_us_ + round_us - 1) / round_us * round_us;
  } else {
    host.tick_base_us = now_us_ + (first && spread > 0 && !unequal_leases ? rng_.between(0, spread) : 0);
  }
  host.timer_due_us = -1;
}

void World::trace_lines(LineRecorder* recorder) {
  line_recorder_ = recorder;
  for (Host& host : hosts_)
    if (host.server) host.server->trace_lines(LineTracer(recorder, host.id));
  if (signing_clients_) signing_clients_->trace_lines(recorder);
}

void World::push(TimeUs time_us, KeyKind kind, uint32_t where, uint64_t generation) {
  queue_.push_back({time_us, next_order_++, kind, where, generation});
  std::push_heap(queue_.begin(), queue_.end(), std::greater<>{});
}

inline bool World::stale(const Key& key) const {
  switch (key.kind) {
    case KeyKind::flight:
      return !slots_[key.where] || slots_[key.where]->info.id != key.generation ||
             slots_[key.where]->info.deliver_us != key.time_us;
    case KeyKind::timer:
      return hosts_[key.where].timer_generation != key.generation ||
             hosts_[key.where].status != ServerStatus::up;
    case KeyKind::client:
      return clients_[key.where].generation != key.generation;
    case KeyKind::disk: {
      const Host& host = hosts_[key.where];
      const auto* next = host.disk.next();
      return host.status != ServerStatus::up || next == nullptr || next->number != key.generation ||
             next->due_us != key.time_us;
    }
  }
  return true;
}

void World::drop_stale() {
  while (!queue_.empty()) {
    const Key& key = queue_.front();
    if (!stale(key)) {
      if (key.kind != KeyKind::flight) return;
      FlightInfo& info = slots_[key.where]->info;
      if (const Host* receiver = host(info.to); receiver == nullptr || receiver->status != ServerStatus::paused) return;
      // A paused server's messages wait until it goes on; that is no event.
      info.deliver_us = -info.deliver_us - 1;
    }
    std::pop_heap(queue_.begin(), queue_.end(), std::greater<>{});
    queue_.pop_back();
  }
}

TimeUs World::next_event_us() {
  drop_stale();
  return queue_.empty() ? -1 : queue_.front().time_us;
}

bool World::step(Recorder* recorder) {
  drop_stale();
  if (queue_.empty()) return false;
  const Key key = queue_.front();
  std::pop_heap(queue_.begin(), queue_.end(), std::greater<>{});
  queue_.pop_back();
  PAXO_ASSERT(key.time_us >= now_us_);
  now_us_ = key.time_us;
  ++event_;
  switch (key.kind) {
    case KeyKind::flight: deliver(key.where, recorder); break;
    case KeyKind::timer: fire_timer(key.where, recorder); break;
    case KeyKind::client: client_acts(key.where, recorder); break;
    case KeyKind::disk: disk_done(key.where, recorder); break;
  }
  return true;
}

void World::deliver(uint32_t slot, Recorder* recorder) {
  const FlightInfo& info = slots_[slot]->info;
  begin(EventKind::delivery, info.to, recorder, [&](EventInfo& event) {
    event.message_id = info.id;
    event.cause_event = info.sent_event;
  });
  arrive(slot, recorder);
}

void World::arrive(uint32_t slot, Recorder* recorder) {
  const FlightInfo info = slots_[slot]->info;
  const bool to_client = is_client(info.to);
  const auto position = to_client ? client_number(info.to) - 1 : static_cast<uint32_t>(position_of(info.to));
  if (to_client ? clients_[position].gone : hosts_[position].status != ServerStatus::up) return remove_flight(slot, false, recorder);
  const Envelope message = std::move(slots_[slot]->message);
  free_slot(slot);
  if (recorder != nullptr) recorder->delivered(info);
  if (marked_ != 0 && !is_correct(info.from)) traitors_->note_end(info.id, TrayState::delivered);
  if (to_client) return signing_clients_->deliver(*this, position, message, recorder);
  Host& host = hosts_[position];
  if (counts_ticks()) account_ticks(host);
  host.server->deliver(message);
  pump(position, recorder);
}

TimeUs World::ticks_to_us(const Host& host, uint64_t ticks) const {
  if (host.rate_ppm == 0) return static_cast<TimeUs>(ticks) * kTickUs;
  return static_cast<TimeUs>(ticks) * kTickUs * 1'000'000 / (1'000'000 + host.rate_ppm);
}

/// Moves the server's ticks up to now, short of firing a timer.
void World::account_ticks(Host& host) {
  if (!host.server || now_us_ <= host.tick_base_us) return;
  const uint32_t most = host.facts.timer_ticks - 1;
  const TimeUs tick_us = ticks_to_us(host, 1) > 0 ? ticks_to_us(host, 1) : 1;
  const auto passed = static_cast<uint64_t>((now_us_ - host.tick_base_us) / tick_us);
  const auto ticks = static_cast<uint32_t>(passed < most ? passed : most);
  if (ticks == 0) return;
  host.server->tick(ticks);
  host.facts.timer_ticks -= ticks;
  host.tick_base_us += ticks_to_us(host, ticks);
}

void World::catch_up_ticks(Host& host) {
  const TimeUs tick_us = std::max<TimeUs>(ticks_to_us(host, 1), 1);
  const auto passed = static_cast<uint64_t>(std::max<TimeUs>(now_us_ - host.tick_base_us, 0) / tick_us);
  if (passed == 0) return;
  // More ticks than any timer counts say no more.
  const auto ticks = static_cast<uint32_t>(std::min<uint64_t>(passed, 100'000));
  host.server->tick(ticks);
}

void World::schedule_timer(Host& host, uint32_t position) {
  const TimeUs due = host.tick_base_us + ticks_to_us(host, host.facts.timer_ticks);
  if (due == host.timer_due_us) return;
  host.timer_due_us = due;
  push(due < now_us_ ? now_us_ : due, KeyKind::timer, position, ++host.timer_generation);
}

void World::fire_timer(uint32_t position, Recorder* recorder) {
  Host& host = hosts_[position];
  begin(EventKind::timer, host.id, recorder, [&](EventInfo& event) { event.timer = host.server->aims().timer; });
  host.server->tick(host.facts.timer_ticks);
  host.tick_base_us = now_us_;
  host.timer_due_us = -1;
  pump(position, recorder);
}

void World::pump(uint32_t position, Recorder* recorder) {
  Host& host = hosts_[position];
  if (!host.server) return;
  output_.clear();
  host.server->take(output_);
  const std::pair before(host.facts.runs, host.facts.joins);
  new (&host.facts) Facts(host.server->facts());  // in place: copying what was just written field by field stalls the processor
  if (recorder != nullptr && !output_.notes.empty()) recorder->noted(output_.notes);
  const auto is_to_itself = [](const Envelope& message) { return message.to == message.from; };
  if (std::any_of(output_.messages.begin(), output_.messages.end(), is_to_itself) && !protocol_->info().sends_to_itself) {
    std::erase_if(output_.messages, is_to_itself);
    host.facts.broken = "a server never sends a message to itself";
  }
  if (marked_ != 0 || signing_clients_) {
    for (const Envelope& message : output_.messages) route(host.id, message, recorder);
  } else {
    for (Envelope& message : output_.messages)
      if (position_of(message.to) >= 0) send(next_flight(message.from, message.to), std::move(message), recorder);
  }
  if (config_.disk.max_us > 0) start_writes(host, position, output_.write);
  host.scheduled_write = output_.write;
  const bool moved = before != std::pair(host.facts.runs, host.facts.joins);
  if (moved && !traits().timers_restart) host.tick_base_us = now_us_;  // timers that have just started count from here
  if (host.tick_base_us > now_us_ && host.facts.leads)
    host.server->clock_starts_in(static_cast<uint32_t>((host.tick_base_us - now_us_ + kTickUs - 1) / kTickUs));
  schedule_timer(host, position);
  if (explain_) lives_.observe(*this, host.id, output_);
  for (const News<Command>& news : output_.news)
    if (news.fate == Fate::placed) note_placed(host, news);
  if (host.applied < host.facts.decided) apply_decided(host);
  for (const News<Command>& news : output_.news)
    if (news.fate == Fate::readable || (news.fate == Fate::decided && kind_->clients.result != nullptr)) answer_beside_log(host, news);
  for (const News<Command>& news : output_.news)
    if (news.fate != Fate::placed) settle_future(host, news);
  if (!awaited_.empty() && fetch_results(host)) pump(position, recorder);
}

void World::route(ServerId from, const Envelope& message, Recorder* recorder) {
  if (signing_clients_) signing_clients_->note_message(event_, {from, message});
  const auto send_to = [&](ServerId to) {
    if (!has_participant(to)) return;
    if (is_correct(from))
      send(next_flight(from, to), Envelope(message), recorder);
    else
      TraitorControl(*this, recorder).intercept(from, to, message);
  };
  // Twins do not know of each other, so what a server sends to itself stays with that instance.
  if (message.to == identity_of(from)) return send_to(from);
  send_to(message.to);
  if (!is_correct(message.to)) send_to(twin_address(message.to));
}

void World::send(FlightInfo info, Envelope&& message, Recorder* recorder, bool was_held) {
  Link& link = links_[link_position(info.from, info.to)];
  const auto report = [&] { was_held ? recorder->released(info, message) : recorder->sent(info, message); };
  const bool lost = !link.up || link.is_in_outage(now_us_) || flight_count_ >= kMaxFlights || rng_.chance_permille(link.loss_permille);
  if (lost) {
    if (marked_ != 0 && !is_correct(info.from)) traitors_->note_end(info.id, TrayState::lost);
    if (recorder != nullptr) {
      report();
      recorder->lost(info, false);
    }
    return;
  }
  for (bool again = rng_.chance_permille(link.duplication_permille);; again = was_held = false) {
    TimeUs due = now_us_ + rng_.between(link.latency.min_us, link.latency.max_us) + extra_us(message);
    if (!config_.datagram && due < link.last_deliver_us) due = link.last_deliver_us;
    if (due > link.last_deliver_us) link.last_deliver_us = due;
    info.deliver_us = due;
    if (recorder != nullptr) report();
    if (!again) return launch(info, std::move(message));
    launch(info, Envelope(message));
    info.id = next_message_++;
  }
}

void World::launch(const FlightInfo& info, Envelope&& message) {
  uint32_t slot;
  if (free_slots_.empty()) {
    slot = static_cast<uint32_t>(slots_.size());
    slots_.emplace_back();
  } else {
    slot = free_slots_.back();
    free_slots_.pop_back();
  }
  slots_[slot].emplace(Flight{info, std::move(message)});
  ++flight_count_;
  push(info.deliver_us, KeyKind::flight, slot, info.id);
}

void World::free_slot(uint32_t slot) {
  slots_[slot].reset();
  free_slots_.push_back(slot);
  --flight_count_;
}

void World::remove_flight(uint32_t slot, bool by_person, Recorder* recorder) {
  const FlightInfo& info = slots_[slot]->info;
  if (recorder != nullptr) recorder->lost(info, by_person);
  if (!is_correct(info.from)) traitors_->note_end(info.id, TrayState::lost);
  free_slot(slot);
}

int World::slot_of(uint64_t message_id) const {
  for (size_t i = 0; i < slots_.size(); ++i)
    if (slots_[i] && slots_[i]->info.id == message_id) return static_cast<int>(i);
  return -1;
}

int World::slot_of(const Action& action) const {
  if (action.message_id != 0 || action.text.empty()) return slot_of(action.message_id);
  int newest = -1;
  for (size_t i = 0; i < slots_.size(); ++i) {
    if (!slots_[i] || slots_[i]->info.from != action.a || slots_[i]->info.to != action.b) continue;
    const bool newer = newest < 0 || slots_[static_cast<size_t>(newest)]->info.id < slots_[i]->info.id;
    if (newer && action.text == type_of(protocol_->label(slots_[i]->message))) newest = static_cast<int>(i);
  }
  return newest;
}

TimeUs World::extra_us(const Envelope& message) const {
  for (const SlowKind& slow : slow_kinds_)
    if (slow.name.view() == type_of(protocol_->label(message))) return slow.by_us;
  return 0;
}

std::vector<const World::Flight*> World::flights() const {
  std::vector<const Flight*> all;
  all.reserve(flight_count_);
  for (const auto& slot : slots_)
    if (slot) all.push_back(&*slot);
  std::sort(all.begin(), all.end(), [](const Flight* a, const Flight* b) { return a->info.id < b->info.id; });
  return all;
}

void World::start_writes(Host& host, uint32_t position, uint64_t newest) {
  if (config_.disk.values_first && !host.disk.owes()) host.disk.content().learn_decided(host.server->durable());
  if (newest == host.scheduled_write) return;
  const LatencyConfig latency = disk_latency(host);
  const TimeUs done = now_us_ + rng_.between(latency.min_us, latency.max_us);
  push(host.disk.write(newest, done, host.server->durable().copy(), event_), KeyKind::disk, position, newest);
}

LatencyConfig World::disk_latency(const Host& host) const {
  if (const TimeUs slow_us = host.disk.slow_us(); slow_us != 0) return {slow_us, slow_us};
  const LatencyConfig usual{config_.disk.min_us, config_.disk.max_us};
  if (config_.server_settings.empty() || usual.max_us == 0) return usual;
  return settings_of(config_, identity_of(host.id)).disk_latency.value_or(usual);
}

void World::defer_writes() {
  if (config_.disk.max_us != 0) return;
  config_.disk.max_us = kNegligibleDiskUs;
  for (Host& host : hosts_) {
    if (!host.server) continue;
    host.disk.replace_content(host.server->durable().copy());
    host.server->defer_writes();
  }
}

/// The server, or its disk, goes on after a pause.
void World::resume_writes(Host& host, uint32_t position) {
  host.disk.delay_until(now_us_);
  for (const auto& write : host.disk.queue()) push(write.due_us, KeyKind::disk, position, write.number);
}

void World::disk_done(uint32_t position, Recorder* recorder) {
  Host& host = hosts_[position];
  begin(EventKind::disk, host.id, recorder, [&](EventInfo& event) {
    event.cause_event = host.disk.next()->event;
    event.lied = host.disk.state() == DiskState::lies;
  });
  host.server->completed(host.disk.complete(config_.disk.values_first));
  pump(position, recorder);
}

uint64_t World::state_hash() const {
  Hasher hasher;
  hasher.add(now_us_, event_, next_message_, next_proposal_, rng_);
  for (const Host& host : hosts_) {
    hasher.add((static_cast<uint64_t>(host.id) << 8) | static_cast<uint64_t>(host.status),
               host.state_lost ? 1 : 0);
    hasher.add(host.tick_base_us, host.clock_offset_us, host.rate_ppm,
               host.applied << 1 | (host.store_whole ? 1u : 0u), host.store->digest);
    for (const OpenFuture& future : host.futures) {
      hasher.add(future.number << 1 | (future.answered ? 1u : 0u), future.command);
    }
    if (host.server) host.server->add_to(hasher);
    if (traits().reads_beside_log)
      for (const OpenFuture& future : host.futures)
        if (is_read(future.command)) hasher.add(future.command);
    host.disk.add_to(hasher);
  }
  for (const Link& link : links_) {
    hasher.add(link.up ? 1 : 0,
               (static_cast<uint64_t>(link.loss_permille) << 32) | link.duplication_permille);
    hasher.add(link.latency.min_us, link.latency.max_us, link.last_deliver_us);
    if (link.flap_us != 0) hasher.add(link.flap_us, link.flap_start_us);
  }
  for (const Flight* flight : flights()) {
    hasher.add(flight->info.id, flight->info.sent_us, flight->info.due_us());
    protocol_->add_to(flight->message, hasher);
    if (marked_ != 0) hasher.add(flight->info.from, flight->info.to);  // The message names only identities.
  }
  for (const AwaitedResult& awaited : awaited_) hasher.add(awaited.server, awaited.index);
  for (const SlowKind& slow : slow_kinds_)
    hasher.add(slow.name.view(), slow.by_us);
  for (const Client& client : clients_) {
    hasher.add((static_cast<uint64_t>(client.at) << 32) | client.number,
               (static_cast<uint64_t>(client.completed) << 32) | client.given_up,
               static_cast<uint64_t>(client.next_us));
    for (const Waiting& waiting : client.open) {
      hasher.add(waiting.command, waiting.at);
      hasher.add(static_cast<uint64_t>(waiting.due_us) << 3 |
                 (waiting.asked ? 4u : 0u) | (waiting.again ? 2u : 0u) | (waiting.certain ? 1u : 0u));
    }
    for (const ShortText& seen : client.seen) hasher.add(seen.view());
    if (client.gone) hasher.add(1);
  }
  if (!config_.resubmit && protocol_->info().supports.resubmit) hasher.add(2);
  // Those that the configuration does not know were added on the way.
  for (size_t i = config_.clients.size(); i < clients_.size(); ++i) {
    const ClientConfig& added = clients_[i].config;
    hasher.add(added.start_us, added.think_us, added.every_us);
    for (uint16_t weight : added.mix) hasher.add(weight);
  }
  if (traitors_) hasher.add(marked_, *traitors_);
  if (signing_clients_) hasher.add(*signing_clients_);
  return hasher.value();
}

uint64_t World::server_situation(size_t position) const {
  const Host& host = hosts_[position];
  Hasher hasher = Hasher::timeless();
  hasher.add((static_cast<uint64_t>(host.id) << 8) | static_cast<uint64_t>(host.status), host.applied,
             host.store->digest);
  for (const OpenFuture& future : host.futures) hasher.add(future.command);
  if (host.server) host.server->add_to(hasher);
  host.storage().add_to(hasher);
  if (!is_correct(host.id)) traitors_->add_situation_to(host.id, hasher);
  return hasher.value();
}

uint64_t World::client_situation(size_t position) const {
  const Client& client = clients_[position];
  Hasher hasher = Hasher::timeless();
  hasher.add(position, client.number, client.gone);
  for (const Waiting& waiting : client.open) hasher.add(waiting.command);
  if (signing_clients_) signing_clients_->machine(position).add_to(hasher);
  return hasher.value();
}

}  // namespace paxoscope
