// Whole servers behind relays, and connections that are open but carry nothing.
#include "running_cluster.h"

namespace partial_connectivity_test {

using namespace running_cluster;

TEST_CASE("a server two relays from the leader is served, also after its relays have compacted their logs") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    if (!protocol->info().supports.relay) continue;
    RunningCluster test(protocol, 1,
                        std::vector<ServerSettings>(5, {.snapshot_bytes = 1'500, .retained_bytes = 0}));
    test.write(4);
    REQUIRE(test.call(0, {{"LEAD", "1"}}, 5 * kSecond).type == ServerReply::Type::status);
    test.sleep(kSecond);
    // Only these links remain: 2 - 1 - 3 - 4 - 5. Server 4 misses the leader and, unless it is calm, takes
    // over.
    for (const auto& [near, far] : {std::pair{0, 3}, {0, 4}, {1, 2}, {1, 3}, {1, 4}, {2, 4}}) {
      test.cluster.cut(near, far);
      test.cluster.cut(far, near);
    }
    test.sleep(5 * kSecond);
    const bool is_calm = std::string_view(protocol->info().id) == "omnipaxos-calm";
    const ServerId leader = is_calm ? 1 : 4;
    const MachineId farthest = is_calm ? 4 : 1;
    const MachineId its_relay = is_calm ? 3 : 0;
    REQUIRE(test.status(2).leader == leader);
    test.cluster.crash(farthest);
    for (int i = 0; i < 100; ++i) test.call(leader - 1, {{"INCR", "count"}}, kSecond);
    const uint64_t installed_before = test.count("host: snapshot_installed");
    test.cluster.start(farthest, test.cluster.launch(farthest));
    test.write(farthest);
    CHECK(test.call(farthest, {{"INCR", "count"}}, kSecond).number == 101);
    CHECK(test.call(farthest, {{"GET", "count"}}, kSecond).text == "101");
    CHECK(test.status(farthest).leader == leader);
    CHECK(test.status(farthest).length < test.status(farthest).applied);
    CHECK(test.count("host: snapshot_installed") > installed_before);

    // What it has fetched is not in its log, so it fetches it again after a crash.
    test.cluster.crash(farthest);
    test.sleep(kSecond);
    test.cluster.start(farthest, test.cluster.launch(farthest));
    test.write(farthest);
    CHECK(test.call(farthest, {{"INCR", "count"}}, kSecond).number == 102);

    // Each fetched snapshot replaces the previous one, also at the server that passes it on.
    for (int pass = 0; pass < 6; ++pass) {
      const uint64_t installed = test.count("host: snapshot_installed");
      for (int i = 0; i < 100; ++i) test.call(leader - 1, {{"INCR", "other"}}, kSecond);
      test.write(farthest);
      REQUIRE(test.count("host: snapshot_installed") > installed);
      if (pass % 2 == 0) continue;
      test.cluster.crash(farthest);
      test.cluster.start(farthest, test.cluster.launch(farthest));
    }
    test.write(farthest);
    test.sleep(kSecond);
    for (const MachineId machine : {its_relay, farthest})
      CHECK_MESSAGE(test.cluster.count_snapshots(machine) <= 2, machine);
    test.cluster.heal();
    CHECK(test.wait_for([&] { return test.status(farthest).length >= test.status(leader - 1).length; },
                        10 * kSecond));
    test.write(farthest);
    CHECK(test.call(farthest, {{"GET", "count"}}, kSecond).text == "102");
  }
}

TEST_CASE("a removed server exits although it has no link to the leader") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    if (!protocol->info().supports.relay) continue;
    RunningCluster test(protocol, 1, {{}, {}, {}});
    test.write(0);
    const MachineId joiner = test.start_joiner(0);
    test.write(joiner);
    REQUIRE(test.call(0, {{"LEAD", "1"}}, 5 * kSecond).type == ServerReply::Type::status);
    for (MachineId other = 0; other < 2; ++other) {
      test.cluster.cut(other, joiner);
      test.cluster.cut(joiner, other);
    }
    test.send(0, {"MEMBERS", "REMOVE", "4"});
    CHECK(test.wait_for([&] { return test.id_on(joiner) == 0; }, 10 * kSecond));
  }
}

TEST_CASE("a peer that acknowledges nothing is not shown as connected, and an idle one is") {
  for_protocols_with(&ProtocolTraits::keeps_disks, [](const Protocol<Payload>* protocol) {
    RunningCluster test(protocol, 1, {{}, {}, {}});
    test.write(0);
    test.strike(FaultKind::pause, 2);
    test.sleep(13 * kSecond);
    const auto is_shown_wrongly = [&] {
      const std::vector<NodeStatus::Member> members = test.status(0).members;
      return !members.at(1).connected || members.at(2).connected || !members.at(2).problem.empty();
    };
    CHECK_FALSE(test.wait_for(is_shown_wrongly, 25 * kSecond));
    test.cluster.heal();
    test.write(2);
    CHECK(test.wait_for([&] { return test.status(0).members.at(2).connected; }, 2 * kSecond));
  });
}

}  // namespace partial_connectivity_test
