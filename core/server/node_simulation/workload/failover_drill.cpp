#include "node_simulation/workload/failover_drill.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim::workload {

void FailoverDrill::perform(const CaseStep& task) {
  constexpr int kRounds = 40, kRoundsBefore = 2, kRoundsAfter = 6;
  random_ = Rng(task.detail);
  const std::vector<ServerEntry*> voters = inventory_.with_role(ServerEntry::Role::voter);
  if (voters.size() < 2) return;
  testbed_.milestones.count(task.action);
  // Elections favor the shortest timeout, but a lease is most at risk at the server with the longest.
  if (supports(played_.protocol->info(), Action::transfer) && random_.chance_permille(700)) {
    const auto election_ms = [this](const ServerEntry* server) {
      return testbed_.cluster.launch(server->machine).settings.election_ms;
    };
    const ServerEntry& leader = **std::ranges::max_element(voters, {}, election_ms);
    testbed_.call(leader.machine, {{"LEAD", concat(leader.id)}}, 300 * kMillisecond);
  }
  const TimeUs interval = random_.between(4, 20) * kMillisecond;
  const auto list = static_cast<Key>(random_.below(kListKeys));
  for (int round = 0; round < kRounds && !testbed_.failure(); ++round) {
    if (round == kRoundsBefore) strike_leader((kRounds - kRoundsBefore - kRoundsAfter) * interval);
    // No other request uses these clients' connections.
    clients_.append_and_read(kMaxCaseClients, select(voters, random_.next())->machine, list);
    testbed_.sleep(interval);
  }
}

void FailoverDrill::strike_leader(TimeUs outage) {
  const auto strike = [this](FaultKind kind, TimeUs duration) {
    testbed_.cluster.schedule({.kind = kind,
                               .at = testbed_.now(),
                               .duration = duration,
                               .victim = Victim::leader,
                               .seed = random_.next()});
  };
  const FaultKind kind = one_of(random_, {FaultKind::isolate, FaultKind::isolate, FaultKind::pause,
                                          FaultKind::kill, FaultKind::reset_links});
  strike(kind, outage);
  // A leader that resumes would otherwise hear of its successor at once.
  if (kind == FaultKind::pause && random_.chance_permille(700))
    strike(FaultKind::isolate, outage + 20 * kMillisecond);
}

}  // namespace paxoscope::native::sim::workload
