// Whole servers on a simulated network, clock and disk. Each runs the host, store, peer links, codec and file
// formats of `paxoscope serve`. The same options and the same calls give the same run, on any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/common/host_paths.h"
#include "node/node.h"
#include "node_simulation/machine/application.h"
#include "node_simulation/machine/bandwidth.h"
#include "node_simulation/machine/fault.h"
#include "node_simulation/machine/launch.h"

namespace paxoscope::traces {
struct ClientRequest;
struct ClientResponse;
}  // namespace paxoscope::traces

namespace paxoscope::native {
struct StoreState;
}

namespace paxoscope::native::sim {

/// Names a client's connection. Never 0.
using ConnectionId = uint64_t;

/// What a client connects to.
enum class FrontEnd : uint8_t {
  redis,
  library,  ///< See library_port.h.
};

struct ClusterOptions {
  const Protocol<Payload>* protocol = nullptr;  ///< One of server_protocols().
  uint64_t seed = 0;
  /// Servers may use lease reads, so clock rates stay within the bound that leases assume.
  bool leases = false;
  bool trace = false;  ///< Record trace() and log(). That does not change the run.
  Bandwidth bandwidth = {};
  Application* application = nullptr;  ///< Optional. It must outlive the cluster.
};

/// Why a server process ended.
enum class Exit : uint8_t {
  crashed,      ///< A fault or crash() ended it.
  stopped,      ///< It shut down after a fault or stop() had asked it to.
  disk_fault,   ///< It stopped, or could not start, because of an injected disk fault.
  removed,      ///< It learned that it is no longer a member.
  join_failed,  ///< Its request to join was refused or got no answer. The cluster may still have added it.
  restore_refused,  ///< The cluster did not accept --restore.
  failed,           ///< It stopped or could not start for any other reason, which is a bug.
};

/// Something that the driver of the cluster should know.
struct Notice {
  enum class Kind : uint8_t {
    received,   ///< `text` arrived on `connection`.
    closed,     ///< `connection` was refused, reset or closed by the server.
    started,    ///< The server on `machine` accepts clients.
    restored,   ///< The server on `machine` has finished --restore.
    exited,     ///< The server on `machine` ended; `exit` and `text` say why.
    assertion,  ///< The assertion in `text` failed. The run is over: only trace(), log() and hash() work.
    storm,      ///< The traffic between the servers keeps growing without requests. The run is over.
    interrupt,  ///< The application on `machine` has asked for it.
  };

  Kind kind = Kind::received;
  MachineId machine = 0;
  ConnectionId connection = 0;
  Exit exit = Exit::crashed;
  std::string text = {};
  ServerId server = 0;  ///< For `exited`: the ID in its data directory, if it has one and had started.
};

/// How often a fault took effect or a rare path was taken.
struct Counter {
  std::string name;
  uint64_t count = 0;
};

/// Returns whether the file is a whole snapshot, which --restore would accept.
bool is_complete(const Backup& backup);

/// A step of an application, for the trace.
struct ServerStep {
  ServerId server = 0;
  std::string title = {};
  bool is_evidence = false;                                      ///< It is part of the story of a failure.
  std::vector<std::pair<std::string, std::string>> fields = {};  ///< As in traces::StateReport.
};

class Cluster {
 public:
  explicit Cluster(const ClusterOptions& options);
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  ~Cluster();

  // Time. Servers run only inside run_until().

  [[nodiscard]] TimeUs now() const;
  /// Runs until there is a notice and returns it, or returns nothing once now() has reached `time`.
  std::optional<Notice> run_until(TimeUs time);

  // Machines and processes.

