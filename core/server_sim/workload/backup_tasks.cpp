#include "server_sim/workload/backup_tasks.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "server_sim/workload/membership_tasks.h"

namespace paxoscope::native::sim::workload {

namespace {

constexpr TimeUs kSnapshotPatience = 3 * kSecond;

}  // namespace

void BackupTasks::perform(const CaseStep& task) {
  random_ = Rng(task.detail);
  ServerEntry& server = *select(inventory_.members(), task.server);
  const MachineId machine = server.machine;
  testbed_.milestones.count(task.action);
  if (task.action == Action::snapshot) copy_snapshot(machine);
  if (task.action == Action::interrupted_snapshot) interrupt_snapshot(machine);
  if (task.action == Action::backup) take_backup();
  if (task.action == Action::late_restore && is_first_cluster_) restore_too_late(server);
  if (task.action == Action::restore) restore();
}

Backup BackupTasks::copy_snapshot(MachineId machine) {
  const ServerReply reply = testbed_.call(machine, {{"SNAPSHOT"}}, kSnapshotPatience);
  if (reply.is_uncertain() || reply.is_transient_refusal()) return nullptr;
  if (reply.type != ServerReply::Type::string) {
    testbed_.fail(Check::reply, concat("SNAPSHOT got ", describe(reply)), testbed_.id_on(machine));
    return nullptr;
  }
  // A newer snapshot may already have replaced the file.
  Backup file = testbed_.cluster.back_up(machine, reply.text);
  if (!file || (is_complete(file) && testbed_.cluster.is_durable(machine, reply.text))) return file;
  testbed_.fail(Check::backup,
                concat("SNAPSHOT named ", reply.text,
                       is_complete(file) ? ", which was never synced" : ", which is torn"),
                testbed_.id_on(machine));
  return nullptr;
}

/// The clients are quiet meanwhile, so that the second snapshot has the index of the torn one.
void BackupTasks::interrupt_snapshot(MachineId machine) {
  clients_.hold();
  if (serves_write(testbed_, machine)) {
    // A server that cannot read its newest snapshot writes another one at the same index.
    const bool rewrites = random_.chance_permille(400) && copy_snapshot(machine) != nullptr;
    if (rewrites) {
      testbed_.sleep(50 * kMillisecond);
      testbed_.cluster.schedule({.kind = FaultKind::failing_reads,
                                 .at = testbed_.now(),
                                 .duration = 5 * kMillisecond,
                                 .pick = machine});
    }
    const LogIndex applied = testbed_.cluster.status(machine).value_or(NodeStatus{}).applied;
    testbed_.cluster.schedule({.kind = random_.chance_permille(700) ? FaultKind::kill : FaultKind::power_loss,
                               .at = testbed_.now(),
                               .duration = random_.between(1, 20) * kMillisecond,
                               .trigger = rewrites ? Trigger::snapshot_end : Trigger::snapshot_write,
                               .victim = Victim::source,
                               .seed = random_.next()});
    const auto has_recovered = [&] {
      const std::optional<NodeStatus> status = testbed_.cluster.status(machine);
      return status && status->applied >= applied;
    };
    if (!copy_snapshot(machine) && testbed_.wait_for(has_recovered, kSecond) && copy_snapshot(machine))
      testbed_.milestones.count(Milestone::snapshot_after_crash);
  }
  clients_.resume();
}

/// A read through the log can itself start a snapshot, so SNAPSHOT is retried without repeating the read.
Backup BackupTasks::copy_fresh_snapshot(MachineId machine) {
  constexpr int kAttempts = 5;
  const auto starts = [&] { return testbed_.cluster.status(machine).value_or(NodeStatus{}).incarnation; };
  const uint32_t starts_before = starts();
  const ServerReply read = testbed_.call(machine, {{"GET", "operator"}}, kSnapshotPatience);
  if (read.type != ServerReply::Type::string) return nullptr;
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    // A server that has restarted since the read may not have applied as much yet.
    if (Backup file = copy_snapshot(machine)) return starts() == starts_before ? file : nullptr;
    testbed_.sleep(20 * kMillisecond);
  }
  return nullptr;
}

bool BackupTasks::take_backup() {
  bool has_written = false;
  return testbed_.insist("a backup", [&] {
    const MachineId machine = select(inventory_.members(), random_.next())->machine;
    // A store that has applied nothing has no snapshot.
    has_written = has_written || serves_write(testbed_, machine);
    const uint64_t began = recorder_.tick();
    const Backup file = has_written ? copy_fresh_snapshot(machine) : nullptr;
    if (file) backup_ = SavedBackup{file, began, recorder_.tick()};
    return file != nullptr;
  });
}

