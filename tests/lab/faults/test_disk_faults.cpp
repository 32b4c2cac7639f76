// Servers whose disk stalls or is wiped, in every protocol with a log.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "kinds/kinds.h"
#include "protocols.h"
#include "tests/effort.h"
#include "tests/lab/faults/scripted_run.h"

namespace test_disk_faults {

using namespace paxoscope;
using scripted_run::step_at;
using scripted_run::unmet;

namespace {

std::vector<std::string> log_protocols(bool with_disks_only) {
  std::vector<std::string> ids;
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolTraits& traits = protocol->info().traits;
    if (&kind_of(protocol->info()) == &kAtomicCommitKind) continue;  // It needs every server, not a majority.
    if (traits.signs_messages) continue;  // Its quorums are larger than a majority.
    if (traits.has_log && !traits.decides_one_value && (traits.keeps_disks || !with_disks_only))
      ids.emplace_back(protocol->info().id);
  }
  return ids;
}

std::string server_name(uint64_t position) {
  return {static_cast<char>('A' + position)};
}

/// A scenario of five seconds in which A leads first. `expect` is a list of TOML strings.
std::string cluster(uint64_t servers, const std::string& expect, const std::string& more = "") {
  return concat("duration = \"5s\"\nexpect = [\"no violation\", ", expect,
                "]\n[cluster]\nservers = ", servers, "\nfirst_leader = \"A\"\n", more);
}

std::string client_at(const std::string& server) {
  return "[[client]]\nserver = \"" + server + "\"\ntimeout = \"300ms\"\n";
}

constexpr const char* kDisk = "[disk]\nlatency = [\"1ms\", \"3ms\"]\n";

}  // namespace

TEST_CASE("disk faults: a server with a full disk never blocks a healthy majority") {
  for (const std::string& protocol : log_protocols(true)) {
    for (uint64_t seed = 1; seed <= effort(600, 30, 6); ++seed) {
      const uint64_t servers = seed % 2 == 0 ? 3 : 5;
      const std::string full = server_name(seed / 2 % servers);
      const std::string other = server_name((seed / 2 + 1 + seed / 10 % (servers - 1)) % servers);
      std::string toml = cluster(servers, "\"decides after 4500ms\"", kDisk) + client_at("B");
      toml += step_at(seed % 7 == 0 ? "0ms" : concat(seed * 37 % 900, "ms"), {"disk " + full + " full"});
      // A second fault that forces an election, or cuts the stalled server off from part of the cluster.
      if (seed % 3 == 0) toml += step_at("1s", {"crash A"}) + step_at("1300ms", {"restart A"});
      if (seed % 3 == 1) toml += step_at("1s", {concat("cut ", full, "-", other)});
      INFO(protocol, ", seed ", seed, "\n", toml);
      CHECK(unmet(toml, protocol, seed) == "");
    }
  }
}

TEST_CASE("disk faults: a server catches up when its disk works again, and a second stall is noticed too") {
  const std::string toml = cluster(3, "\"decides after 4900ms\", \"decided at least 20 at A\"", kDisk) +
                           client_at("B") + step_at("300ms", {"disk A full"}) +
                           step_at("1300ms", {"disk A ok"}) + step_at("2500ms", {"disk B full"});
  for (const std::string& protocol : log_protocols(true)) {
    INFO(protocol);
    CHECK(unmet(toml, protocol) == "");
  }
}

TEST_CASE("disk faults: disks that are all slow are not mistaken for stalled ones") {
  // One leader change is allowed: until its first write completes, a server cannot know how slow its disk is.
  const std::string toml =
      "duration = \"60s\"\nexpect = [\"no violation\", \"decides after 55s\", \"leader changes at most 1\"]\n"
      "[disk]\nlatency = [\"100ms\", \"2s\"]\n[[client]]\nserver = \"B\"\ntimeout = \"10s\"\n";
  for (uint64_t seed = 1; seed <= effort(20, 3, 1); ++seed) CHECK(unmet(toml, "omnipaxos", seed) == "");
}

TEST_CASE("disk faults: a wiped follower catches up, and its clients are served") {
  for (const std::string& protocol : log_protocols(false)) {
    for (uint64_t seed = 1; seed <= effort(200, 12, 4); ++seed) {
      std::string toml =
          cluster(3, "\"all caught up\", \"all settled\", \"operation op#3 ok\", \"committed z=3 at C\"");
      if (seed % 4 == 0) toml += "[network]\nduplication = \"10%\"\ndatagram = true\n";
      toml += step_at("400ms", {"propose C x=1"});
      // A restart before the wipe leaves the others with a higher incarnation than an empty disk would give.
      if (seed % 2 == 0) toml += step_at("600ms", {"crash C", "restart C"});
      toml += step_at("1500ms", {"propose C y=2"});
      if (seed % 3 == 0) toml += step_at("1900ms", {"snapshot A", "snapshot B"});
      toml += step_at("2s", {"wipe C"}) + step_at(concat(2000 + seed * 53 % 400, "ms"), {"restart C"});
      toml += step_at("3500ms", {"propose C z=3"});
      INFO(protocol, ", seed ", seed, "\n", toml);
      CHECK(unmet(toml, protocol, seed) == "");
    }
  }
}

TEST_CASE("disk faults: a wiped server catches up after a reconfiguration, whether it is old or new") {
  for (const char* protocol : {"omnipaxos", "raft", "raft-both"}) {
    for (const std::string wiped : {"B", "D"}) {
      for (const std::string change : {"reconfigure A,B,D", "reconfigure A,B,D lead A"}) {
        const std::string toml = cluster(4, "\"all caught up\", \"decided at least 40 at " + wiped + "\"",
                                         "members = [\"A\", \"B\", \"C\"]\n") +
                                 client_at("A") + step_at("500ms", {change}) + step_at("1s", {"crash C"}) +
                                 step_at("2s", {"wipe " + wiped, "restart " + wiped});
        INFO(std::string(protocol), "\n", toml);
        CHECK(unmet(toml, protocol) == "");
      }
    }
  }
}

TEST_CASE("disk faults: expectations judge what a server holds now") {
  const std::string start =
      cluster(3, "\"all caught up\", \"decided at least 2 at C\", \"decided at least 2\"") +
      step_at("400ms", {"propose A x=1", "propose A x=2"});
  for (const std::string& protocol : log_protocols(false)) {
    INFO(protocol);
    CHECK(unmet(start, protocol) == "");
    CHECK(unmet(start + step_at("1s", {"isolate C", "wipe C", "restart C"}), protocol) ==
          "all caught up;decided at least 2 at C;");
    CHECK(unmet(start + step_at("1s", {"wipe A", "wipe B", "wipe C"}), protocol)
              .ends_with("decided at least 2 at C;decided at least 2;"));
  }
}

}  // namespace test_disk_faults
