// Causes and repairs while the servers act on different configurations, and with slow links.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "analysis/availability/progress_text.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_own_configurations {

using faulty_runs::cluster;

ProgressText explained(const Run& run) {
  return explain_progress(run.simulation(), check_progress(run.world()));
}

std::string repair_of(const Run& run) {
  return repair_sentences(find_repair(run.world()), {});
}

TEST_CASE(
    "progress: new members that never heard of their configuration are named, and one link repairs it") {
  const auto run = cluster("omnipaxos", "servers = 6\nmembers = ['A', 'B', 'C']\n",
                           {"partition A,B,C|D,E,F", "reconfigure D,E,F", "+1s"});
  CHECK(Connectivity(run->world()).quorum_connected() == 0);
  const Observation seen = run->observe({1, 0});
  CHECK(configuration_words(seen, seen.configurations.back()) == "starting");
  const ProgressText text = explained(*run);
  CHECK(text.beliefs.headline == "D, E and F have not heard of the newest configuration.");
  REQUIRE(text.causes.size() == 1);
  CHECK(text.causes[0].rule == "C3");
  CHECK(repair_of(*run).starts_with("Heal A–D. "));
}

TEST_CASE("progress: while a Raft change can be undone, each server has its own quorum") {
  const auto run = cluster("raft-both", "servers = 3\n", {"isolate A", "reconfigure A,B", "crash B", "+1s"});
  const std::string detail = explained(*run).network.detail;
  CHECK(detail.starts_with(
      "For A, a quorum is 2 of 2 servers in configuration 2 (A and B). For C, a quorum is 2 of 3 servers."));
  CHECK(detail.find("not count") == std::string::npos);
}

TEST_CASE(
    "progress: a repair that lets a removal finish has a second stage, which stops the removed server") {
  const auto run = cluster("raft", "servers = 4\n", {"crash B", "crash D", "reconfigure A,B", "+1s"});
  CHECK(repair_of(*run).starts_with(
      "Restart B. That lets the reconfiguration finish and remove C, which you must then stop."));
}

TEST_CASE("progress: a leader that restarts in the middle of its own removal is named, and stopped") {
  const auto run =
      cluster("raft", "servers = 3\n", {"reconfigure B,C", "+15ms", "crash A", "+385ms", "restart A", "+2s"});
  CHECK(explained(*run).causes.at(0).servers == server_bit(1));
  CHECK(repair_of(*run).starts_with("Stop the removed server A. "));
}

TEST_CASE("progress: a slow link is a cause, and the disk of a server that is no member is none") {
  const ProgressText slow = explained(*cluster("omnipaxos", "servers = 3\n", {"latency A-B 160ms", "+1s"}));
  REQUIRE(slow.causes.size() == 1);
  CHECK(slow.causes[0].detail.find(
            "A and B each tried to replace a leader at the other end of a slow link") != std::string::npos);
  // Here the leader would change just as often without the slow links.
  const auto deaf =
      cluster("raft", "servers = 5\n", {"cut A>B,C>B,D>B,E>B", "latency E-A,E-B,E-C,E-D 50ms", "+1500ms"});
  CHECK(explained(*deaf).causes.size() == 1);
  const auto full = cluster("omnipaxos", "servers = 4\nmembers = ['A', 'B', 'C']\n[disk]\nlatency = '1ms'\n",
                            {"disk A full", "disk B full", "disk D full", "+1s"});
  CHECK(explained(*full).causes.at(0).detail.starts_with("A and B cannot write"));
}

}  // namespace paxoscope::test_own_configurations
