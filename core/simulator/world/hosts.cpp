#include "world/hosts.h"

#include <algorithm>
#include <set>
#include <utility>

#include "world/initial_logs.h"
#include "world/key_authority.h"
#include "world/optimizations.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

/// Converts a timeout to ticks. It lasts at least one.
uint32_t timeout_ticks(TimeUs timeout_us) {
  return static_cast<uint32_t>(std::max<TimeUs>(timeout_us / SimHosts::kTickUs, 1));
}

/// Returns whether these ticks would make a timer expire repeatedly: the replica would skip an epoch, or send
/// the same kind of message to a server twice.
bool repeats_timeout(const Replica<Command>& replica, uint32_t ticks) {
  const auto trial = replica.copy();
  trial->trace_lines({});
  trial->tick(ticks);
  Output<Command> output;
  trial->take(output);
  std::set<std::pair<ServerId, uint8_t>> sent;
  for (const Envelope& message : output.messages)
    if (!sent.emplace(message.to, message.kind).second) return true;
  return trial->durable().facts().promised.number > replica.durable().facts().promised.number + 1;
}

/// Tells a replica how long it was paused. Like a suspended process, it finds its timer overdue, but only
/// once.
void give_missed_ticks(Replica<Command>& replica, uint32_t ticks) {
  if (!repeats_timeout(replica, ticks)) return replica.tick(ticks);
  // A leader must see all of the time, or its lease would outlast the promises of its followers.
  for (bool leads = true; leads && ticks != 0;) {
    const Facts facts = replica.facts();
    leads = static_cast<bool>(facts.leads);
    const uint32_t step = std::min(ticks, facts.timer_ticks);
    replica.tick(step);
    ticks -= step;
  }
}

/// Returns how much virtual time these ticks take on the host's clock.
TimeUs duration_of_ticks(const SimHost& host, uint64_t ticks) {
  const TimeUs nominal_us = static_cast<TimeUs>(ticks) * SimHosts::kTickUs;
  return host.rate_ppm == 0 ? nominal_us : nominal_us * 1'000'000 / (1'000'000 + host.rate_ppm);
}

/// Returns how many ticks have passed that the replica has not been given, but at most `max_ticks`.
uint32_t pending_ticks(const SimHost& host, TimeUs now_us, uint32_t max_ticks) {
  if (now_us <= host.tick_base_us) return 0;
  const TimeUs tick_us = std::max<TimeUs>(duration_of_ticks(host, 1), 1);
  return static_cast<uint32_t>(std::min<TimeUs>((now_us - host.tick_base_us) / tick_us, max_ticks));
}

TimeUs election_timeout_of(const WorldConfig& config, const ServerSettings& own) {
  return own.election_timeout_us != 0 ? own.election_timeout_us : config.election_timeout_us;
}

/// `rank` is the position of the host's identity among the configured servers.
ReplicaOptions options_for_host(const SimHost& host, size_t rank, const WorldConfig& config,
                                const ProtocolInfo& protocol) {
  const ServerId id = identity_of(host.id);
  const ServerSettings own = settings_of(config, id);
  ReplicaOptions options;
  options.tick_us = SimHosts::kTickUs;
  options.election_ticks = timeout_ticks(election_timeout_of(config, own));
  if (config.heartbeat_us != 0)
    options.heartbeat_ticks = std::min(timeout_ticks(config.heartbeat_us), options.election_ticks - 1);
  options.pre_vote = own.pre_vote;
  options.learners = standing_learners(config);
  options.resend_ticks = timeout_ticks(config.resend_us);
  options.batch_entries = config.batch_entries;
  options.batch_ticks = timeout_ticks(config.batch_wait_us);
  options.leads_first = config.first_leader == id;
  // Without its priority, the first leader is the only candidate, at its first start. If none is preferred,
  // all are.
  if (runs_without(config, protocol, optimization_id::kLeaderPriority))
    options.leads_first = host.starts == 0 && (options.leads_first || config.first_leader == 0);
  options.priority = rank < config.priorities.size() ? config.priorities[rank] : 0;
  options.byzantine = config.byzantine;
  options.read_quorum = config.read_quorum;
  options.write_quorum = config.write_quorum;
  options.roles = config.roles;
  options.delta_after = config.delta_after;
  options.message_entries = config.message_entries;
  options.clock_drift_permille = config.clock_drift_permille;
  options.reads = config.reads;
  options.empty_probes = config.empty_probes;
  options.calm_takeover = config.calm_takeover;
  options.relay = config.relay;
  options.resubmit = config.resubmit;
  options.sessions = config.sessions;
  options.one_at_a_time = config.buffer;
  options.optimizations = optimization_set(config, protocol);
  // Simulated runs are short, so low-water marks are exact and batches small: clean-up must happen where
  // users and the fuzzer see it.
  options.mark_step = 1;
  options.cleanup_batch = 8;
  return options;
}

