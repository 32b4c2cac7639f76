// A simulated computer: a disk, a clock, addresses, and a service manager that restarts its server.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "node_simulation/machine/server_process.h"
#include "node_simulation/machine/trace_recorder.h"

namespace paxoscope::native::sim {

/// What the machines of a simulation share.
struct Surroundings {
  Simulation& simulation;
  Network& network;
  const Protocol<Payload>& protocol;
  TraceRecorder* recorder;  ///< Null unless the run is recorded.
  std::function<void(Notice)> notify;
  std::function<void(MachineId, Trigger)> trigger;
  uint64_t disk_bytes_per_second = 0;
  Application* application = nullptr;
};

class Machine {
 public:
  Machine(const Surroundings& surroundings, MachineId id);

  [[nodiscard]] MachineId id() const { return id_; }
  [[nodiscard]] ServerAddress address() const { return {0, "127.0.0.1", peer_port_}; }
  [[nodiscard]] uint16_t client_port() const { return client_port_; }
  [[nodiscard]] uint16_t library_port() const { return library_port_; }
  [[nodiscard]] const Launch& launch() const { return launch_; }
  /// Returns null unless there is a process.
  [[nodiscard]] const ServerProcess* process() const { return process_.get(); }
  /// Returns null unless the process has started its server.
  [[nodiscard]] const Host* host() const { return process_ ? process_->host() : nullptr; }
  /// Returns the rare paths that all its servers have taken.
  [[nodiscard]] PathCounters paths() const;
  Disk& disk() { return disk_; }
  [[nodiscard]] const Disk& disk() const { return disk_; }
  MachineClock& clock() { return clock_; }

  /// Starts a server, and restarts it whenever a fault has ended it.
  void start(Launch launch);
  /// Restarts no server any more.
  void disable() { enabled_ = false; }
  void wipe();
  /// Makes later servers start in the machine's other data directory. Requires a power loss since the last
  /// one.
  void switch_directory();

  // Each of these ends the server, if there is one. It is restarted `downtime` after its end.
  void terminate(TimeUs downtime);
  void kill(TimeUs downtime, Rng& random);
  void lose_power(TimeUs downtime, Rng& random);
  /// Cuts the current downtime short.
  void recover();

  // These two take effect at the next start.
  void set_settings(const ServerSettings& settings) { launch_.settings = settings; }
  void change_address();

  void set_paused(bool paused);
  /// Adds up to `latency` to each job of the disk.
  void set_extra_disk_latency(TimeUs latency) { extra_disk_latency_ = latency; }

  /// Adds an event of the machine's server to the trace. Requires a recorder.
  void trace(traces::TraceLine event) const;
  void log(std::string_view text) const;

 private:
  void start_process();
  TimeUs draw_disk_latency(size_t bytes);
  void on_exit(Exit exit, const std::string& reason);
  void remove_process(Exit exit, const std::string& reason);
  void restart_after(TimeUs downtime);

  const Surroundings& surroundings_;
  MachineId id_;
  Rng random_;
  Rng disk_random_;
  MachineClock clock_;
  Disk disk_;
  uint64_t log_file_bytes_;  ///< The check for a truncated WAL relies on it, so it never changes.
  TimeUs disk_latency_;
  TimeUs extra_disk_latency_ = 0;
  uint16_t peer_port_;
  uint16_t client_port_;
  uint16_t library_port_;
  bool moved_ = false;

  Launch launch_;
  bool enabled_ = false;
  bool has_identity_ = false;  ///< The data directory says which server it belongs to.
  bool other_has_identity_ = false;
  bool in_wrong_directory_ = false;  ///< Such a server is left out of the trace, which has one state per ID.
  bool paused_ = false;
  TimeUs downtime_after_exit_ = 0;
  uint64_t restarts_ = 0;  ///< Counts the scheduled restarts. Only the last one happens.
  uint64_t processes_ = 0;
  uint64_t traced_cluster_ = 0;
  ServerId traced_server_ = 0;  ///< The last server that started here.
  PathCounters earlier_paths_;
  std::unique_ptr<ServerProcess> process_;
};

}  // namespace paxoscope::native::sim
