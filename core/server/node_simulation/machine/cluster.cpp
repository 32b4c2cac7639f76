#include "node_simulation/machine/cluster.h"

#include <deque>
#include <map>
#include <utility>

#include "base/text.h"
#include "fuzzing/assertion_trap.h"
#include "node_simulation/machine/backup_file.h"
#include "node_simulation/machine/fault_injector.h"
#include "trace/events.h"

namespace paxoscope::native::sim {

/// It also handles the clients' ends of their connections.
class Cluster::State final : public SocketHandler {
 public:
  explicit State(const ClusterOptions& options)
      : simulation(options.seed),
        network(simulation, options.bandwidth.link),
        recorder(options.trace
                     ? std::make_unique<TraceRecorder>(simulation, *options.protocol, options.application)
                     : nullptr),
        surroundings{simulation,
                     network,
                     *options.protocol,
                     recorder.get(),
                     [this](Notice notice) { notices.push_back(std::move(notice)); },
                     [this](MachineId source, Trigger trigger) { faults.on_trigger(source, trigger); },
                     options.bandwidth.disk,
                     options.application},
        faults(surroundings, machines, options),
        crashes(simulation.stream("crashes")) {}

  Simulation simulation;
  Network network;
  std::unique_ptr<TraceRecorder> recorder;
  Surroundings surroundings;
  std::deque<Notice> notices;
  std::deque<Machine> machines;
  FaultInjector faults;
  Rng crashes;
  std::map<ConnectionId, MachineId> connections;
  bool broken = false;  ///< An assertion has failed.

