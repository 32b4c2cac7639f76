#include "node_simulation/workload/case_driver.h"

#include <algorithm>
#include <memory>

#include "base/text.h"
#include "trace/events.h"
#include "trace/json_members.h"
#include "trace/trace_writer.h"

namespace paxoscope::native::sim::workload {

namespace {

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
    line.failure->advice = texts.intern(failure->advice);
    for (const auto& [name, one, other] : failure->states)
      line.failure->states.push_back({texts.intern(name), texts.intern(one), texts.intern(other)});
    if (failure->check == Check::progress) line.failure->type = traces::FailureType::stall;
    if (failure->check == Check::assertion) line.failure->type = traces::FailureType::crash;
  }
  return traces::event_line(line, texts);
}

}  // namespace

void CaseDriver::start_cluster() {
  std::vector<MachineId> machines(played_.servers.size(), testbed.cluster.found(played_.servers));
  for (size_t i = 0; i < machines.size(); ++i) machines[i] += static_cast<MachineId>(i);
  inventory.found(machines);
  if (played_.warm_up && membership.wait_until_settled()) write_at_every_member();
}

void CaseDriver::run_with_faults(const std::function<void()>& start_clients,
                                 const std::function<void(const CaseStep&)>& perform) {
  if (testbed.failure()) return;
  const TimeUs origin = testbed.now();
  for (Fault fault : played_.faults) {
    fault.at += origin;
    testbed.cluster.schedule(fault);
  }
  testbed.stop_faults_at(origin + played_.duration);
  start_clients();
  for (const CaseStep& task : played_.tasks) {
    testbed.sleep(origin + task.at - testbed.now());
    if (testbed.failure()) return;
    perform(task);
  }
  testbed.sleep(origin + played_.duration - testbed.now());
}

void CaseDriver::recover(const std::function<bool()>& have_clients_finished) {
  write_at_every_member();
  membership.wait_until_settled();
  testbed.insist("the clients' last requests", [&] {
    const std::vector<ServerEntry*> members = inventory.members();
    return have_clients_finished() && std::ranges::none_of(members, [this](const ServerEntry* server) {
             return testbed.connections.awaits_reply_from(server->machine);
           });
  });
}

void CaseDriver::catch_up() {
  testbed.insist("catching up", [this] { return have_all_caught_up(); });
}

void CaseDriver::write_at_every_member() {
  for (const ServerEntry* server : inventory.members())
    testbed.insist(concat("a write at server ", server->id),
                   [&] { return serves_write(testbed, server->machine); });
}

bool CaseDriver::have_all_caught_up() {
  std::optional<LogIndex> applied;
  for (const ServerEntry* server : inventory.members()) {
    const std::optional<NodeStatus> status = testbed.cluster.status(server->machine);
    if (!status || status->applied != applied.value_or(status->applied)) return false;
    applied = status->applied;
  }
  return true;
}

CaseResult CaseDriver::result() const {
  CaseResult result{testbed.failure(), false, testbed.cluster.hash(), testbed.now()};
  result.counters = testbed.cluster.counters();
  testbed.milestones.append_to(result.counters);
  return result;
}

std::string CaseDriver::trace(const CaseResult& result, const std::string& program,
                              const std::string& replay) const {
  traces::JsonMembers test, header;
  test.string("program", program);
  test.string("seed", concat(played_.seed));
  test.string("replay", replay);
  header.json("test", test.take_object());
  const std::string events = testbed.cluster.trace("," + header.take());
  return result.failure || !result.undecided ? events + verdict_line(result) : events;
}

}  // namespace paxoscope::native::sim::workload