/// Returns when the clock of a server that starts now begins to tick. At the start of a run the clocks are
/// staggered, as those of real servers would be.
TimeUs first_tick_base_us(ServerId id, bool is_first, const WorldConfig& config, const ProtocolInfo& protocol,
                          TimeUs now_us, Rng& rng) {
  if (runs_without(config, protocol, optimization_id::kStaggeredRounds)) {
    // The clock waits for the next common start of a heartbeat round.
    const TimeUs round_us =
        std::max<TimeUs>(config.election_timeout_us / SimHosts::kTickUs, 1) * SimHosts::kTickUs;
    return (now_us + round_us - 1) / round_us * round_us;
  }
  // A clock that starts late would let a lease outlast the promise of a server with a shorter timeout.
  const bool has_unequal_leases =
      config.reads == ReadPath::lease && protocol.supports.lease_reads &&
      std::any_of(config.server_settings.begin(), config.server_settings.end(),
                  [](const ServerSettings& own) { return own.election_timeout_us != 0; });
  const TimeUs spread_us = election_timeout_of(config, settings_of(config, id)) / 2;
  return now_us + (is_first && spread_us > 0 && !has_unequal_leases ? rng.between(0, spread_us) : 0);
}

void clear_state_machine(SimHost& host) {
  host.store = Shared<KeyValues>();
  host.applied = 0;
  host.store_whole = true;
}

}  // namespace

SimHosts::SimHosts(const Protocol<Command>& protocol, const WorldConfig& config) {
  const ServerSet members = first_members(config, protocol.info().traits.reconfigures);
  const ServerSet preloaded = has_initial_state(config) ? members : 0;
  const auto state_of = [&](ServerId id) {
    return protocol.info().supports.initial_acceptors ? initial_acceptor_state(config, members, id)
                                                      : initial_state(config, members, id);
  };
  hosts_.reserve(config.servers.size());
  for (const ServerId id : config.servers) {
    auto disk = contains(preloaded, id) ? protocol.preloaded(state_of(id)) : protocol.empty();
    PAXO_ASSERT(disk != nullptr);  // The caller uses check_initial_state().
    add(SimHost(id, std::move(disk)));
  }
}

std::optional<uint32_t> SimHosts::newest_leader() const {
  std::optional<uint32_t> newest;
  for (uint32_t position = 0; position < size(); ++position) {
    const SimHost& host = hosts_[position];
    if (host.status != ServerStatus::up || !host.facts.leads) continue;
    if (newest && host.facts.leads < hosts_[*newest].facts.leads) continue;
    newest = position;
  }
  return newest;
}

uint32_t SimHosts::add(SimHost host) {
  PAXO_ASSERT(is_twin(host.id) || hosts_.empty() || !is_twin(hosts_.back().id));
  hosts_.push_back(std::move(host));
  return index_.add(hosts_.back().id);
}

