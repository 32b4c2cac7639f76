// The checks that watch a running cluster must fail when it is broken behind their back.
#include <doctest/doctest.h>

#include <string>
#include <string_view>

#include "node/store/commands.h"
#include "node_simulation/workload/backup_tasks.h"
#include "node_simulation/workload/membership_tasks.h"
#include "node_simulation/workload/store_agreement.h"
#include "protocols.h"

namespace cluster_checks_test {

using namespace paxoscope;
using namespace paxoscope::native::sim;
using namespace paxoscope::native::sim::workload;

/// Three servers that have served a write.
struct RunningCluster {
  RunningCluster() { found(); }

  void found() {
    const MachineId first = testbed.cluster.found(played.servers);
    inventory.found({first, first + 1, first + 2});
    REQUIRE(membership.wait_until_settled());
    REQUIRE(testbed.insist("a write", [&] { return serves_write(testbed, first); }));
  }
  /// Replaces the cluster with an empty one, as a restore that lost everything would.
  void replace_with_empty_cluster() {
    for (const ServerEntry* server : inventory.members()) testbed.cluster.crash(server->machine);
    found();
  }
  [[nodiscard]] std::string verdict() const {
    const std::optional<Failure>& failure = testbed.failure();
    return failure ? concat(info_of(failure->check).id, ": ", failure->text) : "holds";
  }

  ServerCase played{.protocol = server_protocols().front(), .servers = {{}, {}, {}}};
  Testbed testbed{{.protocol = played.protocol, .seed = 1}};
  Inventory inventory{testbed};
  HistoryRecorder recorder{testbed, false};
  SessionClients sessions{testbed, inventory, recorder, FrontEnd::redis};
  MembershipTasks membership{played, testbed, inventory};
};

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a cluster without a majority stalls") {
  testbed.cluster.crash(1);
  testbed.cluster.crash(2);
  CHECK_FALSE(testbed.insist("a write", [&] { return serves_write(testbed, 0); }));
  CHECK(verdict() == "progress: a write did not finish in 40 s without faults");
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a server must start from its data directory") {
  Launch launch = testbed.cluster.launch(1);
  testbed.cluster.crash(1);
  testbed.sleep(kMillisecond);
  launch.id = 3;
  testbed.cluster.start(1, launch);
  testbed.sleep(kSecond);
  CHECK(verdict().starts_with("recovery: server 2 stopped or refused to start"));
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: only the operator's servers may leave") {
  SUBCASE("the operator removes one") {
    membership.perform({.action = Action::remove, .server = 2});
    testbed.sleep(2 * kSecond);
    CHECK(inventory.voter_ids() == 0b011);
    CHECK(verdict() == "holds");
  }
  SUBCASE("somebody else does") {
    testbed.call(0, {{"MEMBERS", "REMOVE", "3"}}, kSecond);
    testbed.sleep(2 * kSecond);
    CHECK(verdict().starts_with("membership: server 3 left the cluster although nobody removed it"));
  }
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a removal without a majority must be refused") {
  SUBCASE("it is") {
    membership.perform({.action = Action::unsafe_remove});
    CHECK(verdict() == "holds");
    CHECK(inventory.voter_ids() == 0b111);
  }
  SUBCASE("the stopped server returns unnoticed, so it is not") {
    testbed.after(100 * kMillisecond, [this] {
      for (MachineId machine = 0; machine < 3; ++machine)
        testbed.cluster.start(machine, testbed.cluster.launch(machine));
    });
    membership.perform({.action = Action::unsafe_remove});
    CHECK(verdict().starts_with("membership: "));
  }
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a backup must be complete and restorable") {
  const ServerReply path = testbed.call(0, {{"SNAPSHOT"}}, kSecond);
  const Backup file = testbed.cluster.back_up(0, path.text);
  REQUIRE(file != nullptr);
  CHECK(is_complete(file));
  CHECK_FALSE(is_complete(std::make_shared<const std::string>(file->substr(0, file->size() - 1))));

  Launch launch = testbed.cluster.launch(0);
  testbed.cluster.crash(0);
  testbed.sleep(kMillisecond);
  launch.restore = file;
  testbed.cluster.start(0, launch);
  testbed.sleep(3 * kSecond);
  CHECK(verdict().starts_with("backup: server 1 refused to restart with --restore"));
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a session must not be forgotten") {
  sessions.write({.action = Action::once});
  REQUIRE(testbed.insist("a write in a session", [&] { return sessions.is_idle(); }));
  replace_with_empty_cluster();
  sessions.write({.action = Action::once});
  testbed.sleep(3 * kSecond);
  CHECK(verdict().starts_with("exactly-once: the session "));
  CHECK(verdict().ends_with(" was forgotten"));
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a session ID must not be issued twice") {
  sessions.open(0, testbed.connections.open(0), 8);
  testbed.sleep(kSecond);
  CHECK(verdict() == "holds");
  replace_with_empty_cluster();
  sessions.open(0, testbed.connections.open(3), 8);
  testbed.sleep(kSecond);
  CHECK(verdict().starts_with("exactly-once: the session ID "));
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a reply must fit its command") {
  const auto handle = recorder.invoke(0, 0, {{Access::Kind::append, 0, "1,"}});
  const ServerReply reply = testbed.call(0, {{"APPEND", "l1"}}, kSecond);
  CHECK_FALSE(recorder.complete(handle, reply, {&reply}));
  CHECK(
      verdict().starts_with("reply: operation 1 (APPEND l1 1 at server 1) got the error \"ERR wrong number"));
}

TEST_CASE_FIXTURE(RunningCluster, "cluster checks: a server sends only replies, and only to commands") {
  CHECK(testbed.connections.receive(testbed.connections.open(0), "+O").has_value());
  CHECK_FALSE(testbed.connections.receive(testbed.connections.open(0), "+OK\r\n").has_value());
  CHECK_FALSE(testbed.connections.receive(testbed.connections.open(0), "$1\r\nab\r\n").has_value());
}

TEST_CASE("cluster checks: a reply can arrive in any pieces") {
  const std::string_view whole = "*3\r\n$2\r\n\r\n\r\n_\r\n%1\r\n+key\r\n:-7\r\n";
  ServerReply reply;
  for (size_t size = 0; size < whole.size(); ++size) {
    std::string_view part = whole.substr(0, size);
    CHECK(parse_reply(part, reply) == ReplyParse::incomplete);
    CHECK(part.size() == size);
  }
  std::string_view rest = whole;
  REQUIRE(parse_reply(rest, reply) == ReplyParse::complete);
  CHECK(rest.empty());
  CHECK(reply.elements.at(0).text == "\r\n");
  CHECK(reply.elements.at(1).type == ServerReply::Type::null);
  CHECK(reply.elements.at(2).elements.at(1).number == -7);
}

TEST_CASE("cluster checks: stores agree at equal positions") {
  native::StoreState first, second;
  first.values.put("r1", "1");
  second.values.put("r1", "2");
  first.position = 5;
  second.position = 6;
  StoreAgreement agreement;
  CHECK_FALSE(agreement.observe(1, first).has_value());
  CHECK_FALSE(agreement.observe(2, second).has_value());
  CHECK_FALSE(agreement.observe(3, first).has_value());
  second.position = 5;
  CHECK(agreement.observe(2, second) == "server 2's store differs from server 1's at position 5");
}

}  // namespace cluster_checks_test
