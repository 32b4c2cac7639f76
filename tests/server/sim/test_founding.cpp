// A new cluster's founders agree before they serve, and then refuse every other data directory.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "running_cluster.h"
#include "tests/text.h"

namespace founding_test {

using namespace running_cluster;
using native::HostPath;

/// The founders of a cluster, none of which has started. Server N runs on machine N - 1.
struct Founders : Testbed {
  explicit Founders(size_t count = 3, const Protocol<Payload>* protocol = server_protocols().front(),
                    uint64_t seed = 1)
      : Testbed({.protocol = protocol, .seed = seed, .trace = true}) {
    cluster.found(std::vector<ServerSettings>(count));
    for (MachineId machine = 0; machine < count; ++machine) cluster.crash(machine);
    on_exit = [this](const Notice& notice) {
      if (notice.exit != Exit::crashed) exits += notice.text + "\n";
    };
  }

  void start(const std::vector<MachineId>& machines, const std::vector<ServerId>& without = {}) {
    for (const MachineId machine : machines) {
      Launch launch = cluster.launch(machine);
      launch.found_without = without;
      cluster.start(machine, launch);
    }
  }
  void switch_directories(const std::vector<MachineId>& machines, const std::vector<ServerId>& without = {}) {
    for (const MachineId machine : machines) cluster.switch_directory(machine);
    start(machines, without);
  }
  void write(MachineId machine) {
    REQUIRE(insist("a write", [&] {
      return call(machine, {{"SET", "day", "monday"}}, kSecond).text == "OK";
    }));
  }
  /// Returns the first answer to a read, or else the last error after a few seconds.
  ServerReply read(MachineId machine) {
    ServerReply reply;
    wait_for(
        [&] {
          return (reply = call(machine, {{"GET", "day"}}, 3 * kSecond)).type != ServerReply::Type::broken &&
                 reply.type != ServerReply::Type::error;
        },
        5 * kSecond);
    return reply;
  }
  /// Adds a server to a cluster that has taken a write.
  MachineId join() {
    const MachineId joiner = cluster.add_machine();
    cluster.start(joiner, {.join = cluster.address(0)});
    REQUIRE(read(joiner).text == "monday");
    return joiner;
  }
  /// Writes for long enough that the servers store each other's positions.
  void keep_writing(MachineId machine, int writes = 4) {
    for (int count = 0; count < writes; ++count) {
      sleep(500 * kMillisecond);
      write(machine);
    }
  }
  bool refuses(MachineId machine) { return read(machine).is_transient_refusal(); }
  [[nodiscard]] bool takes_part(MachineId machine) const {
    return cluster.paths(machine)[HostPath::founded] != 0;
  }

  std::string exits;
};

TEST_CASE("founding: a majority waits for the last founder, and says so") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    CAPTURE(std::string(protocol->info().id));
    Founders rig(3, protocol);
    rig.start({0, 1});
    const ServerReply reply = rig.read(0);
    CHECK(reply.is_transient_refusal());
    CHECK(includes(reply.text, "waiting for server 3"));
    CHECK(includes(rig.cluster.log(), "--found-without"));
    if (protocol->info().traits.has_log) {
      CHECK(rig.call(0, {{"READONLY"}, {"GET", "day"}}, kSecond).is_transient_refusal());
      CHECK(rig.call(0, {{"SNAPSHOT", "LOCAL"}}, kSecond).is_transient_refusal());
    }
    rig.start({2});
    rig.write(0);
  }
}

TEST_CASE("founding: a majority in wrong directories serves nothing, and can be put back") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    for (const bool third_runs : {true, false}) {
      CAPTURE(std::string(protocol->info().id));
      CAPTURE(third_runs);
      Founders rig(3, protocol);
      rig.start({0, 1, 2});
      rig.write(0);
      if (!third_runs) rig.cluster.crash(0);
      rig.switch_directories({1, 2});
      CHECK(rig.refuses(1));
      rig.start({0});
      CHECK(rig.refuses(2));
      CHECK_FALSE(includes(rig.cluster.log(), "different cluster"));
      CHECK(includes(rig.cluster.log(), "is the wrong data directory") == !third_runs);
      rig.switch_directories({1, 2});
      CHECK(rig.read(1).text == "monday");
      CHECK(rig.exits == "");
    }
  }
}

