#include "node_simulation/workload/mistake_tasks.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "node_simulation/workload/membership_tasks.h"

namespace paxoscope::native::sim::workload {

void MistakeTasks::disturb_founding() {
  if (played_.warm_up || played_.tasks.empty()) return;
  const CaseStep& task = played_.tasks.front();
  random_ = Rng(task.detail);
  const std::vector<ServerEntry*> founders = inventory_.members();
  const ServerEntry& last = *founders.back();
  if (task.action == Action::absent_founder && founders.size() >= 3) {
    withheld_ = testbed_.cluster.launch(last.machine);
    testbed_.cluster.leave_out(last.machine);
  } else if (task.action == Action::dissenting_founder && founders.size() >= 2) {
    withheld_ = testbed_.cluster.launch(last.machine);
    testbed_.cluster.switch_directory(last.machine);
    testbed_.cluster.start(last.machine, with_other_settings(*withheld_));
  }
}

void MistakeTasks::perform(const CaseStep& task) {
  random_ = Rng(task.detail);
  if (task.action == Action::wrong_settings) {
    use_wrong_settings(*select(inventory_.members(), task.server));
  } else if (task.action == Action::wrong_directory) {
    if (!use_wrong_directories()) return;
  } else {
    if (!withheld_) return;
    task.action == Action::absent_founder ? start_absent_founder() : correct_dissenting_founder();
    withheld_.reset();
  }
  testbed_.milestones.count(task.action);
}

bool MistakeTasks::use_wrong_directories() {
  // A server that was started with --join would join again, as a new member.
  std::vector<MachineId> victims;
  for (const ServerEntry* server : inventory_.members())
    if (testbed_.cluster.launch(server->machine).id != 0) victims.push_back(server->machine);
  if (victims.empty()) return false;
  // If all founders start in new directories, that is how a new cluster is founded.
  const size_t limit = std::min(victims.size(), testbed_.cluster.launch(victims.front()).peers.size() - 1);
  if (limit == 0) return false;
  // Until the cluster is founded, no directory is wrong.
  if (!testbed_.insist("the founding", [&] { return serves_write(testbed_, victims.front()); })) return false;
  std::rotate(victims.begin(), victims.begin() + random_.between(0, std::ssize(victims) - 1), victims.end());
  victims.resize(random_.chance_permille(600) ? limit : 1 + random_.below(limit));

  std::vector<Launch> launches;
  for (const MachineId machine : victims) {
    Launch launch = launches.emplace_back(testbed_.cluster.launch(machine));
    launch.found_without.clear();
    testbed_.cluster.switch_directory(machine);
    testbed_.cluster.start(machine, random_.chance_permille(100) ? with_other_settings(launch) : launch);
  }
  testbed_.sleep(random_.between(100, 1'500) * kMillisecond);
  for (size_t i = 0; i < victims.size() && !testbed_.failure(); ++i) {
    testbed_.cluster.switch_directory(victims[i]);
    testbed_.cluster.start(victims[i], launches[i]);
    testbed_.sleep(random_.between(0, 200 * kMillisecond));
  }
  return true;
}

void MistakeTasks::use_wrong_settings(const ServerEntry& server) {
  // A data directory that has not been written yet would take the settings.
  const auto has_identity = [&] { return testbed_.cluster.is_metadata_durable(server.machine); };
  if (!testbed_.insist(concat("the start of server ", server.id), has_identity)) return;
  const Launch launch = testbed_.cluster.launch(server.machine);
  inventory_.misconfiguring = true;
  restart(server.machine, with_other_settings(launch));
  testbed_.sleep(random_.between(10, 300) * kMillisecond);
  if (testbed_.failure()) return;
  restart(server.machine, launch);
  testbed_.sleep(kMillisecond);
  inventory_.misconfiguring = false;
}

void MistakeTasks::start_absent_founder() {
  const MachineId absent = inventory_.members().back()->machine;
  // It arrives while the others found the cluster, or after they have.
  if (random_.chance_permille(700))
    testbed_.insist("founding without one server",
                    [&] { return serves_write(testbed_, inventory_.members().front()->machine); });
  testbed_.sleep(random_.between(0, kSecond));
  if (testbed_.failure()) return;
  testbed_.cluster.start(absent, *withheld_);
  testbed_.insist("the arrival of an absent founder", [&] { return serves_write(testbed_, absent); });
}

void MistakeTasks::correct_dissenting_founder() {
  const std::vector<ServerEntry*> founders = inventory_.members();
  testbed_.sleep(random_.between(0, kSecond));
  if (serves_write(testbed_, select(founders, random_.next())->machine))
    testbed_.fail(Check::membership,
                  "a new cluster took a write although its founders had different settings");
  if (testbed_.failure()) return;
  testbed_.cluster.switch_directory(founders.back()->machine);
  testbed_.cluster.start(founders.back()->machine, *withheld_);
}

Launch MistakeTasks::with_other_settings(Launch launch) {
  if (!played_.protocol->info().traits.has_log && launch.peers.size() > 1 && random_.chance_permille(500))
    launch.quorums = {1, static_cast<uint32_t>(launch.peers.size())};
  else
    launch.peers.push_back(
        {kMaxServerId, "127.0.0.1", testbed_.cluster.address(testbed_.cluster.add_machine()).port});
  return launch;
}

void MistakeTasks::restart(MachineId machine, const Launch& launch) {
  testbed_.cluster.crash(machine);
  testbed_.cluster.start(machine, launch);
}

}  // namespace paxoscope::native::sim::workload
