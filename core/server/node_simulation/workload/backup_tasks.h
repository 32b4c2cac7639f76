// The operator's procedures for snapshots, backups and restores, as the manual describes them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/rng.h"
#include "node_simulation/workload/simulated_clients.h"

namespace paxoscope::native::sim::workload {

class BackupTasks {
 public:
  BackupTasks(const ServerCase& played, Testbed& testbed, Inventory& inventory, HistoryRecorder& recorder,
              SimulatedClients& clients)
      : played_(played), testbed_(testbed), inventory_(inventory), recorder_(recorder), clients_(clients) {}

  void perform(const CaseStep& task);

 private:
  struct SavedBackup {
    Backup file;
    std::vector<std::string> values;  ///< By key.
    uint64_t began = 0, ended = 0;    ///< Order numbers.
  };

  /// Sends a form of SNAPSHOT, and copies the file. Returns null if that failed.
  Backup copy_snapshot(MachineId machine, const CommandWords& command);
  /// Takes a backup and adds it to the history, which then has to show that it lacks no acknowledged write.
  bool try_backup(MachineId machine);
  void interrupt_snapshot(MachineId machine);
  bool take_backup();
  void restore_too_late(ServerEntry& server);
  void restore();
  /// Stops the cluster. Returns the machines that the next one uses again, for its servers 1, 2, 3….
  std::vector<MachineId> stop_cluster(size_t next_size);
  /// Keeps the machine's server down for a while, during which a client tries to write at `other`.
  void delay_start(MachineId machine, MachineId other);
  /// Stops the old server that was overlooked and restarts the new ones, unless they have founded their
  /// cluster.
  void stop_objector(const std::vector<MachineId>& founders);
  /// Reads all keys at any server until one answers, which must be with `values`.
  bool await_restore(const std::vector<std::string>& values);

  const ServerCase& played_;
  Testbed& testbed_;
  Inventory& inventory_;
  HistoryRecorder& recorder_;
  SimulatedClients& clients_;
  Rng random_;
  std::optional<SavedBackup> backup_;    ///< The newest one of the current cluster.
  std::optional<MachineId> overlooked_;  ///< The server that stop_cluster() has left running.
  bool is_first_cluster_ = true;
};

}  // namespace paxoscope::native::sim::workload