TEST_CASE(
    "founding: a founder that crashed as the others began to serve protects them, and finishes with one") {
  int unfinished = 0;
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    CAPTURE(seed);
    Founders rig(3, server_protocols().front(), seed);
    rig.start({0, 1, 2});
    while (!rig.takes_part(0) && rig.now() < 10 * kSecond) rig.sleep(50);
    unfinished += rig.takes_part(2) ? 0 : 1;
    rig.cluster.crash(2);
    rig.write(0);

    rig.switch_directories({0, 1});
    rig.start({2});
    CHECK(rig.refuses(0));
    rig.cluster.crash(1);
    rig.switch_directories({0});
    CHECK(rig.read(2).text == "monday");
  }
  CHECK(unfinished > 0);
}

TEST_CASE("founding: a founder may change its directory until all have met") {
  Founders rig;
  rig.start({0, 1});
  rig.sleep(kSecond);
  rig.switch_directories({1});
  rig.sleep(kSecond);
  rig.start({2});
  rig.write(1);
}

TEST_CASE("founding: a founder that was left out takes part once every member knows its directory") {
  Founders rig;
  rig.start({0, 1}, {3});
  rig.write(0);
  rig.cluster.crash(1);
  rig.start({2});
  CHECK(includes(rig.read(2).text, "waiting for server 2"));
  rig.start({1});
  CHECK(rig.read(2).text == "monday");

  rig.cluster.crash(0);
  rig.switch_directories({2});
  CHECK(rig.refuses(2));
}

TEST_CASE("founding: a founder that was left out does not wait for a member that has been replaced") {
  Founders rig;
  rig.start({0, 1}, {3});
  rig.write(0);
  rig.join();
  REQUIRE(rig.insist("the removal", [&] {
    rig.call(0, {{"MEMBERS", "REMOVE", "2"}}, 5 * kSecond);
    return ids_of(rig.cluster.status(0).value().members) == 0b1101;
  }));
  rig.cluster.crash(1);
  rig.start({2});
  CHECK(rig.read(2).text == "monday");
}

TEST_CASE("founding: a founder that was left out can do without a dead server that has joined") {
  Founders rig;
  rig.start({0, 1}, {3});
  rig.write(0);
  rig.cluster.crash(rig.join());
  rig.start({2});
  CHECK(includes(rig.read(2).text, "waiting for server 4 to meet it"));
  CHECK(includes(rig.cluster.log(), "restart this server with its ID in --found-without"));
  rig.cluster.crash(2);
  rig.start({2}, {4});
  CHECK(rig.read(2).text == "monday");
}

TEST_CASE("founding: only a minority of the other founders can be left out") {
  for (const auto& [without, error] :
       {std::pair<std::vector<ServerId>, const char*>{{2, 3}, "leave a majority"},
        {{1}, "names server 1"},
        {{kMaxServerId + 1}, "only other servers"}}) {
    Founders rig;
    rig.start({0}, without);
    rig.sleep(kSecond);
    CHECK(includes(rig.exits, error));
  }
}

TEST_CASE("founding: a running server that was left out prevents a second cluster") {
  Founders rig;
  rig.start({0, 1, 2});
  rig.write(0);
  rig.switch_directories({0, 1}, {3});
  CHECK(includes(rig.read(0).text, "known with another data directory at server 3"));
}

TEST_CASE("founding: a running server that has joined prevents its only founder's second cluster") {
  Founders rig(1);
  rig.start({0});
  rig.write(0);
  rig.join();
  rig.cluster.stop(0);
  rig.sleep(10 * kSecond);
  rig.switch_directories({0});
  CHECK(includes(rig.read(0).text, "known with another data directory at server 2"));
  rig.switch_directories({0});
  CHECK(rig.read(0).text == "monday");
}

