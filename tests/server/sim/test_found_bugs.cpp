// Bugs that the simulated cluster has found in the server.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>

#include "node_simulation/workload/case_file.h"
#include "node_simulation/workload/case_player.h"
#include "node_simulation/workload/inventory.h"
#include "node_simulation/workload/membership_tasks.h"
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

TEST_CASE("a lagging server does not mistake a new voter for a silent joiner") {
  const Result<ServerCase> saved = read_server_case(kRemovalAtLaggingServer, server_protocols());
  REQUIRE(saved.has_value());
  CHECK(play_server_case(*saved).failure.value_or(Failure{}).text.empty());
}

// Each start of server 1 begins with a WAL write that takes three seconds.
constexpr const char* kReturnOnSlowDisk = R"(
server_case = 2
protocol = "omnipaxos"
seed = "1056"
leases = false
warm_up = true
duration_us = 1794861
disk_bytes_per_second = 100000
link_bytes_per_second = 3333333
servers = [
  { election_ms = 150, timeout_ms = 8000, reads = "quorum", number_writes = true, snapshot_bytes = 215000, retained_bytes = 0, peer_queue_bytes = 1000000 },
  { election_ms = 300, timeout_ms = 7000, reads = "quorum", number_writes = true, snapshot_bytes = 600000, retained_bytes = 0, peer_queue_bytes = 2000 },
  { election_ms = 150, timeout_ms = 7000, reads = "quorum", number_writes = true, snapshot_bytes = 240000, retained_bytes = 6660, peer_queue_bytes = 64000 },
  { election_ms = 600, timeout_ms = 8000, reads = "quorum", number_writes = true, snapshot_bytes = 600000, retained_bytes = 0, peer_queue_bytes = 64000 },
  { election_ms = 600, timeout_ms = 7000, reads = "log", number_writes = true, snapshot_bytes = 600000, retained_bytes = 66660, peer_queue_bytes = 1000000 },
]
tasks = [
  { at_us = 1673985, action = "add-again", server = 55, detail = 289555 },
]
faults = [
  { at_us = 1170305, kind = "half-open-links", duration_us = 22000, trigger = "time", victim = "leader", pick = 13, seed = "1067582186" },
]
requests = [
  { at_us = 228829, action = "set-large", client = 0, server = 36, detail = 306481 },
  { at_us = 469283, action = "set-large", client = 0, server = 2, detail = 430649 },
]
)";

TEST_CASE("a server that is added again returns although its first WAL write takes long") {
  const Result<ServerCase> saved = read_server_case(kReturnOnSlowDisk, server_protocols());
  REQUIRE(saved.has_value());
  CHECK(play_server_case(*saved).failure.value_or(Failure{}).text.empty());
}

/// The followers' connections to each other are still silent when the drill cuts off the leader.
constexpr const char* kSilentConnectionsBeforeDrill = R"(
server_case = 3
protocol = "omnipaxos"
seed = "18009"
leases = false
warm_up = false
duration_us = 2026778
disk_bytes_per_second = 0
link_bytes_per_second = 0
servers = [
  { election_ms = 100, timeout_ms = 1000, reads = "quorum", snapshot_bytes = 4000, retained_bytes = 1333, peer_queue_bytes = 1000000 },
  { election_ms = 100, timeout_ms = 1000, reads = "quorum", snapshot_bytes = 4000, retained_bytes = 1333, peer_queue_bytes = 1000000 },
  { election_ms = 100, timeout_ms = 1000, reads = "quorum", snapshot_bytes = 4000, retained_bytes = 1333, peer_queue_bytes = 1000000 },
]
tasks = [
  { at_us = 940743, action = "unsafe-remove", server = 2, detail = 654061 },
]
faults = [
  { at_us = 1894557, kind = "half-open-links", duration_us = 173000, trigger = "time", victim = "follower", pick = 0, seed = "3706982271" },
]
requests = []
)";

TEST_CASE("a drill does not take a leader for stable while its rivals' connections are silent") {
  const Result<ServerCase> saved = read_server_case(kSilentConnectionsBeforeDrill, server_protocols());
  REQUIRE(saved.has_value());
  CHECK(play_server_case(*saved).failure.value_or(Failure{}).text.empty());
}

TEST_CASE("a removal's outcome may be unknown at a server that catches up by a snapshot") {
  const CaseResult result = play_server_case(draw_server_case(*server_protocols().front(), 6854));
  CHECK(result.failure.value_or(Failure{}).text.empty());
  // The case needs both of these, so a seed without them no longer tests it.
  for (const std::string_view name : {"host: snapshot_installed", "outcome: changes-overlapped"})
    CHECK(std::ranges::any_of(
        result.counters, [&](const Counter& counter) { return counter.name == name && counter.count > 0; }));
}

NodeStatus status_at(const Testbed& testbed, MachineId machine) {
  return testbed.cluster.status(machine).value_or(NodeStatus{});
}

