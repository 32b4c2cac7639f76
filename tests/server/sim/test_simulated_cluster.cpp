// Whole servers run on the simulated machines, recover from every kind of fault, and repeat their runs.
#include <doctest/doctest.h>

#include <algorithm>
#include <future>
#include <string>
#include <vector>

#include "node_simulation/machine/cluster.h"
#include "node_simulation/machine/simulation.h"
#include "protocols.h"
#include "trace/trace_reader.h"

namespace test_simulated_cluster {

using namespace paxoscope;
using namespace paxoscope::native::sim;

/// Three servers. It uses no doctest macro, so that it can run on another thread.
struct Rig {
  explicit Rig(const ClusterOptions& options) : cluster(options) { cluster.found({{}, {}, {}}); }

  void run_for(TimeUs duration) {
    for (const TimeUs end = cluster.now() + duration; const auto notice = cluster.run_until(end);) {
      if (notice->kind == Notice::Kind::received) replies += notice->text;
      if (notice->kind == Notice::Kind::exited) exits.push_back(notice->exit);
      if (notice->kind == Notice::Kind::assertion) failures += notice->text;
      if (notice->kind == Notice::Kind::exited && notice->exit == Exit::failed) failures += notice->text;
    }
  }
  /// Sends an inline command on a new connection, and returns what has arrived after `wait`.
  std::string ask(MachineId machine, const std::string& command, TimeUs wait = kSecondUs / 2) {
    const ConnectionId connection = cluster.connect(machine);
    cluster.send(connection, command + "\r\n");
    replies.clear();
    run_for(wait);
    cluster.disconnect(connection);
    return replies;
  }
  void write_for_a_while() {
    for (MachineId i = 0; i < 30; ++i) ask(i % 3, "SET other " + std::to_string(i), 50 * kMillisecondUs);
  }
  [[nodiscard]] uint64_t count(const std::string& name) const {
    const std::vector<Counter> counters = cluster.counters();
    return std::ranges::find(counters, name, &Counter::name)->count;
  }

  Cluster cluster;
  std::string replies, failures;
  std::vector<Exit> exits;
};

struct Recording {
  uint64_t hash = 0;
  std::string trace, log;
};

Recording play(const ClusterOptions& options) {
  Rig rig(options);
  Rng random(options.seed);
  for (const Fault& fault : draw_faults(random, 6, 0, kSecondUs)) rig.cluster.schedule(fault);
  rig.run_for(kSecondUs);
  rig.write_for_a_while();
  return {rig.cluster.hash(), rig.cluster.trace(), rig.cluster.log()};
}

TEST_CASE("simulated cluster: a seed gives the same run on any thread, and recording does not change it") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    CAPTURE(protocol->info().id);
    const ClusterOptions recorded{.protocol = protocol, .seed = 5, .trace = true};
    auto elsewhere = std::async(std::launch::async, play, recorded);
    const Recording first = play(recorded);
    const Recording second = elsewhere.get();
    CHECK(first.hash == second.hash);
    CHECK((first.trace == second.trace));
    CHECK(first.log == second.log);
    CHECK(play({.protocol = protocol, .seed = 5}).hash == first.hash);
    CHECK(play({.protocol = protocol, .seed = 6}).hash != first.hash);

    traces::TextPool texts;
    traces::TraceReader reader(texts);
    const NamedText file{"run.jsonl", first.trace};
    const auto parts = reader.read_files({&file, 1});
    REQUIRE_MESSAGE(parts, parts.error().text);
    CHECK(reader.warnings().empty());
    CHECK(parts->front().header.servers == 0b111);
    CHECK(std::ranges::count(parts->front().lines, traces::LineKind::receive, &traces::TraceLine::kind) > 20);
  }
}

TEST_CASE("simulated cluster: every kind of fault takes effect, ends by itself, and loses no write") {
  for (size_t i = 0; i < kFaultKinds; ++i) {
    const auto kind = static_cast<FaultKind>(i);
    const std::string name(name_of(kind));
    CAPTURE(name);
    Rig rig({.protocol = server_protocols().front(), .seed = i});
    rig.run_for(2 * kSecondUs);
    REQUIRE(rig.ask(0, "SET x 1") == "+OK\r\n");
    for (MachineId machine = 0; machine < 9; ++machine) rig.cluster.connect(machine % 3);
    const TimeUs at = rig.cluster.now() + 100 * kMillisecondUs;
    rig.cluster.schedule(
        {.kind = kind, .at = at, .duration = kSecondUs, .victim = Victim::leader, .seed = 3});
    rig.write_for_a_while();
    rig.run_for(6 * kSecondUs);
    CHECK(rig.count("fault: " + name) == 1);
    // A read error stops a server only if it strikes while the server lists its files to replace one.
    if (kind != FaultKind::failing_reads) CHECK(rig.exits.empty() == (kind > FaultKind::failing_disk));
    for (MachineId machine = 0; machine < 3; ++machine) CHECK(rig.ask(machine, "GET x") == "$1\r\n1\r\n");
    CHECK(rig.failures == "");
  }
}

TEST_CASE("simulated cluster: an aimed fault waits for its moment, and heal() restarts its victim") {
  Rig rig({.protocol = server_protocols().front(), .seed = 1});
  const TimeUs forever = 1'000 * kSecondUs;
  rig.cluster.schedule({.duration = forever, .trigger = Trigger::snapshot_end, .pick = 1});
  rig.cluster.schedule({.kind = FaultKind::blackout, .at = 5 * kSecondUs, .duration = forever});
  rig.run_for(2 * kSecondUs);
  REQUIRE(rig.ask(0, "SET x 1") == "+OK\r\n");
  const std::string path = rig.ask(0, "SNAPSHOT");
  const Backup backup = rig.cluster.back_up(0, path.substr(0, path.size() - 2));
  CHECK(is_complete(backup));
  CHECK_FALSE(is_complete(std::make_shared<std::string>(backup->substr(0, backup->size() - 8))));
  CHECK(rig.exits.empty());

  CHECK(rig.ask(1, "SNAPSHOT").empty());
  CHECK(rig.exits == std::vector{Exit::crashed});
  CHECK_FALSE(rig.cluster.status(1));
  rig.cluster.heal();
  rig.run_for(5 * kSecondUs);
  CHECK(rig.exits.size() == 1);
  CHECK(rig.cluster.status(1).value_or(NodeStatus()).incarnation == 2);
}

TEST_CASE("simulated cluster: a server joins, and a backup starts a new cluster") {
  Rig rig({.protocol = server_protocols().front(), .seed = 2});
  rig.run_for(2 * kSecondUs);
  REQUIRE(rig.ask(0, "SET x 1") == "+OK\r\n");
  const MachineId joiner = rig.cluster.add_machine();
  rig.cluster.start(joiner, {.join = rig.cluster.address(1)});
  rig.run_for(2 * kSecondUs);
  CHECK(rig.cluster.status(joiner).value_or(NodeStatus()).members.size() == 4);

  const std::string path = rig.ask(joiner, "SNAPSHOT");
  const MachineId restored =
      rig.cluster.found({{}, {}}, rig.cluster.back_up(joiner, path.substr(0, path.size() - 2)));
  rig.run_for(3 * kSecondUs);
  CHECK(rig.ask(restored + 1, "GET x") == "$1\r\n1\r\n");
  CHECK(rig.exits.empty());
}

}  // namespace test_simulated_cluster