/// The history checks would notice if the backup replaced the store.
void BackupTasks::restore_too_late(ServerEntry& server) {
  if (!backup_ && !take_backup()) return;
  const auto restart = [&](const Backup& file) {
    Launch launch = testbed_.cluster.launch(server.machine);
    launch.restore = file;
    server.needs_start = false;
    testbed_.cluster.start(server.machine, launch);
  };
  testbed_.cluster.crash(server.machine);
  testbed_.sleep(kMillisecond);
  if (testbed_.failure()) return;
  inventory_.restoring = true;
  restart(backup_->file);
  if (testbed_.insist("the refusal of a late restore", [&] { return server.needs_start; })) restart(nullptr);
  inventory_.restoring = false;
}

void BackupTasks::restore() {
  if (!backup_) {
    if (!take_backup()) return;
    testbed_.sleep(random_.between(0, 400 * kMillisecond));
  }
  if (testbed_.failure()) return;
  const SavedBackup backup = *std::exchange(backup_, std::nullopt);
  clients_.hold();
  clients_.suspend_sessions();
  testbed_.connections.close_all();
  // A trace shows only the newest cluster, so the old one's history is checked before it is replaced.
  recorder_.check();
  if (testbed_.failure()) return;

  std::vector<ServerSettings> servers = played_.servers;
  if (random_.chance_permille(400)) servers.resize(random_.between(1, 3), servers.front());
  for (ServerSettings& settings : servers) settings = upgraded(settings);
  const std::vector<MachineId> reused = stop_cluster(servers.size());
  if (testbed_.failure()) return;
  std::vector<MachineId> machines = reused;
  for (size_t next = testbed_.cluster.machines(); machines.size() < servers.size(); ++next)
    machines.push_back(static_cast<MachineId>(next));
  testbed_.cluster.found(servers, backup.file, reused);
  inventory_.found(machines);
  is_first_cluster_ = false;

  const std::optional<std::vector<std::string>> values = read_restored_values();
  if (!values) return;
  recorder_.begin_history(*values, backup.began, backup.ended);
  if (testbed_.failure()) return;
  clients_.resume_sessions(backup.began, backup.ended);
  clients_.resume();
}

std::vector<MachineId> BackupTasks::stop_cluster(size_t next_size) {
  const size_t founders = played_.servers.size();
  const std::deque<ServerEntry>& entries = inventory_.entries();
  // The operator may overlook the last founder. It then meets the new servers at its old peers' addresses.
  // It can tell them apart only if it has met those peers, which the warm-up ensures.
  const bool overlooks_one = is_first_cluster_ && played_.warm_up && founders > 1 &&
                             entries.size() == founders && entries.back().is_member() &&
                             random_.chance_permille(300);
  if (overlooks_one) testbed_.milestones.count(Milestone::old_server_kept_running);
  const bool reuses_addresses = overlooks_one || random_.chance_permille(500);
  std::vector<MachineId> reused;
  for (const ServerEntry& server : entries) {
    if (overlooks_one && &server == &entries.back()) break;
    testbed_.cluster.crash(server.machine);
    if (reuses_addresses && reused.size() < next_size && server.id == reused.size() + 1 &&
        std::find(reused.begin(), reused.end(), server.machine) == reused.end())
      reused.push_back(server.machine);
  }
  testbed_.sleep(kMillisecond);
  if (testbed_.failure()) return {};
  for (const MachineId machine : reused) testbed_.cluster.wipe(machine);
  return reused;
}

std::optional<std::vector<std::string>> BackupTasks::read_restored_values() {
  CommandWords read{"MGET"};
  for (Key key = 0; key < kKeys; ++key) read.emplace_back(key_name(key));
  ServerEntry& first = *inventory_.members().front();
  std::vector<std::string> values;
  inventory_.restoring = true;
  const bool restored = testbed_.insist("the restore", [&] {
    // A crash or a new leader can interrupt the transfer, and the error says to try again.
    if (std::exchange(first.needs_start, false))
      testbed_.cluster.start(first.machine, testbed_.cluster.launch(first.machine));
    if (!testbed_.cluster.status(first.machine).value_or(NodeStatus{}).restored) return false;
    const ServerReply reply = testbed_.call(first.machine, {read}, kSnapshotPatience);
    for (Key key = 0; key < kKeys && reply.elements.size() == kKeys; ++key) {
      const std::optional<std::string> value = value_in(reply.elements[key], key);
      if (!value)
        testbed_.fail(Check::backup, concat("the restored value of ", key_name(key), " is damaged"));
      values.push_back(value.value_or(""));
    }
    return !values.empty();
  });
  inventory_.restoring = false;
  return restored ? std::optional(std::move(values)) : std::nullopt;
}

}  // namespace paxoscope::native::sim::workload
