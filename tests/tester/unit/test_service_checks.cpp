// The checks on applied entries and snapshots, and the account of which checks ran.
#include <doctest/doctest.h>

#include "tests/tester/unit/scripted_run.h"

namespace paxoscope::testing::service_check_tests {
namespace {

constexpr int64_t kFirst = nth_command(1), kSecond = nth_command(2), kThird = nth_command(3);

TEST_CASE("decided-agree") {
  ScriptedRun run;
  run.apply(1, 1, kFirst);
  run.apply(1, 2, 0);
  SUBCASE("two servers") {
    run.apply(2, 1, kSecond);
    REQUIRE(run.alarm() == "decided-agree");
    CHECK(run.failure().verdict ==
          "S1 applied command 1000002 at index 1, where S0 had applied command 1000001.");
  }
  SUBCASE("one server, before and after a restart") {
    run.restart(1);
    run.apply(1, 1, kFirst);
    run.apply(1, 2, kSecond);
    CHECK(run.failure().verdict == "S0 applied command 1000002 at index 2, where it had applied a no-op.");
  }
  SUBCASE("the same entries, also no-ops") {
    run.apply(2, 1, kFirst);
    run.apply(2, 2, 0);
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("apply-order") {
  for (const bool snapshots : {false, true}) {
    CAPTURE(snapshots);
    ScriptedRun skipping(3, snapshots);
    skipping.apply(1, 1, kFirst);
    skipping.apply(1, 4, kSecond);
    REQUIRE(skipping.alarm() == "apply-order");
    CHECK(skipping.failure().verdict == "S0 applied entry 4, but its service had not received entries 2–3.");

    ScriptedRun repeating(3, snapshots);
    repeating.apply(1, 1, kFirst);
    repeating.apply(1, 2, kSecond);
    repeating.apply(1, 1, kFirst);
    repeating.apply(1, 3, kThird);
    CHECK(repeating.alarm() == (snapshots ? "apply-order" : "none"));
  }
}

TEST_CASE("apply-order: restarts and snapshots") {
  ScriptedRun run(3, true);
  run.apply(1, 1, kFirst);
  run.apply(1, 2, kSecond);
  run.take_snapshot(1, 2);
  SUBCASE("the service continues after its snapshot") {
    run.restart(1);
    run.restore(1, 2, {true, true, {kFirst, kSecond}});
    run.restore(1, 2, {false, true, {kFirst, kSecond}});
    run.apply(1, 3, kThird);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("the snapshot was not saved") {
    run.restart(1);
    run.apply(1, 3, kThird);
    REQUIRE(run.alarm() == "apply-order");
    CHECK(run.failure().advice.starts_with("The restarted service did not find the latest snapshot."));
  }
  SUBCASE("an entry overtakes a snapshot") {
    run.deliver(run.send_snapshot(1, 2, 1, 2, 1));
    run.apply(2, 3, kThird);
    CHECK(run.failure().advice.starts_with("The entry overtook a snapshot."));
  }
}

TEST_CASE("snapshots-agree") {
  ScriptedRun run(3, true);
  run.restore(3, 0, {false, false, {}});
  run.apply(2, 1, kFirst);
  run.apply(2, 2, kSecond);
  REQUIRE(run.alarm() == "none");
  SUBCASE("a late snapshot takes the service back") {
    run.deliver(run.send_snapshot(1, 2, 1, 1, 1));
    run.restore(2, 1, {false, true, {kFirst}});
    REQUIRE(run.alarm() == "snapshots-agree");
    CHECK(run.failure().verdict ==
          "S1 delivered a snapshot that took its service back from index 2 to index 1.");
    CHECK(run.failure().switch_id == "R13.commit");
  }
  SUBCASE("its contents end elsewhere") {
    run.restore(3, 2, {false, true, {kFirst}});
    CHECK(run.failure().verdict == "S2 delivered a snapshot for index 2 whose contents end at index 1.");
  }
  SUBCASE("it cannot be read") {
    run.restore(3, 2, {false, false, {}});
    CHECK(run.failure().verdict == "S2 delivered a snapshot that no service ever took.");
  }
}

TEST_CASE("coverage: a check is skipped unless some run had its fields") {
  const auto reason = [](const Coverage& coverage, const std::string& id) {
    for (const SkippedCheck& check : coverage.skipped())
      if (check.id == id) return check.reason;
    return std::string("not skipped");
  };
  ScriptedRun election;
  CHECK(election.coverage().skipped().size() == all_checks().size());
  election.elect(1, 1, {2});
  election.state(1, 1, true);
  Coverage coverage = election.coverage();
  CHECK(reason(coverage, "one-vote") == "not skipped");
  CHECK(reason(coverage, "apply-order") == "no commands were submitted");
  CHECK(reason(coverage, "snapshots-agree") == "no snapshots were taken");

  ScriptedRun applying(3, false, {"decided-agree"});
  applying.propose(1, kFirst, 1, 1);
  applying.apply(1, 1, kFirst);
  applying.apply(2, 1, kSecond);
  CHECK(applying.alarm() == "none");
  coverage.merge(applying.coverage());
  CHECK(reason(coverage, "one-vote") == "not skipped");
  CHECK(reason(coverage, "apply-order") == "not skipped");
  CHECK(reason(coverage, "decided-agree") == "turned off with --skip");
  CHECK(reason(coverage, "log-matching").find("--field") != std::string::npos);
  CHECK(reason(coverage, "linearizable") == "the lab has no clients");
}

}  // namespace
}  // namespace paxoscope::testing::service_check_tests
