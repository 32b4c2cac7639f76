// Membership changes that coincide with a join or with a change of the leader.
#include "running_cluster.h"

namespace membership_races_test {

using namespace running_cluster;

TEST_CASE(
    "the removal of a founder that never started is confirmed, and does not abandon a join at the same "
    "moment") {
  for_protocols_with(&ProtocolTraits::reconfigures, [](const Protocol<Payload>* protocol) {
    for (TimeUs offset = -30 * kMillisecond; offset <= 30 * kMillisecond; offset += kMillisecond) {
      CAPTURE(offset);
      RunningCluster test(protocol, 1, {{}, {}, {}});
      test.cluster.leave_out(2);
      test.write(0);
      test.write(1);
      decltype(test.send(0, {})) reply;
      test.after(30 * kMillisecond + offset, [&] { reply = test.send(1, {"MEMBERS", "REMOVE", "3"}); });
      test.sleep(30 * kMillisecond);
      const MachineId joiner = test.start_joiner(0);
      CHECK(test.wait_for([&] { return contains(test.voters(0), 4); }, 5 * kSecond));
      test.sleep(kSecond);
      CHECK(test.id_on(joiner) == 4);
      CHECK(test.wait_for([&] { return !reply->is_uncertain(); }, 2 * kSecond));
      CHECK((reply->type == workload::ServerReply::Type::error) == contains(test.voters(0), 3));
    }
  });
}

TEST_CASE("a join that loses its quorum is reported as unknown, because it may still take effect") {
  RunningCluster test(server_protocols().front(), 1, {{}, {}, {}});
  REQUIRE(test.insist("a leader", [&] { return test.call(0, {{"LEAD", "1"}}, kSecond).text == "1 2 3"; }));
  std::string error;
  test.on_exit = [&error](const Notice& notice) { error = notice.text; };
  for (const MachineId follower : {1, 2}) test.strike(FaultKind::pause, follower);
  test.start_joiner(0);
  REQUIRE(test.wait_for([&] { return !error.empty(); }, 20 * kSecond));
  INFO(error);
  CHECK(error.starts_with("it is unknown whether"));
  CHECK(error.find("timed out waiting for a quorum") != std::string::npos);
}

TEST_CASE("a joiner that freezes does not hold up a removal") {
  for_protocols_with(&ProtocolTraits::has_learners, [](const Protocol<Payload>* protocol) {
    for (const bool answers_first : {false, true}) {
      CAPTURE(answers_first);
      RunningCluster test(protocol, 1, {{}, {}, {}});
      test.write(0);
      const MachineId joiner = test.start_joiner(0);
      // With a slow disk, it is connected long before it has caught up.
      test.run_until([&] { return test.cluster.is_metadata_durable(joiner); });
      test.strike(FaultKind::slow_disk, joiner);
      test.run_until([&] { return test.status(joiner).leader != 0; });
      if (!answers_first) test.strike(FaultKind::pause, joiner);
      const auto reply = test.send(0, {"MEMBERS", "REMOVE", "3"});
      test.run_until([&] { return !contains(test.cluster.wanted(0), 3); });
      if (answers_first) test.strike(FaultKind::pause, joiner);
      test.sleep(5 * kSecond);
      CHECK(reply->text == "1 2");
      CHECK(test.voters(0) == 0b11);
    }
  });
}

TEST_CASE("a removal that needs a joiner for its majority waits while the joiner is down") {
  RunningCluster test(server_protocols().front(), 1, {{}, {}, {}});
  test.write(2);
  test.cluster.crash(2);
  test.write(0);
  const MachineId joiner = test.start_joiner(0);
  test.run_until([&] { return test.cluster.is_metadata_durable(joiner); });
  test.strike(FaultKind::slow_disk, joiner);
  test.run_until([&] { return test.status(joiner).leader != 0; });
  test.send(0, {"MEMBERS", "REMOVE", "2"});
  test.run_until([&] { return !contains(test.cluster.wanted(0), 2); });
  test.strike(FaultKind::kill, joiner);
  test.sleep(5 * kSecond);
  CHECK(serves_write(test, 0));
}

TEST_CASE("a server that was added again stays although it can reach only a deposed leader") {
  for_protocols_with(&ProtocolTraits::removed_must_stop, [](const Protocol<Payload>* protocol) {
    RunningCluster test(
        protocol, 1,
        {{.election_ms = 2'000}, {.election_ms = 1'000}, {.election_ms = 1'000}, {.election_ms = 1'000}});
    test.write(3);
    REQUIRE(test.call(0, {{"LEAD", "1"}}, kSecond).text == "1 2 3 4");
    REQUIRE(test.call(0, {{"MEMBERS", "REMOVE", "4"}}, kSecond).text == "1 2 3");
    REQUIRE(test.wait_for([&] { return test.id_on(3) == 0; }, 2 * kSecond));

    test.strike(FaultKind::isolate, 0);
    test.run_until([&] { return test.status(1).leader > 1; });
    test.send(1, {"MEMBERS", "ADD", "4", "FORCE"});
    test.run_until([&] { return contains(test.cluster.wanted(1), 4); });
    test.cluster.crash(1);
    test.cluster.crash(2);
    test.cluster.heal();
    test.cluster.start(3, test.cluster.launch(3));
    test.sleep(10 * kSecond);
    CHECK(test.id_on(3) == 4);
  });
}

TEST_CASE("a server that was added again stays, however long the cluster takes to admit it") {
  for_protocols_with(&ProtocolTraits::reconfigures, [](const Protocol<Payload>* protocol) {
    for (const bool saw_its_removal : {false, true}) {
      CAPTURE(saw_its_removal);
      RunningCluster test(protocol, 1, {{}, {}, {}});
      test.write(2);
      REQUIRE(test.call(0, {{"LEAD", "1"}}, 5 * kSecond).text == "1 2 3");
      if (!saw_its_removal) test.cluster.crash(2);
      REQUIRE(test.call(0, {{"MEMBERS", "REMOVE", "3"}}, 5 * kSecond).text == "1 2");
      REQUIRE(test.wait_for([&] { return test.id_on(2) == 0; }, 5 * kSecond));
      test.sleep(kSecond);  // The process takes a moment to end.
      test.send(0, {"MEMBERS", "ADD", "3"});
      test.run_until([&] { return contains(test.cluster.wanted(0), 3); });
      test.strike(FaultKind::pause, 1);
      test.cluster.start(2, test.cluster.launch(2));
      test.sleep(20 * kSecond);
      REQUIRE(test.id_on(2) == 3);
      test.cluster.heal();
      test.write(2);
    }
  });
}

TEST_CASE("a join outlasts a removal during which the joiner is silent, unless it is cancelled") {
  for_protocols_with(&ProtocolTraits::reconfigures, [](const Protocol<Payload>* protocol) {
    for (const bool is_cancelled : {false, true}) {
      CAPTURE(is_cancelled);
      RunningCluster test(protocol, 1, {{}, {}, {}});
      test.write(2);
      const MachineId joiner = test.start_joiner(0);
      test.run_until([&] { return test.id_on(joiner) != 0; });
      test.strike(FaultKind::pause, joiner);
      CHECK(test.call(0, {{"MEMBERS", "REMOVE", "3"}}, 10 * kSecond).text == "1 2");
      if (is_cancelled) CHECK(test.call(0, {{"MEMBERS", "REMOVE", "4"}}, 10 * kSecond).text == "1 2");
      test.cluster.heal();
      test.sleep(10 * kSecond);
      CHECK(test.voters(0) == (is_cancelled ? 0b0011 : 0b1011));
      CHECK(test.id_on(joiner) == (is_cancelled ? 0 : 4));
    }
  });
}

TEST_CASE("a join that never finishes does not keep a later member from serving WATCH") {
  RunningCluster test(server_protocols().front(), 1, {{}, {}, {}});
  test.write(0);
  const MachineId lost = test.start_joiner(0);
  test.run_until([&] { return contains(test.cluster.wanted(0), 4); });
  test.cluster.crash(lost);
  const MachineId joiner = test.start_joiner(0);
  test.write(joiner);
  test.sleep(kSecond);
  CHECK(test.call(joiner, {{"WATCH", "key"}}, kSecond).text == "OK");
}

TEST_CASE("a removed server stays until the configuration without it is committed") {
  for_protocols_with(&ProtocolTraits::reconfigures, [](const Protocol<Payload>* protocol) {
    for (uint64_t seed = 1; seed <= 10; ++seed) {
      CAPTURE(seed);
      RunningCluster test(protocol, seed, {{.election_ms = 2'000}, {.election_ms = 2'000}});
      test.write(0);
      REQUIRE(test.call(0, {{"LEAD", "1"}}, 5 * kSecond).text == "1 2");
      test.strike(FaultKind::slow_disk, 0);
      test.send(0, {"MEMBERS", "REMOVE", "2"});
      test.run_until([&] { return test.id_on(1) == 0; });
      test.cluster.crash(0);
      test.cluster.heal();
      test.cluster.start(0, test.cluster.launch(0));
      test.write(0);
    }
  });
}

}  // namespace membership_races_test
