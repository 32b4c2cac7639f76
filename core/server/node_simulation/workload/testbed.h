// Runs a simulated cluster together with the callbacks of its clients, and holds the run's first failure.
//
// The operator is sequential code that waits here. While it waits, the servers, the faults and the clients
// continue. Every wait ends at once after a failure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "node_simulation/machine/cluster.h"
#include "node_simulation/workload/client_connections.h"
#include "node_simulation/workload/failure.h"
#include "node_simulation/workload/milestones.h"

namespace paxoscope::native::sim::workload {

inline constexpr TimeUs kMillisecond = 1'000, kSecond = 1'000 * kMillisecond;

class Testbed {
 public:
  /// How long anything may take once the faults have stopped.
  static constexpr TimeUs kProgressLimit = 40 * kSecond;

  explicit Testbed(const ClusterOptions& options) : cluster(options), connections(cluster) {}

  [[nodiscard]] TimeUs now() const { return cluster.now(); }
  void after(TimeUs delay, std::function<void()> job);
  /// Heals the cluster at this time. Progress is required from then on.
  void stop_faults_at(TimeUs time);

  void sleep(TimeUs duration);
  /// Runs until `condition` holds, which is tested every few milliseconds. Returns false after `limit`.
  bool wait_for(const std::function<bool()>& condition, TimeUs limit);
  /// Calls `attempt` until it returns true. If that takes too long without faults, the run fails with a text
  /// that begins with `goal`, such as "the removal of server 2". Returns whether the run is still going.
  bool insist(const std::string& goal, const std::function<bool()>& attempt);
  /// Sends the commands on a new connection, and waits for the last one's reply. Returns the first error
  /// instead, or a broken reply after `limit`.
  ServerReply call(MachineId machine, const std::vector<CommandWords>& commands, TimeUs limit);

  void fail(Check check, std::string text, ServerId server = 0);
  void fail(Failure failure);
  [[nodiscard]] const std::optional<Failure>& failure() const { return failure_; }
  /// Returns the ID of the server that is running on the machine, or 0.
  [[nodiscard]] ServerId id_on(MachineId machine) const;

  Cluster cluster;
  ClientConnections connections;
  Milestones milestones;
  std::function<void(const Notice&)> on_exit;  ///< Called when a server's process ends.

 private:
  /// Handles one notice or job, unless `time` comes first.
  void step(TimeUs time);
  void handle(const Notice& notice);

  std::multimap<TimeUs, std::function<void()>> jobs_;
  TimeUs faults_stop_ = 0;
  std::optional<Failure> failure_;
};

}  // namespace paxoscope::native::sim::workload
