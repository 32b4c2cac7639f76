// One run of `paxoscope serve` on a simulated machine, from its start to its exit.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "node/host/host.h"
#include "node/store/register_requests.h"
#include "node/store/store_service.h"
#include "node_simulation/machine/client_port.h"
#include "node_simulation/machine/cluster.h"
#include "node_simulation/machine/join_call.h"
#include "node_simulation/machine/library_port.h"
#include "node_simulation/machine/peer_port.h"
#include "node_simulation/machine/simulated_storage.h"

namespace paxoscope::native::sim {

/// What a process gets from its machine.
struct ProcessSetup {
  Simulation& simulation;
  Network& network;
  Disk& disk;
  const MachineClock& clock;
  const Protocol<Payload>& protocol;
  MachineId machine;
  uint64_t number;  ///< Counts the machine's processes.

  Launch launch = {};
  Application* application = nullptr;
  ServerAddress at = {};  ///< --at, unless its port is 0.
  uint16_t client_port = 0;
  uint16_t library_port = 0;
  uint64_t log_file_bytes = 0;

  std::function<TimeUs(size_t bytes)> draw_disk_latency = {};
  std::function<void(Trigger)> trigger = {};
  /// Reports Notice::Kind::started, Notice::Kind::restored and Notice::Kind::interrupt.
  std::function<void(Notice::Kind)> report = {};
  /// Reports that the process is exiting. The callback destroys it.
  std::function<void(Exit, const std::string& reason)> on_exit = {};
  // These two are empty unless the run is recorded.
  std::function<void(const std::string&)> log = {};
  std::function<std::unique_ptr<HostObserver>(const Host&)> observe = {};
};

class ServerProcess final : private HostRuntime {
 public:
  /// Schedules the start.
  explicit ServerProcess(ProcessSetup setup);
  ~ServerProcess() override;

  /// Sends SIGTERM.
  void terminate();
  /// Sends SIGSTOP or SIGCONT.
  void set_paused(bool paused);
  /// Sends SIGKILL. The process may only be destroyed afterwards.
  void kill(Rng& random);

  /// Returns null until the server has started.
  [[nodiscard]] const Host* host() const { return host_.get(); }
  [[nodiscard]] const StoreState& store() const { return store_.values().state(); }
  /// Returns whether the data directory knows which server it belongs to.
  [[nodiscard]] bool has_written() const { return storage_.has_written(); }

 private:
  class Node;
  class Observer;

  int64_t now_us() override { return loop_.now_us(); }
  uint64_t random() override { return random_.next(); }
  void post(std::function<void()> job) override { loop_.post(std::move(job)); }
  void set_timer(int64_t delay_ms) override;
  void stopped() override;

  [[nodiscard]] NodeOptions node_options() const;
  HostLimits draw_host_limits();
  void load();
  void join();
  void serve();
  void restore();
  void expect_stop(const StorageError& error);
  void fail_to_start(const NodeFailure& failure);
  void exit(Exit kind, const std::string& reason, int64_t delay_ms = 0);

  ProcessSetup setup_;
  const Protocol<Payload>* protocol_ = &setup_.protocol;
  Rng random_;
  ProcessLoop loop_;
  ProcessContext context_;
  StoreService store_;
  std::unique_ptr<NodeCore::Machine> application_;  ///< Null unless the cluster runs one.
  SimulatedStorage storage_;
  PeerPort peers_;
  std::optional<Startup> startup_;
  std::optional<JoinCall> join_call_;
  std::unique_ptr<Node> node_;
  std::optional<RegisterRequests> register_requests_;
  std::optional<ClientPort> clients_;
  std::optional<LibraryPort> library_;
  std::unique_ptr<Observer> observer_;
  std::unique_ptr<Host> host_;

  uint64_t timers_ = 0;  ///< Counts the calls of set_timer(). Only the last one fires.
  bool terminating_ = false;
  bool led_when_terminated_ = false;
  std::optional<std::string> restore_refusal_;
};

}  // namespace paxoscope::native::sim