uint32_t SimHosts::add_twin(ServerId server, Copied<Durable<Command>> empty_disk, EventQueue& queue) {
  const SimHost& original = hosts_[position_of(server)];
  const bool starts_empty = bool(empty_disk);
  SimHost twin = starts_empty ? SimHost(server, std::move(empty_disk)) : original;
  if (starts_empty) twin.starts = twin.forgotten_starts = original.starts;
  twin.id = twin_address(server);
  twin.futures.clear();  // Clients wait only for the instance to which they sent their requests.
  twin.state_lost = false;
  if (!twin.server) return add(std::move(twin));

  if (twin.status == ServerStatus::paused) twin.tick_base_us = queue.now_us();
  twin.status = ServerStatus::up;
  twin.timer_due_us = -1;
  const uint32_t position = add(std::move(twin));
  resume_writes(position, queue);
  return position;
}

void SimHosts::start(uint32_t position, Start start, bool is_first, const Protocol<Command>& protocol,
                     const WorldConfig& config, TimeUs now_us, Rng& rng) {
  SimHost& host = hosts_[position];
  PAXO_ASSERT(!host.server);
  const ProtocolInfo& info = protocol.info();
  start.id = identity_of(host.id);
  start.members = first_members(config, info.traits.reconfigures);
  if (info.traits.draws_timeouts) start.seed = rng.next();
  start.synchronous = config.disk.max_us == 0;
  start.forgotten_starts = host.forgotten_starts;
  start.options = options_for_host(host, position_of(start.id), config, info);
  const Signer key = KeyAuthority::key_of(start.id);
  start.signer = &key;
  auto started = protocol.start(start, host.disk.content());
  PAXO_ASSERT(started.has_value());
  ++host.starts;
  host.server = std::move(*started);
  host.facts = host.server->facts();
  host.status = ServerStatus::up;
  host.state_lost = false;
  host.scheduled_write = 0;
  host.tick_base_us = first_tick_base_us(start.id, is_first, config, info, now_us, rng);
  host.timer_due_us = -1;
}

void SimHosts::crash(uint32_t position, const DiskConfig& disks, Rng& rng) {
  SimHost& host = hosts_[position];
  if (host.server && disks.max_us == 0) host.disk.replace_content(host.server->durable().copy());
  host.disk.crash(disks.torn ? &rng : nullptr, disks.values_first);
  host.server.reset();
  host.status = ServerStatus::down;
}

void SimHosts::wipe(uint32_t position, Copied<Durable<Command>> empty_disk) {
  SimHost& host = hosts_[position];
  PAXO_ASSERT(host.status == ServerStatus::down);
  host.disk.replace(std::move(empty_disk));
  host.forgotten_starts = host.starts;
  host.state_lost = true;
  clear_state_machine(host);
}

void SimHosts::forget_volatile_state(uint32_t position) {
  SimHost& host = hosts_[position];
  PAXO_ASSERT(host.status == ServerStatus::down);
  host.disk.content().forget();
  clear_state_machine(host);
}

void SimHosts::pause(uint32_t position, TimeUs now_us) {
  PAXO_ASSERT(hosts_[position].status == ServerStatus::up);
  account_ticks(position, now_us);
  hosts_[position].status = ServerStatus::paused;
}

void SimHosts::resume(uint32_t position, bool catches_up, EventQueue& queue) {
  constexpr uint32_t kMaxMissedTicks = 100'000;  // This is longer than any timer.
  SimHost& host = hosts_[position];
  PAXO_ASSERT(host.status == ServerStatus::paused);
  host.status = ServerStatus::up;
  const uint32_t missed = catches_up ? pending_ticks(host, queue.now_us(), kMaxMissedTicks) : 0;
  if (missed != 0) give_missed_ticks(*host.server, missed);
  host.tick_base_us = queue.now_us();
  host.timer_due_us = -1;
  resume_writes(position, queue);
}

void SimHosts::trace_lines(LineRecorder* recorder) {
  for (SimHost& host : hosts_)
    if (host.server) host.server->trace_lines(LineTracer(recorder, host.id));
}

void SimHosts::account_ticks(uint32_t position, TimeUs now_us) {
  SimHost& host = hosts_[position];
  if (!host.server) return;
  const uint32_t ticks = pending_ticks(host, now_us, host.facts.timer_ticks - 1);
  if (ticks == 0) return;
  host.server->tick(ticks);
  host.facts.timer_ticks -= ticks;
  host.tick_base_us += duration_of_ticks(host, ticks);
}

