#include "node_simulation/workload/case_player.h"

#include "base/text.h"
#include "node_simulation/workload/availability_drills.h"
#include "node_simulation/workload/backup_tasks.h"
#include "node_simulation/workload/case_driver.h"
#include "node_simulation/workload/failover_drill.h"
#include "node_simulation/workload/mistake_tasks.h"
#include "node_simulation/workload/store_agreement.h"

namespace paxoscope::native::sim::workload {

namespace {

class CasePlayer {
 public:
  CasePlayer(const ServerCase& played, bool traces)
      : played_(played),
        driver_(played, traces),
        recorder_(testbed_, traces),
        clients_(played, testbed_, inventory_, recorder_),
        backups_(played, testbed_, inventory_, recorder_, clients_),
        drill_(played, testbed_, inventory_, clients_),
        mistakes_(played, testbed_, inventory_) {}

  CaseResult play() {
    driver_.start_cluster();
    mistakes_.disturb_founding();
    driver_.run_with_faults(
        [this] {
          clients_.start();
          compare_stores_repeatedly();
        },
        [this](const CaseStep& task) { perform(task); });
    if (!testbed_.failure()) run_without_faults();
    CaseResult result = driver_.result();
    result.undecided = recorder_.undecided();
    return result;
  }

  [[nodiscard]] const CaseDriver& driver() const { return driver_; }

 private:
  void perform(const CaseStep& task) {
    if (task.action == Action::failover)
      drill_.perform(task);
    else if (is_mistake(task.action))
      mistakes_.perform(task);
    else if (info_of(task.action).requirement == Requirement::snapshots)
      backups_.perform(task);
    else
      driver_.membership.perform(task);
  }

  void run_without_faults() {
    testbed_.cluster.heal();
    // A violation is more informative than the stall that it may cause.
    recorder_.check();
    driver_.recover([this] { return clients_.is_finished(); });
    for (const ServerEntry* server : inventory_.members())
      testbed_.insist(concat("a read at server ", server->id),
                      [&] { return clients_.read_everything(server->machine); });
    driver_.catch_up();
    if (testbed_.failure()) return;
    AvailabilityDrills(played_, testbed_, inventory_, clients_).perform();
    if (!testbed_.failure()) driver_.membership.overlap_changes();
    if (testbed_.failure()) return;
    compare_stores();
    recorder_.check();
  }

  /// A restored cluster skips so many positions that its stores are never compared with the old cluster's.
  void compare_stores() {
    if (inventory_.restoring) return;
    for (const ServerEntry& server : inventory_.entries()) {
      const StoreState* store = testbed_.cluster.store(server.machine);
      if (store == nullptr || server.role == ServerEntry::Role::destroyed) continue;
      if (const auto difference = agreement_.observe(server.id, *store))
        testbed_.fail(Check::agreement, *difference, server.id);
    }
  }

  void compare_stores_repeatedly() {
    compare_stores();
    testbed_.after(50 * kMillisecond, [this] { compare_stores_repeatedly(); });
  }

  const ServerCase& played_;
  CaseDriver driver_;
  Testbed& testbed_ = driver_.testbed;
  Inventory& inventory_ = driver_.inventory;
  HistoryRecorder recorder_;
  SimulatedClients clients_;
  BackupTasks backups_;
  FailoverDrill drill_;
  MistakeTasks mistakes_;
  StoreAgreement agreement_;
};

}  // namespace

CaseResult play_server_case(const ServerCase& played) {
  return CasePlayer(played, false).play();
}

CaseRecording record_server_case(const ServerCase& played, const std::string& replay) {
  CasePlayer player(played, true);
  CaseRecording recording{player.play()};
  recording.trace = player.driver().trace(recording.result, "paxoscope serve", replay);
  recording.log = player.driver().testbed.cluster.log();
  return recording;
}

}  // namespace paxoscope::native::sim::workload
