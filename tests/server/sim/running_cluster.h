// A simulated cluster for tests that strike it at a chosen moment.
#pragma once

#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/text.h"
#include "node_simulation/workload/inventory.h"
#include "node_simulation/workload/membership_tasks.h"
#include "protocols.h"

namespace running_cluster {

using namespace paxoscope;
using namespace paxoscope::native::sim;
using namespace paxoscope::native::sim::workload;

/// Server N runs on machine N - 1.
struct RunningCluster : Testbed {
  RunningCluster(const Protocol<Payload>* protocol, uint64_t seed, const std::vector<ServerSettings>& servers,
                 const Bandwidth& bandwidth = {})
      : Testbed({.protocol = protocol, .seed = seed, .bandwidth = bandwidth}) {
    cluster.found(servers);
  }

  [[nodiscard]] NodeStatus status(MachineId machine) const {
    return cluster.status(machine).value_or(NodeStatus{});
  }
  [[nodiscard]] ServerSet voters(MachineId machine) const { return ids_of(status(machine).members); }
  [[nodiscard]] uint64_t count(const std::string& name) const {
    for (const Counter& counter : cluster.counters())
      if (counter.name == name) return counter.count;
    FAIL("no counter is called ", name);
    return 0;
  }
  void write(MachineId machine) {
    REQUIRE(insist("a write", [&] { return serves_write(*this, machine); }));
  }
  /// The fault lasts until heal().
  void strike(FaultKind kind, MachineId machine) {
    cluster.schedule({.kind = kind, .at = now(), .duration = 1'000 * kSecond, .pick = machine});
  }
  /// Like wait_for(), but stops within 50 microseconds of the moment at which `condition` begins to hold.
  void run_until(const std::function<bool()>& condition) {
    for (const TimeUs limit = now() + 10 * kSecond; !condition() && !failure() && now() < limit;) sleep(50);
    REQUIRE(condition());
  }
  /// Sends a command without waiting. The result holds its reply once that has arrived.
  std::shared_ptr<ServerReply> send(MachineId machine, const CommandWords& words) {
    const auto result = std::make_shared<ServerReply>();
    connections.send(connections.open(machine), words,
                     [result](const ServerReply& reply) { *result = reply; });
    return result;
  }
  MachineId start_joiner(MachineId contact) {
    const MachineId joiner = cluster.add_machine();
    cluster.start(joiner, {.join = cluster.address(contact)});
    return joiner;
  }
};

/// Calls `test(protocol)` for each protocol that has the trait.
template <class Test>
void for_protocols_with(bool ProtocolTraits::*trait, Test test) {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    CAPTURE(std::string(protocol->info().id));
    if (protocol->info().traits.*trait) test(protocol);
  }
}

}  // namespace running_cluster