bool serves_write_soon(Testbed& testbed, MachineId machine) {
  return testbed.insist("a write", [&] { return serves_write(testbed, machine); });
}

/// Restarts the machine's server at a new address.
void move_server(Testbed& testbed, MachineId machine) {
  testbed.cluster.schedule(
      {.kind = FaultKind::move, .at = testbed.now(), .duration = kMillisecond, .pick = machine});
  testbed.sleep(2 * kSecond);
}

TEST_CASE("a removal at a server that has missed a join does not remove the new server") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    if (!protocol->info().traits.reconfigures) continue;
    CAPTURE(std::string(protocol->info().id));
    Testbed testbed({.protocol = protocol, .seed = 1});
    Cluster& cluster = testbed.cluster;
    cluster.found({{}, {}, {}});
    REQUIRE(serves_write_soon(testbed, 2));
    cluster.crash(2);
    REQUIRE(serves_write_soon(testbed, 0));
    const MachineId joiner = cluster.add_machine();
    cluster.start(joiner, {.join = cluster.address(0)});
    REQUIRE(serves_write_soon(testbed, joiner));
    REQUIRE(testbed.wait_for([&] { return ids_of(status_at(testbed, 0).members) == 0b1111; }, kSecond));

    cluster.start(2, cluster.launch(2));
    testbed.sleep(6 * kMillisecond);
    REQUIRE(ids_of(status_at(testbed, 2).members) == 0b0111);
    const ServerReply reply = testbed.call(2, {{"MEMBERS", "REMOVE", "2", "FORCE"}}, 5 * kSecond);
    CHECK(reply.is_error("TRYAGAIN"));
    testbed.sleep(2 * kSecond);
    CHECK(ids_of(status_at(testbed, 0).members) == 0b1111);
  }
}

TEST_CASE("a server follows the move of a voter whose removal has not finished") {
  for (uint64_t seed = 0; seed < 12; ++seed) {
    CAPTURE(seed);
    Testbed testbed({.protocol = server_protocols().front(), .seed = seed});
    Cluster& cluster = testbed.cluster;
    cluster.found({{.election_ms = 100}, {.election_ms = 600}});
    REQUIRE(serves_write_soon(testbed, 0));
    move_server(testbed, 1);
    REQUIRE(serves_write_soon(testbed, 0));
    // The leader often crashes between the request's entry and the new configuration. Its command line still
    // has the old address of server 2.
    testbed.call(0, {{"MEMBERS", "REMOVE", "2"}}, 40 * kMillisecond);
    cluster.crash(0);
    cluster.start(0, cluster.launch(0));
    CHECK(serves_write_soon(testbed, 0));
  }
}

TEST_CASE("a restore succeeds although its server learns of the last part only from a snapshot") {
  Testbed original({.protocol = server_protocols().front(), .seed = 1});
  original.cluster.found({ServerSettings{}});
  REQUIRE(serves_write_soon(original, 0));
  const Backup backup = original.cluster.back_up(0, original.call(0, {{"SNAPSHOT"}}, kSecond).text);
  REQUIRE(backup != nullptr);

  for (uint64_t seed = 0; seed < 6; ++seed) {
    CAPTURE(seed);
    Testbed testbed({.protocol = server_protocols().front(), .seed = seed});
    Cluster& cluster = testbed.cluster;
    std::string refusal;
    testbed.on_exit = [&](const Notice& notice) { refusal = notice.text; };
    const ServerSettings eager{.election_ms = 100, .snapshot_bytes = 300, .retained_bytes = 0};
    cluster.found({{.election_ms = 600, .timeout_ms = 300}, eager, eager}, backup);
    while (!status_at(testbed, 1).restored && !status_at(testbed, 2).restored && testbed.now() < kSecond)
      testbed.sleep(10);
    for (const FaultKind kind : {FaultKind::isolate, FaultKind::reset_links})
      cluster.schedule({.kind = kind, .at = testbed.now(), .duration = kSecond, .seed = seed});
    for (int write = 0; write < 20; ++write) REQUIRE(serves_write_soon(testbed, 1));
    testbed.sleep(5 * kSecond);
    CHECK(refusal == "");
    CHECK(status_at(testbed, 0).restored);
  }
}

TEST_CASE("a server that was added again is not sent away by a leader that has missed that") {
  for (uint64_t seed = 0; seed < 6; ++seed) {
    CAPTURE(seed);
    Testbed testbed({.protocol = server_protocols().front(), .seed = seed});
    Cluster& cluster = testbed.cluster;
    cluster.found({{.election_ms = 100}, {}, {}, {}});
    REQUIRE(serves_write_soon(testbed, 3));
    REQUIRE(status_at(testbed, 3).leader == 1);
    REQUIRE(testbed.call(0, {{"MEMBERS", "REMOVE", "4"}}, kSecond).text == "1 2 3");
    testbed.sleep(kSecond);
    REQUIRE(testbed.id_on(3) == 0);

    cluster.schedule({.kind = FaultKind::pause, .at = testbed.now(), .duration = 60 * kSecond});
    testbed.sleep(2 * kSecond);
    testbed.call(1, {{"MEMBERS", "ADD", "4", "FORCE"}}, 300 * kMillisecond);
    cluster.start(3, cluster.launch(3));
    REQUIRE(serves_write_soon(testbed, 3));
    cluster.heal();
    testbed.sleep(5 * kSecond);
    CHECK(testbed.id_on(3) == 4);
  }
}