  /// Adds a machine with an empty disk and a new address.
  MachineId add_machine();
  [[nodiscard]] size_t machines() const;
  [[nodiscard]] ServerAddress address(MachineId machine) const;
  /// Starts a new cluster with IDs from 1, and returns the first server's machine. The first `restorers`
  /// servers are given `restore`. The first servers run on the wiped machines in `reuse`, and the others on
  /// new machines.
  MachineId found(const std::vector<ServerSettings>& servers, const Backup& restore = {},
                  const std::vector<MachineId>& reuse = {}, size_t restorers = 1);
  /// Stops a founder of the first cluster, and restarts the others with --found-without. Call it right after
  /// found().
  void leave_out(MachineId absent);
  /// Starts a server, unless one is running on the machine. A server that a fault ends is restarted with the
  /// same launch; after the other kinds of Exit, and after stop() or crash(), it stays down.
  void start(MachineId machine, Launch launch);
  /// Returns what start() was last given, with the settings that faults have changed since.
  [[nodiscard]] const Launch& launch(MachineId machine) const;
  /// Sends SIGTERM.
  void stop(MachineId machine);
  /// Cuts the power at once. The notice follows.
  void crash(MachineId machine);
  /// Erases the disk of a machine whose server has ended.
  void wipe(MachineId machine);
  /// Cuts the power, and makes the machine's later servers start in its other data directory, which is empty
  /// at first. The next call switches back.
  void switch_directory(MachineId machine);
  /// Replaces the machine's other data directory with a copy of the current one.
  void copy_directory(MachineId machine);
  /// Copies the file at a path that SNAPSHOT returned. Returns null if it is gone.
  [[nodiscard]] Backup back_up(MachineId machine, std::string_view path) const;
  /// Returns whether the file at such a path would survive a power loss.
  [[nodiscard]] bool is_durable(MachineId machine, std::string_view path) const;
  [[nodiscard]] size_t count_snapshots(MachineId machine) const;

  // Clients. Partitions do not affect them. A power loss closes their connections after a delay.

  /// Opens a connection, which may be written to at once.
  ConnectionId connect(MachineId machine, FrontEnd front_end = FrontEnd::redis);
  void send(ConnectionId connection, std::string_view bytes);
  /// Resets the connection. Bytes that were sent may still be executed, and no further notice names it.
  void disconnect(ConnectionId connection);

  // Faults.

  void schedule(const Fault& fault);
  /// Cuts the connections that `from` opens to `to`, until heal().
  void cut(MachineId from, MachineId to);
  /// Limits the rare latency spikes that even a healed network has.
  void limit_latency_spikes(TimeUs limit);
  /// Ends every fault, forgets those that are still to come, and restarts the servers that faults ended.
  void heal();

  // Inspection, which does not change the run.

  /// Returns whether a server still uses a connection that a fault has silenced. heal() does not end those.
  [[nodiscard]] bool has_silent_connection() const;
  /// Returns nothing unless the machine's server has started and not ended. It may be paused.
  [[nodiscard]] std::optional<NodeStatus> status(MachineId machine) const;
  /// Returns the server's copy of the store; null if status() returns nothing or the protocol has no log.
  [[nodiscard]] const StoreState* store(MachineId machine) const;
  /// Returns whether the server is running, and has stored its ID and what it knows of its peers' addresses.
  [[nodiscard]] bool is_metadata_durable(MachineId machine) const;
  /// Returns the servers that are to be members, according to the log that the machine's server has applied.
  /// Requires that status() returns a value.
  [[nodiscard]] ServerSet wanted(MachineId machine) const;
  /// Returns the rare paths that the machine's servers have taken.
  [[nodiscard]] PathCounters paths(MachineId machine) const;
  /// Covers the time and content of everything that was sent or written so far.
  [[nodiscard]] uint64_t hash() const;
  /// Returns the same names in the same order for every run: faults, triggers, then paths of the servers.
  [[nodiscard]] std::vector<Counter> counters() const;

  // Recording, if ClusterOptions::trace is set.

  /// Adds a client's operation to the trace, at the server on `machine`. `operation` is any unique number.
  void trace_request(MachineId machine, uint64_t operation, const traces::ClientRequest& request);
  void trace_response(MachineId machine, uint64_t operation, const traces::ClientResponse& response);
  void trace_step(const ServerStep& step);
  /// Returns the run in the trace format, which the lab opens. It shows the cluster that was founded last.
  /// `more` holds further JSON members of the header, each after a comma.
  [[nodiscard]] std::string trace(std::string_view more = {}) const;
  /// Returns the faults and the servers' log messages, one per line, each with its time.
  [[nodiscard]] std::string log() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace paxoscope::native::sim
