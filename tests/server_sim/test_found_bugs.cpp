// Bugs that the simulated cluster has found in the server.
#include <doctest/doctest.h>

#include "node/sim/workload/case_file.h"
#include "node/sim/workload/case_player.h"
#include "node/sim/workload/inventory.h"
#include "node/sim/workload/membership_tasks.h"
#include "protocols.h"

namespace found_bugs_test {

using namespace paxoscope;
using namespace paxoscope::native::sim;
using namespace paxoscope::native::sim::workload;

TEST_CASE("a new server with nothing to send reconnects to a leader that has lost power") {
  Testbed testbed({.protocol = server_protocols().front(), .seed = 1});
  Cluster& cluster = testbed.cluster;
  const MachineId leader = cluster.found({ServerSettings{}}), joiner = cluster.add_machine();
  REQUIRE(testbed.insist("a write", [&] { return serves_write(testbed, leader); }));
  // The leader cannot reach the new server, so only the new server's connection is open at the power loss.
  cluster.schedule({.kind = FaultKind::mute, .at = testbed.now(), .duration = kSecond / 2, .pick = leader});
  testbed.sleep(kMillisecond);
  cluster.start(joiner, {.join = cluster.address(leader)});
  testbed.sleep(300 * kMillisecond);
  REQUIRE(testbed.id_on(joiner) == 2);
  cluster.crash(leader);
  cluster.start(leader, cluster.launch(leader));
  CHECK(testbed.wait_for(
      [&] { return ids_of(cluster.status(leader).value_or(NodeStatus{}).members) == 0b11; }, 20 * kSecond));
}

// Server 5 restarts, knows of server 6's join but not of its vote, and gets the command to remove server 4.
constexpr const char* kRemovalAtLaggingServer = R"(
server_case = 1
protocol = "raft-checkquorum"
seed = "68"
leases = false
warm_up = true
duration_us = 718260
servers = [
  { election_ms = 200, timeout_ms = 600, reads = "quorum", number_writes = true, snapshot_bytes = 4000, retained_bytes = 1333, peer_queue_bytes = 1000000 },
  { election_ms = 150, timeout_ms = 2000, reads = "quorum", number_writes = true, snapshot_bytes = 40000, retained_bytes = 13333, peer_queue_bytes = 1000000 },
  { election_ms = 150, timeout_ms = 2000, reads = "quorum", number_writes = true, snapshot_bytes = 10000, retained_bytes = 5000, peer_queue_bytes = 1000000 },
  { election_ms = 100, timeout_ms = 1000, reads = "quorum", number_writes = true, snapshot_bytes = 40000, retained_bytes = 20000, peer_queue_bytes = 1000000 },
  { election_ms = 600, timeout_ms = 600, reads = "quorum", number_writes = true, snapshot_bytes = 1500, retained_bytes = 0, peer_queue_bytes = 64000 },
]
tasks = [
  { at_us = 206967, action = "join", server = 13, detail = 333855 },
  { at_us = 398681, action = "add-again", server = 21, detail = 53023 },
]
faults = [
  { at_us = 378295, kind = "power-loss", duration_us = 196000, trigger = "snapshot-write", victim = "source", pick = 58, seed = "2192282895" },
]
requests = [
  { at_us = 31332, action = "stale-read", client = 0, server = 21, detail = 965665 },
  { at_us = 87640, action = "append", client = 0, server = 30, detail = 76448 },
  { at_us = 171289, action = "transaction", client = 0, server = 18, detail = 517632 },
  { at_us = 173043, action = "write-then-read", client = 0, server = 41, detail = 132157 },
  { at_us = 305578, action = "once", client = 0, server = 21, detail = 938802 },
  { at_us = 320956, action = "write-then-read", client = 0, server = 31, detail = 299780 },
]
)";

TEST_CASE("a lagging server does not mistake a new voter for a join that it may abandon") {
  const Result<ServerCase> saved = read_server_case(kRemovalAtLaggingServer, server_protocols());
  REQUIRE(saved.has_value());
  CHECK(play_server_case(*saved).failure.value_or(Failure{}).text.empty());
}

}  // namespace found_bugs_test
