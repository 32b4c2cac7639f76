// Backups and restores of whole clusters, at the moments at which they could lose data.
#include <doctest/doctest.h>

#include <string>

#include "node_simulation/machine/backup_file.h"
#include "running_cluster.h"

namespace backups_test {

using namespace running_cluster;

void set_day(RunningCluster& rig, MachineId machine, const std::string& day) {
  REQUIRE(rig.insist("a write", [&] {
    return rig.call(machine, {{"SET", "day", day}}, kSecond).text == "OK";
  }));
}

Backup back_up(RunningCluster& rig, MachineId machine, const CommandWords& command = {"SNAPSHOT"}) {
  Backup file;
  ServerReply path;
  INFO(command.back(), " got ", describe(path));
  REQUIRE(rig.insist("a backup", [&] {
    path = rig.call(machine, {command}, 5 * kSecond);
    if (path.type == ServerReply::Type::string) file = rig.cluster.back_up(machine, path.text);
    return file != nullptr;
  }));
  return file;
}

std::string day_in(const Backup& file) {
  return *store_in(file).value().state().values.find("day");
}

/// Two backups of one cluster, and a new cluster that has no servers yet.
struct NewCluster : Testbed {
  NewCluster() : Testbed({.protocol = server_protocols().front(), .seed = 2}) {
    RunningCluster original(server_protocols().front(), 1, {{}});
    set_day(original, 0, "monday");
    monday = back_up(original, 0);
    set_day(original, 0, "friday");
    friday = back_up(original, 0);
    on_exit = [this](const Notice& notice) {
      if (notice.exit == Exit::restore_refused) refusal = notice.text;
    };
  }
  void restart(MachineId machine, const Backup& restore) {
    Launch launch = cluster.launch(machine);
    launch.restore = restore;
    cluster.crash(machine);
    sleep(kMillisecond);
    cluster.start(machine, launch);
  }
  /// Reads and writes at the server without a pause. Returns the first value that it reads.
  std::string first_answer(MachineId machine) {
    for (const TimeUs limit = now() + 10 * kSecond; now() < limit && !failure(); sleep(100)) {
      for (const char* mode : {"READONLY", "READWRITE"})
        if (const ServerReply day = call(machine, {{mode}, {"GET", "day"}}, kSecond);
            !day.is_uncertain() && !day.is_transient_refusal())
          return day.text;
      serves_write(*this, machine);
    }
    return "no answer";
  }

  Backup monday, friday;
  std::string refusal;
};

TEST_CASE("backups: a follower that has just restarted includes the writes that it missed") {
  for_protocols_with(&ProtocolTraits::has_log, [](const Protocol<Payload>* protocol) {
    RunningCluster rig(protocol, 1, {{}, {}, {}});
    // Raft stores the commit index of the first write with the second.
    for (int write = 0; write < 2; ++write) set_day(rig, 2, "monday");
    rig.sleep(kSecond);
    rig.cluster.crash(2);
    set_day(rig, 0, "friday");
    rig.strike(FaultKind::isolate, 2);
    rig.cluster.start(2, rig.cluster.launch(2));
    rig.sleep(kSecond);
    CHECK(rig.call(2, {{"SNAPSHOT"}}, 5 * kSecond).is_error("TRYAGAIN"));
    CHECK(day_in(back_up(rig, 2, {"SNAPSHOT", "LOCAL"})) == "monday");
    rig.cluster.heal();
    CHECK(day_in(back_up(rig, 2)) == "friday");
  });
}

TEST_CASE_FIXTURE(NewCluster, "backups: a server with --restore answers no client from the empty store") {
  cluster.found({{}, {}, {}}, monday);
  CHECK(first_answer(0) == "monday");
  CHECK(refusal == "");
}

TEST_CASE_FIXTURE(NewCluster,
                  "backups: a server that has met one with --restore waits too, even after a restart") {
  const ServerSettings slow{.election_ms = 5'000};
  cluster.found({slow, slow, slow}, monday);
  sleep(kSecond);
  cluster.crash(0);
  for (const MachineId machine : {1, 2}) restart(machine, nullptr);
  sleep(20 * kSecond);
  REQUIRE(cluster.status(1).value_or(NodeStatus{}).leader != 0);
  CHECK(first_answer(1) == "no answer");

  restart(0, nullptr);
  CHECK(first_answer(0) == "no answer");
  restart(0, monday);
  CHECK(first_answer(1) == "monday");
}

TEST_CASE_FIXTURE(NewCluster, "backups: a new cluster waits for a server with --restore that starts late") {
  cluster.found({{}, {}, {}}, monday);
  cluster.crash(0);
  CHECK(first_answer(1) == "no answer");
  restart(0, monday);
  CHECK(first_answer(1) == "monday");
}

TEST_CASE_FIXTURE(NewCluster, "backups: founders with different backups restore neither") {
  cluster.found({{}, {}, {}}, monday);
  restart(2, friday);
  CHECK(first_answer(1) == "no answer");
  CHECK(call(1, {{"GET", "day"}}, kSecond).text.ends_with("servers 1, 3 were given different backups"));
  restart(0, friday);
  CHECK(first_answer(1) == "friday");
}

TEST_CASE_FIXTURE(NewCluster, "backups: a restored cluster accepts its own backup again, but no other") {
  cluster.found({{}, {}, {}}, monday, {}, 3);
  for (const MachineId machine : {0, 1, 2}) REQUIRE(first_answer(machine) == "monday");
  sleep(kSecond);
  restart(0, monday);
  CHECK(first_answer(0) == "monday");
  CHECK(refusal == "");
  restart(0, friday);
  sleep(kSecond);
  CHECK(refusal.starts_with("this cluster has already been restored from a different backup"));
}

}  // namespace backups_test