TEST_CASE("a server that has missed its removal exits, although another leader tells it") {
  Testbed testbed({.protocol = server_protocols().front(), .seed = 1});
  Cluster& cluster = testbed.cluster;
  cluster.found({{.election_ms = 100}, {}, {}});
  REQUIRE(serves_write_soon(testbed, 2));
  cluster.schedule({.kind = FaultKind::isolate, .at = testbed.now(), .duration = 60 * kSecond});
  testbed.sleep(2 * kSecond);
  REQUIRE(testbed.call(1, {{"MEMBERS", "REMOVE", "1"}}, kSecond).text == "2 3");
  testbed.sleep(20 * kSecond);  // What was sent to server 1 is lost with its connections.
  cluster.heal();
  CHECK(testbed.wait_for([&] { return testbed.id_on(0) == 0; }, 20 * kSecond));
}

// This is a limit that the manual states. A server that cannot write cannot remember where the others went.
TEST_CASE("a server that moves last needs --peers if it could not store the others' moves") {
  Testbed testbed({.protocol = server_protocols().front(), .seed = 1});
  Cluster& cluster = testbed.cluster;
  cluster.found({{}, {}});
  REQUIRE(serves_write_soon(testbed, 1));
  // The large writes use up the space that the WAL has reserved.
  cluster.schedule({.kind = FaultKind::full_disk, .at = testbed.now(), .duration = 60 * kSecond, .pick = 1});
  for (int write = 0; write < 3; ++write)
    testbed.call(0, {{"SET", "large", std::string(48'000, 'x')}}, 300 * kMillisecond);
  move_server(testbed, 0);
  REQUIRE(status_at(testbed, 1).members.front().connected);
  move_server(testbed, 1);
  cluster.heal();
  testbed.sleep(10 * kSecond);
  REQUIRE_FALSE(serves_write(testbed, 0));

  // A simulated machine omits its flags at every second start or so.
  CHECK(testbed.insist("a write", [&] {
    Launch launch = cluster.launch(1);
    launch.peers.front().port = cluster.address(0).port;
    cluster.crash(1);
    cluster.start(1, launch);
    testbed.sleep(2 * kSecond);
    return serves_write(testbed, 0);
  }));
}

TEST_CASE("SNAPSHOT does not name a file whose writer was killed just before its sync") {
  for (uint64_t seed = 0; seed < 40; ++seed) {
    CAPTURE(seed);
    Testbed testbed({.protocol = server_protocols().front(), .seed = seed});
    Cluster& cluster = testbed.cluster;
    cluster.found({{.retained_bytes = 0}});
    REQUIRE(serves_write_soon(testbed, 0));
    // Each snapshot file has its own checksums, so equal bytes mean that the server has not written another.
    const auto backup_bytes = [&] {
      const Backup file = cluster.back_up(0, testbed.call(0, {{"SNAPSHOT"}}, kSecond).text);
      return file ? *file : "";
    };
    const std::string first = backup_bytes();
    testbed.sleep(kSecond);
    cluster.schedule({.kind = FaultKind::kill,
                      .at = testbed.now(),
                      .duration = kSecond,
                      .trigger = Trigger::snapshot_end,
                      .seed = seed});
    cluster.schedule({.kind = FaultKind::failing_reads, .at = testbed.now(), .duration = kSecond / 2});
    for (int attempt = 0; attempt < 30 && backup_bytes() == first;) ++attempt;
    testbed.sleep(3 * kSecond);
    CHECK(cluster.is_durable(0, testbed.call(0, {{"SNAPSHOT"}}, kSecond).text));
  }
}

ServerReply open_library_session(Testbed& testbed, MachineId machine) {
  const auto outcome = std::make_shared<ServerReply>();
  testbed.connections.send(testbed.connections.open(machine, false, FrontEnd::library), {"SESSION"},
                           [outcome](const ServerReply& reply) { *outcome = reply; });
  testbed.sleep(5 * kSecond);
  return *outcome;
}

TEST_CASE("a founding member that has never started does not prevent sessions") {
  Testbed testbed({.protocol = server_protocols().front(), .seed = 1});
  testbed.cluster.found({{}, {}, {}});
  testbed.cluster.leave_out(2);
  while (testbed.id_on(0) == 0) testbed.sleep(10);
  CHECK(open_library_session(testbed, 0).type == ServerReply::Type::integer);
}

}  // namespace found_bugs_test