 private:
  void on_received(SocketId socket, std::string_view bytes) override {
    notices.push_back({Notice::Kind::received, connections[socket], socket, {}, std::string(bytes)});
  }
  void on_closed(SocketId socket) override {
    notices.push_back({Notice::Kind::closed, connections.extract(socket).mapped(), socket});
  }
};

bool is_complete(const Backup& backup) {
  return open_backup(backup).has_value();
}

Cluster::Cluster(const ClusterOptions& options) : state_(std::make_unique<State>(options)) {}
Cluster::~Cluster() = default;

TimeUs Cluster::now() const {
  return state_->simulation.now();
}

std::optional<Notice> Cluster::run_until(TimeUs time) {
  State& state = *state_;
  if (state.broken) return std::nullopt;
  const auto assertion = trap_assertion([&state, time] {
    while (state.notices.empty() && state.simulation.step(time))
      if (state.simulation.traffic().keeps_growing()) state.notices.push_back({Notice::Kind::storm});
  });
  state.broken = assertion.has_value();
  if (assertion) return Notice{.kind = Notice::Kind::assertion, .text = *assertion};
  if (state.notices.empty()) return std::nullopt;
  Notice notice = std::move(state.notices.front());
  state.notices.pop_front();
  return notice;
}

// --- Machines and processes

MachineId Cluster::add_machine() {
  return state_->machines.emplace_back(state_->surroundings, static_cast<MachineId>(machines())).id();
}

size_t Cluster::machines() const {
  return state_->machines.size();
}

ServerAddress Cluster::address(MachineId machine) const {
  return state_->machines[machine].address();
}

MachineId Cluster::found(const std::vector<ServerSettings>& servers, const Backup& restore,
                         const std::vector<MachineId>& reuse, size_t restorers) {
  PAXO_ASSERT(!servers.empty());
  if (state_->recorder) state_->recorder->begin_cluster();
  std::vector<MachineId> chosen;
  std::vector<ServerAddress> peers;
  for (size_t i = 0; i < servers.size(); ++i) {
    chosen.push_back(i < reuse.size() ? reuse[i] : add_machine());
    if (i < reuse.size()) wipe(reuse[i]);
    peers.push_back(address(chosen[i]));
    peers.back().id = static_cast<ServerId>(i + 1);
  }
  for (size_t i = 0; i < servers.size(); ++i)
    start(chosen[i], {.settings = servers[i],
                      .id = peers[i].id,
                      .peers = peers,
                      .restore = i < restorers ? restore : nullptr});
  return chosen.front();
}

void Cluster::leave_out(MachineId absent) {
  for (MachineId machine = 0; machine < machines(); ++machine) {
    Launch flagged = launch(machine);
    flagged.found_without = {launch(absent).id};
    crash(machine);
    if (machine != absent) start(machine, flagged);
  }
}

void Cluster::start(MachineId machine, Launch launch) {
  state_->machines[machine].start(std::move(launch));
}

const Launch& Cluster::launch(MachineId machine) const {
  return state_->machines[machine].launch();
}

void Cluster::stop(MachineId machine) {
  state_->machines[machine].disable();
  state_->machines[machine].terminate(0);
}

void Cluster::crash(MachineId machine) {
  constexpr TimeUs kRebootUs = 100 * kMillisecondUs;
  state_->machines[machine].disable();
  state_->machines[machine].lose_power(kRebootUs, state_->crashes);
}

void Cluster::wipe(MachineId machine) {
  state_->machines[machine].wipe();
}

void Cluster::switch_directory(MachineId machine) {
  crash(machine);
  state_->machines[machine].switch_directory();
}

void Cluster::copy_directory(MachineId machine) {
  state_->machines[machine].disk().copy_directory();
}

Backup Cluster::back_up(MachineId machine, std::string_view path) const {
  auto bytes = state_->machines[machine].disk().peek(std::string(path.substr(path.rfind('/') + 1)));
  return bytes ? std::make_shared<const std::string>(std::move(*bytes)) : nullptr;
}

bool Cluster::is_durable(MachineId machine, std::string_view path) const {
  return state_->machines[machine].disk().is_durable(std::string(path.substr(path.rfind('/') + 1)));
}

size_t Cluster::count_snapshots(MachineId machine) const {
  return state_->machines[machine].disk().count_files(".state");
}

// --- Clients

ConnectionId Cluster::connect(MachineId machine, FrontEnd front_end) {
  const Machine& target = state_->machines[machine];
  const uint16_t port = front_end == FrontEnd::redis ? target.client_port() : target.library_port();
  const SocketId socket = state_->network.dial(Network::kClients, port, *state_);
  state_->connections.emplace(socket, machine);
  return socket;
}

void Cluster::send(ConnectionId connection, std::string_view bytes) {
  state_->simulation.traffic().record_request(now());
  state_->network.write(static_cast<SocketId>(connection), std::string(bytes));
}

void Cluster::disconnect(ConnectionId connection) {
  state_->network.close(static_cast<SocketId>(connection));
  state_->connections.erase(connection);
  std::erase_if(state_->notices,
                [connection](const Notice& notice) { return notice.connection == connection; });
}

// --- Faults

void Cluster::schedule(const Fault& fault) {
  state_->faults.schedule(fault);
}

void Cluster::cut(MachineId from, MachineId to) {
  state_->faults.cut_until_healed(from, to);
}

void Cluster::limit_latency_spikes(TimeUs limit) {
  state_->network.limit_latency_spikes(limit);
}

void Cluster::heal() {
  if (state_->recorder) state_->recorder->add_action("All faults end");
  state_->faults.heal();
}

// --- Inspection

std::optional<NodeStatus> Cluster::status(MachineId machine) const {
  const Host* host = state_->machines[machine].host();
  if (host == nullptr || !host->running() || state_->broken) return std::nullopt;
  return host->status();
}

const StoreState* Cluster::store(MachineId machine) const {
  const Host* host = state_->machines[machine].host();
  if (host == nullptr || !host->running() || !host->protocol().info().traits.has_log) return nullptr;
  return &state_->machines[machine].process()->store();
}

bool Cluster::has_silent_connection() const {
  return state_->network.has_silent_connection();
}

bool Cluster::is_metadata_durable(MachineId machine) const {
  return status(machine) && state_->machines[machine].host()->is_metadata_durable();
}

ServerSet Cluster::wanted(MachineId machine) const {
  return state_->machines[machine].host()->identity().wanted;
}

PathCounters Cluster::paths(MachineId machine) const {
  return state_->machines[machine].paths();
}

uint64_t Cluster::hash() const {
  return state_->simulation.hash();
}

std::vector<Counter> Cluster::counters() const {
  std::vector<Counter> counters;
  for (size_t i = 0; i < kFaultKinds; ++i) {
    const auto kind = static_cast<FaultKind>(i);
    counters.push_back({concat("fault: ", name_of(kind)), state_->faults.count_of(kind)});
  }
  for (size_t i = 0; i < kTriggers; ++i) {
    const auto trigger = static_cast<Trigger>(i);
    counters.push_back({concat("trigger: ", name_of(trigger)), state_->faults.count_of(trigger)});
  }
  for (size_t i = 0; i < kEffectNames.size(); ++i)
    counters.push_back(
        {std::string(kEffectNames[i]), state_->simulation.count_of(static_cast<FaultEffect>(i))});
  PathCounters paths;
  for (const Machine& machine : state_->machines) paths += machine.paths();
  for (size_t i = 0; i < kHostPathCount; ++i) {
    const auto path = static_cast<HostPath>(i);
    counters.push_back({concat("host: ", info_of(path).id), paths[path]});
  }
  return counters;
}

// --- Recording

void Cluster::trace_request(MachineId machine, uint64_t operation, const traces::ClientRequest& request) {
  if (!state_->recorder) return;
  state_->machines[machine].trace(traces::ask_event(concat(operation), request, state_->recorder->texts()));
}

void Cluster::trace_response(MachineId machine, uint64_t operation, const traces::ClientResponse& response) {
  if (!state_->recorder) return;
  state_->machines[machine].trace(
      traces::answer_event(concat(operation), response, state_->recorder->texts()));
}

void Cluster::trace_step(const ServerStep& step) {
  if (state_->recorder) state_->recorder->add_step(step);
}

std::string Cluster::trace(std::string_view more) const {
  return state_->recorder ? state_->recorder->trace(more) : std::string();
}

std::string Cluster::log() const {
  return state_->recorder ? state_->recorder->log() : std::string();
}

}  // namespace paxoscope::native::sim