TEST_CASE("founding: a running server prevents a second cluster with other members, or from a backup") {
  for (const bool restores : {true, false}) {
    CAPTURE(restores);
    Founders rig(1);
    rig.start({0});
    rig.write(0);
    Launch wrong = rig.cluster.launch(0);
    if (restores) {
      wrong.restore = rig.cluster.back_up(0, rig.call(0, {{"SNAPSHOT"}}, 5 * kSecond).text);
      REQUIRE(wrong.restore);
    }
    rig.join();
    if (!restores)
      wrong.peers.push_back({3, "127.0.0.1", rig.cluster.address(rig.cluster.add_machine()).port});
    rig.cluster.stop(0);
    rig.sleep(10 * kSecond);
    rig.cluster.switch_directory(0);
    rig.cluster.start(0, wrong);
    CHECK(includes(rig.read(0).text, "known with another data directory at server 2"));
    CHECK_FALSE(includes(rig.cluster.log(), "stop server 2 and"));
  }
}

TEST_CASE("founding: a directory of another cluster with the same IDs and addresses is refused") {
  Founders rig;
  rig.start({0, 1, 2});
  rig.write(0);
  rig.switch_directories({0, 1, 2});
  REQUIRE(rig.read(0).type == ServerReply::Type::null);
  rig.switch_directories({0});
  CHECK(rig.refuses(0));
  CHECK(includes(rig.cluster.log(), "stop server 1 and keep its data directory"));
  CHECK_FALSE(includes(rig.cluster.log(), "empty"));
  rig.switch_directories({1});
  CHECK(rig.read(0).text == "monday");
  CHECK(rig.refuses(2));
}

TEST_CASE("founding: an older copy of a directory stops at every start, and the current one never does") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    for (const bool peers_restart : {true, false}) {
      CAPTURE(std::string(protocol->info().id));
      CAPTURE(peers_restart);
      Founders rig(3, protocol);
      rig.start({0, 1, 2});
      rig.write(2);
      rig.cluster.copy_directory(2);
      rig.keep_writing(2);
      rig.cluster.switch_directory(2);
      if (peers_restart) {
        for (const MachineId machine : {0, 1}) rig.cluster.crash(machine);
        rig.start({0, 1});
      }
      for (size_t start = 1; start <= 6; ++start) {
        rig.start({2});
        rig.sleep(2 * kSecond);
        CHECK(occurrences(rig.exits, "is an older copy") == start);
      }
      rig.exits.clear();
      rig.switch_directories({2});
      CHECK(rig.read(2).text == "monday");
      CHECK(rig.exits == "");
    }
  }
}

TEST_CASE("founding: a copy that a peer has not noticed does not lock out the current directory") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    CAPTURE(std::string(protocol->info().id));
    Founders rig(3, protocol);
    rig.start({0, 1, 2});
    rig.keep_writing(2);
    rig.sleep(kSecond);
    rig.cluster.copy_directory(2);
    rig.switch_directories({2});
    for (int start = 0; start < 3; ++start) {
      rig.sleep(20 * kMillisecond);
      rig.cluster.crash(2);
      rig.start({2});
    }
    rig.sleep(100 * kMillisecond);
    rig.switch_directories({2});
    CHECK(rig.read(2).text == "monday");
    CHECK(rig.exits == "");
  }
}

TEST_CASE("founding: a majority of older copies stops when the current directory returns, and is kept") {
  for_protocols_with(&ProtocolTraits::has_log, [](const Protocol<Payload>* protocol) {
    Founders rig(3, protocol);
    rig.start({0, 1, 2});
    rig.write(0);
    for (const MachineId machine : {1, 2}) rig.cluster.copy_directory(machine);
    rig.keep_writing(0);
    rig.cluster.crash(0);
    rig.switch_directories({1, 2});
    rig.keep_writing(1, 10);
    rig.start({0});
    rig.sleep(2 * kSecond);
    CHECK(occurrences(rig.exits, "is an older copy") == 2);

    // They have committed more than the current directories, so their positions no longer give them away.
    rig.start({1, 2});
    rig.sleep(2 * kSecond);
    CHECK(occurrences(rig.exits, "is an older copy") == 4);

    // The copies hold the only record of the writes that they have acknowledged.
    rig.cluster.crash(0);
    rig.start({1});
    rig.sleep(kSecond);
    CHECK(rig.call(1, {{"SNAPSHOT", "LOCAL"}}, 5 * kSecond).type == ServerReply::Type::string);

    rig.exits.clear();
    rig.switch_directories({1, 2});
    rig.start({0});
    CHECK(rig.read(1).text == "monday");
    CHECK(rig.exits == "");
  });
}

}  // namespace founding_test
