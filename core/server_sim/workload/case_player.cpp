#include "server_sim/workload/case_player.h"

#include <algorithm>
#include <memory>

#include "base/plain_line.h"
#include "base/text.h"
#include "server_sim/workload/availability_drills.h"
#include "server_sim/workload/backup_tasks.h"
#include "server_sim/workload/failover_drill.h"
#include "server_sim/workload/membership_tasks.h"
#include "server_sim/workload/store_agreement.h"
#include "trace/events.h"
#include "trace/trace_writer.h"

namespace paxoscope::native::sim::workload {

namespace {

class CasePlayer {
 public:
  CasePlayer(const ServerCase& played, bool traces)
      : played_(played),
        testbed_({played.protocol, played.seed, played.leases, traces, played.bandwidth}),
        inventory_(testbed_),
        recorder_(testbed_, traces),
        clients_(played, testbed_, inventory_, recorder_),
        membership_(played, testbed_, inventory_),
        backups_(played, testbed_, inventory_, recorder_, clients_),
        drill_(played, testbed_, inventory_, clients_) {}

  CaseResult play() {
    start_cluster();
    if (!testbed_.failure()) run_with_faults();
    if (!testbed_.failure()) run_without_faults();
    CaseResult result{testbed_.failure(), recorder_.undecided(), testbed_.cluster.hash(), testbed_.now()};
    result.counters = testbed_.cluster.counters();
    testbed_.milestones.append_to(result.counters);
    return result;
  }

  [[nodiscard]] const Cluster& cluster() const { return testbed_.cluster; }

 private:
  void start_cluster() {
    std::vector<MachineId> machines(played_.servers.size(), testbed_.cluster.found(played_.servers));
    for (size_t i = 0; i < machines.size(); ++i) machines[i] += static_cast<MachineId>(i);
    inventory_.found(machines);
    if (played_.warm_up && membership_.wait_until_settled()) write_at_every_member();
  }

  void run_with_faults() {
    const TimeUs origin = testbed_.now();
    for (Fault fault : played_.faults) {
      fault.at += origin;
      testbed_.cluster.schedule(fault);
    }
    testbed_.stop_faults_at(origin + played_.duration);
    clients_.start();
    compare_stores_repeatedly();
    for (const CaseStep& task : played_.tasks) {
      testbed_.sleep(origin + task.at - testbed_.now());
      if (testbed_.failure()) return;
      if (task.action == Action::failover)
        drill_.perform(task);
      else if (info_of(task.action).requirement == Requirement::snapshots)
        backups_.perform(task);
      else
        membership_.perform(task);
    }
    testbed_.sleep(origin + played_.duration - testbed_.now());
  }

  void run_without_faults() {
    testbed_.cluster.heal();
    // A violation is more informative than the stall that it may cause.
    recorder_.check();
    membership_.upgrade();
    write_at_every_member();
    membership_.wait_until_settled();
    testbed_.insist("the clients' last requests", [this] {
      const std::vector<ServerEntry*> members = inventory_.members();
      return clients_.is_finished() && std::ranges::none_of(members, [this](const ServerEntry* server) {
               return testbed_.connections.awaits_reply_from(server->machine);
             });
    });
    for (const ServerEntry* server : inventory_.members())
      testbed_.insist(concat("a read at server ", server->id),
                      [&] { return clients_.read_everything(server->machine); });
    testbed_.insist("catching up", [this] { return have_all_caught_up(); });
    if (testbed_.failure()) return;
    AvailabilityDrills(played_, testbed_, inventory_, clients_).perform();
    if (testbed_.failure()) return;
    compare_stores();
    recorder_.check();
  }

  void write_at_every_member() {
    for (const ServerEntry* server : inventory_.members())
      testbed_.insist(concat("a write at server ", server->id),
                      [&] { return serves_write(testbed_, server->machine); });
  }

  /// A server that does not number its writes promises less about their order, so that must not last.
  bool have_all_caught_up() {
    std::optional<LogIndex> applied;
    for (const ServerEntry* server : inventory_.members()) {
      const std::optional<NodeStatus> status = testbed_.cluster.status(server->machine);
      if (!status || !status->all_upgraded || status->applied != applied.value_or(status->applied))
        return false;
      applied = status->applied;
    }
    return true;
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
  Testbed testbed_;
  Inventory inventory_;
  HistoryRecorder recorder_;
  SimulatedClients clients_;
  MembershipTasks membership_;
  BackupTasks backups_;
  FailoverDrill drill_;
  StoreAgreement agreement_;
};

std::string verdict_line(const CaseResult& result) {
  traces::TextPool texts;
  traces::TraceLine line = traces::plain_event(traces::LineKind::passed);
  line.time_us = result.simulated_us;
  line.text = texts.intern("Every check of the servers passed.");
  if (const std::optional<Failure>& failure = result.failure) {
    const CheckInfo& check = info_of(failure->check);
    line.kind = traces::LineKind::violation;
    line.name = texts.intern(check.id);
    line.text = texts.intern(concat("At ", failure->at_us / kMillisecond, " ms, ", failure->text, "."));
    line.failure = std::make_unique<traces::FailureReport>();
    line.failure->check_name = texts.intern(check.name);
    line.failure->rule = texts.intern(check.rule);
    if (failure->check == Check::progress) line.failure->type = traces::FailureType::stall;
    if (failure->check == Check::assertion) line.failure->type = traces::FailureType::crash;
  }
  return traces::event_line(line, texts);
}

}  // namespace

CaseResult play_server_case(const ServerCase& played) {
  return CasePlayer(played, false).play();
}

CaseRecording record_server_case(const ServerCase& played, const std::string& replay) {
  CasePlayer player(played, true);
  CaseRecording recording{player.play()};
  recording.trace =
      player.cluster().trace(concat(R"(,"test":{"program":"paxoscope serve","seed":")", played.seed,
                                    R"(","replay":)", json_string_literal(replay), "}"));
  if (recording.result.failure || !recording.result.undecided)
    recording.trace += verdict_line(recording.result);
  recording.log = player.cluster().log();
  return recording;
}

}  // namespace paxoscope::native::sim::workload
