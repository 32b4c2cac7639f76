// World: the clock's work — deliveries, timers, clients, disks, and what follows each of them.
#include "world/world.h"

#include "base/hash_members.h"
#include "kinds/kinds.h"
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
      network_(protocol, config),
      hosts_(protocol, config) {
  match_disks(config_);
  if (!traits().keeps_disks) config_.disk = {};
  const size_t members = config_.members.empty() ? config_.servers.size() : config_.members.size();
  PAXO_ASSERT(config_.read_quorum <= members && config_.write_quorum <= members);
  const Roles& roles = config_.roles;  // A proposer learns the outcome of its own ballots, so no learner is needed.
  PAXO_ASSERT((Roles{roles.proposers, roles.acceptors, roles.learners | roles.proposers}.fit(set_of(config_.servers))));
  if (traits().signs_messages) signing_clients_ = std::make_unique<SigningClients>();
  for (uint32_t i = 0; i < hosts_.size(); ++i) boot(i, true);
  // A server that starts down crashes before it has sent anything.
  for (const InitialLog& log : config_.initial_logs)
    if (log.is_down && host(log.server) != nullptr) crash(hosts_.position_of(log.server), false, nullptr);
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
  return signing_clients_ ? signing_clients_->messages_of(event()) : std::span<const SignedMessage>();
}

const World::AcceptedResult* World::accepted_result() const {
  return signing_clients_ ? signing_clients_->result_of(event()) : nullptr;
}

FaultBounds World::fault_bounds() const {
  const ServerSet members = first_members(config_, traits().reconfigures);
  const ByzantineSupport* support = protocol_->byzantine();
  return support != nullptr ? support->bounds(members, config_.byzantine) : FaultBounds{0, count_of(members) / 2 + 1, 1};
}

std::vector<const World::Flight*> World::flights() const { return network_.flights(); }
LatencyConfig World::disk_latency(const Host& host) const { return SimHosts::disk_latency(host, config_); }

void World::boot(uint32_t position, bool first) {
  Start start;
  start.explain = explain_;
  start.lines = LineTracer(line_recorder_, hosts_[position].id);
  start.switches = switches_;
  hosts_.start(position, start, first, *protocol_, config_, now_us(), rng_);
}

void World::trace_lines(LineRecorder* recorder) {
  line_recorder_ = recorder;
  hosts_.trace_lines(recorder);
  if (signing_clients_) signing_clients_->trace_lines(recorder);
}

inline bool World::stale(const ScheduledEvent& event) const {
  switch (event.kind) {
    case ScheduledEvent::Kind::delivery: return network_.is_stale(event);
    case ScheduledEvent::Kind::timer: return hosts_.is_timer_stale(event);
    case ScheduledEvent::Kind::client: return clients_.is_stale(event);
    case ScheduledEvent::Kind::disk: return hosts_.is_write_stale(event);
  }
  return true;
}

void World::drop_stale() {
  for (; !queue_.empty(); queue_.discard_next()) {
    const ScheduledEvent& next = queue_.next();
    if (stale(next)) continue;
    if (next.kind != ScheduledEvent::Kind::delivery) return;
    const Host* receiver = host(network_.flight(next.position).info.to);
    if (receiver == nullptr || receiver->status != ServerStatus::paused) return;
    // A paused server's messages wait until it goes on; that is no event.
    network_.park(next.position, next.time_us);
  }
}

TimeUs World::next_event_us() {
  drop_stale();
  return queue_.empty() ? -1 : queue_.next().time_us;
}

bool World::step(Recorder* recorder) {
  drop_stale();
  if (queue_.empty()) return false;
  const ScheduledEvent event = queue_.begin_next();
  switch (event.kind) {
    case ScheduledEvent::Kind::delivery: deliver(event.position, recorder); break;
    case ScheduledEvent::Kind::timer: fire_timer(event.position, recorder); break;
    case ScheduledEvent::Kind::client: client_acts(event.position, recorder); break;
    case ScheduledEvent::Kind::disk: disk_done(event.position, recorder); break;
  }
  return true;
}

void World::deliver(Slot slot, Recorder* recorder) {
  const FlightInfo& info = network_.flight(slot).info;
  begin(EventKind::delivery, info.to, recorder, [&](EventInfo& event) {
    event.message_id = info.id;
    event.cause_event = info.sent_event;
  });
  arrive(slot, recorder);
}

void World::arrive(Slot slot, Recorder* recorder) {
  const FlightInfo info = network_.flight(slot).info;
  const bool to_client = is_client(info.to);
  const uint32_t position = to_client ? client_number(info.to) - 1 : hosts_.position_of(info.to);
  if (to_client ? clients_[position].gone : hosts_[position].status != ServerStatus::up) return remove_flight(slot, false, recorder);
  const Envelope message = network_.take(slot);
  if (recorder != nullptr) recorder->delivered(info);
  if (marked_ != 0 && !is_correct(info.from)) traitors_->note_end(info.id, TrayState::delivered);
  if (to_client) return signing_clients_->deliver(*this, position, message, recorder);
  if (counts_ticks()) hosts_.account_ticks(position, now_us());
  hosts_[position].server->deliver(message);
  pump(position, recorder);
}

