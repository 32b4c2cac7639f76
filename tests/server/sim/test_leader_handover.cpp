// A leader that stops or is removed hands over to a server that answers.
#include <algorithm>

#include "running_cluster.h"

namespace leader_handover_test {

using namespace running_cluster;

/// Five servers whose election timeout is much longer than a handover may take.
struct SlowElections : RunningCluster {
  static constexpr uint32_t kElectionMs = 4'000;

  SlowElections(const Protocol<Payload>* protocol, uint64_t seed)
      : RunningCluster(protocol, seed, std::vector<ServerSettings>(5, {.election_ms = kElectionMs})) {
    for (MachineId machine = 0; machine < 5; ++machine) write(machine);
    REQUIRE(insist("the election", [&] { return has_stable_leader(); }));
    leader = status(0).leader - 1;
    for (MachineId machine = 0; machine < 5; ++machine)
      if (machine != leader) followers.push_back(machine);
  }

  /// Returns the leader that all servers name, or 0.
  [[nodiscard]] ServerId agreed_leader() const {
    for (MachineId machine = 1; machine < 5; ++machine)
      if (status(machine).leader != status(0).leader) return 0;
    return status(0).leader;
  }
  /// With ballot leader election, a round that began before the servers agreed can still depose the leader.
  bool has_stable_leader() {
    const ServerId agreed = agreed_leader();
    if (agreed == 0) return false;
    sleep(2 * kMillisecond * kElectionMs);
    return agreed_leader() == agreed;
  }

  bool serves_write_besides(MachineId frozen) {
    return call(followers[followers[0] == frozen ? 1 : 0], {{"SET", "a", "1"}}, kSecond / 2).text == "OK";
  }
  /// Returns whether the leader exits, and a follower other than `frozen` serves a write soon afterwards.
  bool hands_over(MachineId frozen) {
    return wait_for([&] { return id_on(leader) == 0; }, 1'500 * kMillisecond) && serves_write_besides(frozen);
  }

  MachineId leader = 0;
  std::vector<MachineId> followers;
};

TEST_CASE("SIGTERM: the leader avoids a follower that has just frozen, is cut off or cannot write") {
  for_protocols_with(&ProtocolTraits::has_log, [](const Protocol<Payload>* protocol) {
    for (const FaultKind kind : {FaultKind::pause, FaultKind::isolate, FaultKind::slow_disk}) {
      for (size_t victim = 0; victim < 4; ++victim) {
        CAPTURE(name_of(kind));
        CAPTURE(victim);
        SlowElections test(protocol, victim);
        test.strike(kind, test.followers[victim]);
        test.sleep(10);
        test.cluster.stop(test.leader);
        CHECK(test.hands_over(test.followers[victim]));
        CHECK(test.status(test.followers[(victim + 1) % 4]).leader != test.followers[victim] + 1);
      }
    }
  });
}

TEST_CASE("SIGTERM: the leader chooses again if its successor freezes during the handover") {
  for_protocols_with(&ProtocolTraits::has_log, [](const Protocol<Payload>* protocol) {
    // An undisturbed run shows who succeeds, and when the old leader has seen that one commit an entry.
    SlowElections rehearsal(protocol, 1);
    const TimeUs began = rehearsal.now();
    rehearsal.cluster.stop(rehearsal.leader);
    rehearsal.run_until([&] { return rehearsal.id_on(rehearsal.leader) == 0; });
    const TimeUs duration = rehearsal.now() - began;
    REQUIRE(rehearsal.hands_over(rehearsal.leader));
    const MachineId successor = rehearsal.status(rehearsal.followers[0]).leader - 1;

    constexpr int kMoments = 20;
    for (int moment = 0; moment < kMoments; ++moment) {
      CAPTURE(moment);
      SlowElections test(protocol, 1);
      test.cluster.stop(test.leader);
      test.sleep(duration * moment / kMoments);
      // Once it has won, it is a leader like any other, and its followers wait for their timeouts.
      if (test.status(successor).leader == successor + 1) break;
      test.strike(FaultKind::pause, successor);
      CHECK(test.hands_over(successor));
    }
  });
}

TEST_CASE(
    "SIGTERM: neither the leader nor a write waits for a timeout if the servers switch at different times") {
  for_protocols_with(&ProtocolTraits::has_log, [](const Protocol<Payload>* protocol) {
    for (uint64_t seed = 0; seed < 12; ++seed) {
      CAPTURE(seed);
      SlowElections test(protocol, seed);
      test.cluster.stop(test.leader);
      std::vector<std::shared_ptr<ServerReply>> replies;
      // Short pauses make a follower find the messages of two configurations together.
      for (size_t step = 0; step < 24 && test.id_on(test.leader) != 0; ++step) {
        const MachineId follower = test.followers[(seed + step) % 4];
        test.cluster.schedule(
            {.kind = FaultKind::pause, .at = test.now(), .duration = 10 * kMillisecond, .pick = follower});
        replies.push_back(test.send(follower, {"SET", "a", "1"}));
        test.sleep(3 * kMillisecond);
      }
      test.sleep(kSecond / 2);
      CHECK(test.id_on(test.leader) == 0);
      CHECK(std::ranges::all_of(replies, [](const auto& reply) { return reply->text == "OK"; }));
    }
  });
}

TEST_CASE("a leader that is removed hands over first, and confirms its own removal") {
  for_protocols_with(&ProtocolTraits::reconfigures, [](const Protocol<Payload>* protocol) {
    for (size_t victim = 0; victim < 4; ++victim) {
      CAPTURE(victim);
      SlowElections test(protocol, victim);
      test.strike(FaultKind::pause, test.followers[victim]);
      const auto reply = test.send(test.leader, {"MEMBERS", "REMOVE", concat(test.leader + 1)});
      for (int write = 0; write < 10; ++write) {
        CHECK(test.serves_write_besides(test.followers[victim]));
        test.sleep(100 * kMillisecond);
      }
      CHECK(reply->type == ServerReply::Type::status);
      CHECK(test.wait_for([&] { return test.id_on(test.leader) == 0; }, 20 * kSecond));
    }
  });
}

TEST_CASE("LEAD refuses a frozen server, so writes continue") {
  for_protocols_with(&ProtocolTraits::reconfigures, [](const Protocol<Payload>* protocol) {
    SlowElections test(protocol, 1);
    test.strike(FaultKind::pause, test.followers[0]);
    const auto reply = test.send(test.leader, {"LEAD", concat(test.followers[0] + 1)});
    test.sleep(100 * kMillisecond);
    CHECK(test.call(test.leader, {{"SET", "a", "1"}}, kSecond / 2).text == "OK");
    test.sleep(3 * kSecond);
    CHECK(reply->is_error("TRYAGAIN"));
  });
}

}  // namespace leader_handover_test
