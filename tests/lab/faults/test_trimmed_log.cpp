// An OmniPaxos follower that loses its disk after the log was trimmed can never catch up. It is told so.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "tests/lab/faults/scripted_run.h"

namespace test_trimmed_log {

using paxoscope::Run;
using scripted_run::step_at;

/// Server C is wiped at 1 s, after `compaction` has removed the only entry. `more` is appended to the script.
std::unique_ptr<Run> play_wipe_after(const std::string& compaction, const std::string& more = "") {
  const std::string cluster =
      "duration = \"2500ms\"\n[cluster]\nservers = 3\nfirst_leader = \"A\"\nresend = \"100ms\"\n";
  return scripted_run::play(cluster + step_at("400ms", {"propose A x=1"}) + step_at("900ms", {compaction}) +
                                step_at("1s", {"wipe C", "restart C"}) + more,
                            "omnipaxos");
}

/// Counts the messages of one type that were sent after the wipe.
long sent_after_wipe(const Run& run, const std::string& name) {
  const auto& arrows = run.timeline().arrows;
  return std::count_if(arrows.begin(), arrows.end(),
                       [&](const auto& arrow) { return arrow.name == name && arrow.sent_us >= 1'000'000; });
}

TEST_CASE("trimmed log: a wiped follower stops repeating its Promise") {
  const auto run = play_wipe_after("trim all");
  CHECK(sent_after_wipe(*run, "Promise") == 1);
  CHECK(sent_after_wipe(*run, "Trim") == 1);
  CHECK(sent_after_wipe(*run, "AcceptSync") == 0);
  CHECK_FALSE(run->violated());
}

TEST_CASE("trimmed log: the leader answers a repeated Promise if its Trim was lost") {
  const auto run =
      play_wipe_after("trim all", "[[step]]\nwhen = \"message Trim from A to C\"\ndo = \"lose Trim A>C\"\n");
  CHECK(sent_after_wipe(*run, "Promise") == 2);
  CHECK(sent_after_wipe(*run, "Trim") == 2);
}

TEST_CASE("trimmed log: a wiped follower catches up if the leader kept a snapshot") {
  const auto run = play_wipe_after("snapshot all");
  CHECK(sent_after_wipe(*run, "AcceptSync") == 1);
  CHECK(sent_after_wipe(*run, "Trim") == 0);
}

}  // namespace test_trimmed_log