void World::fire_timer(uint32_t position, Recorder* recorder) {
  Host& host = hosts_[position];
  begin(EventKind::timer, host.id, recorder, [&](EventInfo& event) { event.timer = host.server->aims().timer; });
  hosts_.expire_timer(position, now_us());
  pump(position, recorder);
}

void World::disk_done(uint32_t position, Recorder* recorder) {
  const Host& host = hosts_[position];
  begin(EventKind::disk, host.id, recorder, [&](EventInfo& event) {
    event.cause_event = host.disk.next()->event;
    event.lied = host.disk.state() == DiskState::lies;
  });
  hosts_.complete_write(position, config_.disk);
  pump(position, recorder);
}

void World::pump(uint32_t position, Recorder* recorder) {
  Host& host = hosts_[position];
  if (!host.server) return;
  const bool moved = hosts_.take_output(position, *protocol_, output_);
  if (recorder != nullptr && !output_.notes.empty()) recorder->noted(output_.notes);
  for (const ChosenTimestamp& chosen : output_.timestamps) share_timestamp(chosen);
  if (marked_ != 0 || signing_clients_) {
    for (const Envelope& message : output_.messages) route(host.id, message, recorder);
  } else {
    for (Envelope& message : output_.messages)
      if (network_.has_endpoint(message.to))
        network_.send(network_.new_flight(message.from, message.to, queue_), std::move(message), false, queue_, rng_, recorder);
  }
  hosts_.start_writes(position, output_.write, config_, queue_, rng_);
  hosts_.update_timer(position, moved && !traits().timers_restart, queue_);  // timers that have just started count from here
  if (explain_) lives_.observe(*this, host.id, output_);
  if (requests_.has_work(host, output_) && requests_.process(host, output_, request_context())) pump(position, recorder);
}

void World::route(ServerId from, const Envelope& message, Recorder* recorder) {
  if (signing_clients_) signing_clients_->note_message(event(), {from, message});
  const auto send_to = [&](ServerId to) {
    if (!has_participant(to)) return;
    if (is_correct(from))
      send(network_.new_flight(from, to, queue_), Envelope(message), recorder);
    else
      TraitorControl(*this, recorder).intercept(from, to, message);
  };
  // Twins do not know of each other, so what a server sends to itself stays with that instance.
  if (message.to == identity_of(from)) return send_to(from);
  send_to(message.to);
  if (!is_correct(message.to)) send_to(twin_address(message.to));
}

void World::send(const FlightInfo& info, Envelope&& message, Recorder* recorder, bool was_held) {
  const bool lost = !network_.send(info, std::move(message), was_held, queue_, rng_, recorder);
  if (lost && !is_correct(info.from)) traitors_->note_end(info.id, TrayState::lost);
}

void World::report_loss(const FlightInfo& info, bool by_person, Recorder* recorder) {
  if (recorder != nullptr) recorder->lost(info, by_person);
  if (!is_correct(info.from)) traitors_->note_end(info.id, TrayState::lost);
}

void World::remove_flight(Slot slot, bool by_person, Recorder* recorder) {
  report_loss(network_.flight(slot).info, by_person, recorder);
  network_.take(slot);
}

uint64_t World::state_hash() const {
  Hasher hasher;
  // The queue holds only what the hosts, the network and the clients have scheduled.
  PAXO_HASH_MEMBERS(hasher, add(rng_, marked_, network_, hosts_, clients_, traitors_, signing_clients_),
                    skip(protocol_, kind_, config_, switches_, explain_, line_recorder_, touched_, queue_, requests_, output_, lives_));
  for (const Host& host : hosts()) requests_.add_to(host.id, hasher);
  hasher.add(now_us(), event());
  // Actions can change these settings. One that the protocol ignores is no state.
  const SupportedOptions& supports = protocol_->info().supports;
  hasher.add(config_.disk.max_us);
  if (supports.resubmit) hasher.add(config_.resubmit);
  if (supports.priorities) hasher.add(config_.priorities);
  return hasher.value();
}

uint64_t World::server_situation(size_t position) const {
  Hasher hasher = Hasher::timeless();
  hasher.add(hosts()[position]);
  requests_.add_to(hosts()[position].id, hasher);
  if (const ServerId id = hosts()[position].id; !is_correct(id)) traitors_->add_situation_to(id, hasher);
  return hasher.value();
}

uint64_t World::client_situation(size_t position) const {
  Hasher hasher = Hasher::timeless();
  hasher.add(clients()[position]);
  if (signing_clients_) signing_clients_->machine(position).add_to(hasher);
  return hasher.value();
}

}  // namespace paxoscope
