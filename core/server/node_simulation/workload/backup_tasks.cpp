#include "node_simulation/workload/backup_tasks.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "node_simulation/machine/backup_file.h"
#include "node_simulation/workload/membership_tasks.h"

namespace paxoscope::native::sim::workload {

namespace {

constexpr TimeUs kSnapshotPatience = 3 * kSecond;

/// Returns the values of all keys, or nothing if one is damaged. `replies` has each key's reply to GET.
std::optional<std::vector<std::string>> values_in(const std::vector<ServerReply>& replies) {
  std::vector<std::string> values;
  for (Key key = 0; key < kKeys; ++key) {
    std::optional<std::string> value = value_in(replies.at(key), key);
    if (!value) return std::nullopt;
    values.push_back(std::move(*value));
  }
  return values;
}

std::optional<std::vector<std::string>> values_in(const Backup& file) {
  const Result<KeyValues> store = store_in(file);
  if (!store) return std::nullopt;
  std::vector<ServerReply> replies;
  for (Key key = 0; key < kKeys; ++key) {
    const std::string* value = store->state().values.find(key_name(key));
    replies.push_back(value != nullptr ? ServerReply{ServerReply::Type::string, *value}
                                       : ServerReply{ServerReply::Type::null});
  }
  return values_in(replies);
}

}  // namespace

void BackupTasks::perform(const CaseStep& task) {
  random_ = Rng(task.detail);
  ServerEntry& server = *select(inventory_.members(), task.server);
  const MachineId machine = server.machine;
  testbed_.milestones.count(task.action);
  if (task.action == Action::snapshot) try_backup(machine);
  if (task.action == Action::interrupted_snapshot) interrupt_snapshot(machine);
  if (task.action == Action::backup) take_backup();
  if (task.action == Action::late_restore) restore_too_late(server);
  if (task.action == Action::restore) restore();
}

Backup BackupTasks::copy_snapshot(MachineId machine, const CommandWords& command) {
  const ServerReply reply = testbed_.call(machine, {command}, kSnapshotPatience);
  if (reply.is_uncertain() || reply.is_transient_refusal()) return nullptr;
  if (reply.type != ServerReply::Type::string) {
    testbed_.fail(Check::reply, concat("SNAPSHOT got ", describe(reply)), testbed_.id_on(machine));
    return nullptr;
  }
  // The disk may have been wiped since.
  Backup file = testbed_.cluster.back_up(machine, reply.text);
  if (!file || (is_complete(file) && testbed_.cluster.is_durable(machine, reply.text))) return file;
  testbed_.fail(Check::backup,
                concat("SNAPSHOT named ", reply.text,
                       is_complete(file) ? ", which was never synced" : ", which is torn"),
                testbed_.id_on(machine));
  return nullptr;
}

/// The clients are quiet meanwhile, and the snapshots are local, so that the second one has the index of the
/// torn one.
void BackupTasks::interrupt_snapshot(MachineId machine) {
  const auto copy_local = [&] { return copy_snapshot(machine, {"SNAPSHOT", "LOCAL"}) != nullptr; };
  clients_.hold();
  if (serves_write(testbed_, machine)) {
    // A server that cannot read its newest snapshot writes another one at the same index.
    const bool rewrites = random_.chance_permille(400) && copy_local();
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
    if (!copy_local() && testbed_.wait_for(has_recovered, kSecond) && copy_local())
      testbed_.milestones.count(Milestone::snapshot_after_crash);
  }
  clients_.resume();
}

bool BackupTasks::try_backup(MachineId machine) {
  const uint64_t began = recorder_.tick();
  const Backup file = copy_snapshot(machine, {"SNAPSHOT"});
  if (!file) return false;
  const std::optional<std::vector<std::string>> values = values_in(file);
  if (!values) {
    testbed_.fail(Check::backup, "a backup holds a damaged value", testbed_.id_on(machine));
    return false;
  }
  recorder_.record_backup(*values, began);
  backup_ = SavedBackup{file, *values, began, recorder_.tick()};
  return true;
}

bool BackupTasks::take_backup() {
  const auto any_member = [&] { return select(inventory_.members(), random_.next())->machine; };
  bool has_written = false;
  return testbed_.insist("a backup", [&] {
    // A store that has applied nothing has no snapshot.
    has_written = has_written || serves_write(testbed_, any_member());
    return has_written && try_backup(any_member());
  });
}

/// The history checks would notice if the backup replaced the store.
void BackupTasks::restore_too_late(ServerEntry& server) {
  if (!take_backup()) return;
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
  const std::vector<MachineId> reused = stop_cluster(servers.size());
  if (testbed_.failure()) return;
  std::vector<MachineId> machines = reused;
  for (size_t next = testbed_.cluster.machines(); machines.size() < servers.size(); ++next)
    machines.push_back(static_cast<MachineId>(next));
  const size_t restorers = random_.chance_permille(500) ? servers.size() : 1;
  testbed_.cluster.found(servers, backup.file, reused, restorers);
  inventory_.found(machines);
  is_first_cluster_ = false;

  if (machines.size() > 1 && random_.chance_permille(300)) delay_start(machines.front(), machines.back());
  stop_objector(machines);
  if (!await_restore(backup.values)) return;
  recorder_.begin_history(backup.values);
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
  if (overlooks_one) {
    testbed_.milestones.count(Milestone::old_server_kept_running);
    overlooked_ = entries.back().machine;
  }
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

void BackupTasks::delay_start(MachineId machine, MachineId other) {
  testbed_.cluster.crash(machine);
  testbed_.sleep(random_.between(1, kSecond));
  if (serves_write(testbed_, other))
    testbed_.fail(Check::backup, "a new cluster took a write before the server with --restore had started");
  if (!testbed_.failure()) testbed_.cluster.start(machine, testbed_.cluster.launch(machine));
}

void BackupTasks::stop_objector(const std::vector<MachineId>& founders) {
  const auto has_leader = [&] {
    return testbed_.cluster.status(founders.front()).value_or(NodeStatus{}).leader != 0;
  };
  if (!overlooked_ || testbed_.wait_for(has_leader, 2 * kSecond) || testbed_.failure()) return;
  testbed_.cluster.crash(*overlooked_);
  overlooked_.reset();
  for (const MachineId machine : founders) {
    testbed_.cluster.crash(machine);
    testbed_.cluster.start(machine, testbed_.cluster.launch(machine));
  }
}

bool BackupTasks::await_restore(const std::vector<std::string>& values) {
  CommandWords read{"MGET"};
  for (Key key = 0; key < kKeys; ++key) read.emplace_back(key_name(key));
  return testbed_.insist("the restore", [&] {
    const MachineId machine = inventory_.entries()[random_.below(inventory_.entries().size())].machine;
    const CommandWords mode{random_.chance_permille(500) ? "READONLY" : "READWRITE"};
    const ServerReply reply = testbed_.call(machine, {mode, read}, kSnapshotPatience);
    if (reply.elements.size() != kKeys) return false;
    if (values_in(reply.elements) != values)
      testbed_.fail(Check::backup, "a server of a restored cluster answered without the backup's values",
                    testbed_.id_on(machine));
    return true;
  });
}

}  // namespace paxoscope::native::sim::workload