void SimHosts::schedule_timer(uint32_t position, EventQueue& queue) {
  SimHost& host = hosts_[position];
  const TimeUs due_us = host.tick_base_us + duration_of_ticks(host, host.facts.timer_ticks);
  if (due_us == host.timer_due_us) return;
  host.timer_due_us = due_us;
  queue.schedule(std::max(due_us, queue.now_us()), ScheduledEvent::Kind::timer, position,
                 ++host.timer_generation);
}

void SimHosts::expire_timer(uint32_t position, TimeUs now_us) {
  SimHost& host = hosts_[position];
  host.server->tick(host.facts.timer_ticks);
  host.tick_base_us = now_us;
  host.timer_due_us = -1;
}

void SimHosts::fire_timer(uint32_t position, const std::string& name, TimeUs now_us) {
  account_ticks(position, now_us);
  hosts_[position].server->fire(name);
  hosts_[position].timer_due_us = -1;
}

void SimHosts::set_clock_rate(uint32_t position, int32_t rate_ppm, EventQueue& queue) {
  account_ticks(position, queue.now_us());
  SimHost& host = hosts_[position];
  host.rate_ppm = rate_ppm;
  host.timer_due_us = -1;
  if (host.status == ServerStatus::up) schedule_timer(position, queue);
}

LatencyConfig SimHosts::disk_latency(const SimHost& host, const WorldConfig& config) {
  if (const TimeUs slow_us = host.disk.slow_us(); slow_us != 0) return {slow_us, slow_us};
  const LatencyConfig usual{config.disk.min_us, config.disk.max_us};
  if (config.server_settings.empty() || usual.max_us == 0) return usual;
  return settings_of(config, identity_of(host.id)).disk_latency.value_or(usual);
}

void SimHosts::write_asynchronously(uint32_t position, uint64_t newest, const WorldConfig& config,
                                    EventQueue& queue, Rng& rng) {
  SimHost& host = hosts_[position];
  if (config.disk.values_first && !host.disk.owes())
    host.disk.content().learn_decided(host.server->durable());
  if (newest == host.scheduled_write) return;
  const LatencyConfig latency = disk_latency(host, config);
  const TimeUs earliest_us = queue.now_us() + rng.between(latency.min_us, latency.max_us);
  const TimeUs due_us = host.disk.write(newest, earliest_us, host.server->durable().copy(), queue.event());
  queue.schedule(due_us, ScheduledEvent::Kind::disk, position, newest);
}

void SimHosts::resume_writes(uint32_t position, EventQueue& queue) {
  SimDisk& disk = hosts_[position].disk;
  disk.delay_until(queue.now_us());
  for (const SimDisk::Write& write : disk.queue())
    queue.schedule(write.due_us, ScheduledEvent::Kind::disk, position, write.number);
}

void SimHosts::complete_write(uint32_t position, const DiskConfig& disks) {
  SimHost& host = hosts_[position];
  host.server->completed(host.disk.complete(disks.values_first));
}

void SimHosts::set_disk_state(uint32_t position, DiskState state, EventQueue& queue) {
  SimDisk& disk = hosts_[position].disk;
  disk.set_state(state);
  if (state == DiskState::ok) disk.speed_up(queue.now_us());
  resume_writes(position, queue);
}

bool SimHosts::can_defer_writes() const {
  return std::all_of(hosts_.begin(), hosts_.end(),
                     [](const SimHost& host) { return !host.server || host.server->copy()->defer_writes(); });
}

void SimHosts::defer_writes() {
  for (SimHost& host : hosts_) {
    if (!host.server) continue;
    host.disk.replace_content(host.server->durable().copy());
    host.server->defer_writes();
  }
}

void SimHosts::postpone(TimeUs duration_us, EventQueue& queue) {
  for (uint32_t position = 0; position < size(); ++position) {
    SimHost& host = hosts_[position];
    host.tick_base_us += duration_us;
    if (host.timer_due_us >= 0) host.timer_due_us += duration_us;
    resume_writes(position, queue);
  }
}

}  // namespace paxoscope
