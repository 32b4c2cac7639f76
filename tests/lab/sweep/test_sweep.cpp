// Testing one run's faults on all protocols: the plan, its link, and agreement with the lab.
#include <doctest/doctest.h>

#include <set>

#include "analysis/availability/progress_check.h"
#include "analysis/metrics/experiment.h"
#include "analysis/sweep/sweep.h"
#include "analysis/sweep/sweep_text.h"
#include "base/text.h"
#include "engine/link/link.h"
#include "engine/run/experiment_file.h"
#include "protocols.h"
#include "scenarios/builtin.h"
#include "tests/effort.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"

namespace paxoscope::test_sweep {

std::unique_ptr<Run> lab_with(std::initializer_list<const char*> actions, TimeUs time_us = 0) {
  RunInputs inputs;
  inputs.servers = 5;
  auto run = required(start_run(builtin_text("empty-lab"), inputs));
  if (time_us > 0) run->run_until(time_us);
  for (const char* action : actions) REQUIRE(run->perform(required(parse_action(action))));
  return run;
}

SweepPlan plan_of(const Run& run) {
  return required(plan_sweep(run.simulation()));
}

std::unique_ptr<Run> watched(const SweepPlan& plan, const std::string& protocol, const SeedResult& result) {
  auto run = required(Run::create(plan.scenario, {protocol, result.seed, {}}));
  run->seek(result.last_event);
  return run;
}

TEST_CASE("sweep: an idle lab gets clients and jitter, and its faults wait for the first leader") {
  const auto run = lab_with({"only E", "fire B election"});
  const SweepPlan plan = plan_of(*run);
  CHECK(plan.omitted_actions == 1);
  CHECK(plan.scenario.world.clients.size() == 5);
  REQUIRE(plan.scenario.steps.size() == 1);
  CHECK(plan.scenario.steps[0].at_us == 2'000'000);
  std::set<TimeUs> downtimes;
  for (uint64_t seed = 1; seed <= 3; ++seed)
    downtimes.insert(play_seed(*find_protocol("omnipaxos"), plan.scenario, seed).downtime_us);
  CHECK(downtimes.size() == 3);

  const auto later = lab_with({"only E"}, 9'000'000);
  const SweepPlan later_plan = plan_of(*later);
  CHECK(later_plan.scenario.steps.at(0).at_us == 2'000'000 + later->now_us() % 400'000);
  const std::string link = sweep_link(later_plan);
  CHECK(sweep_link(plan_of(*required(start_run(required(experiment_file(*later)), {})))) == link);
  later->seek(0);
  CHECK(sweep_link(plan_of(*later)) == link);
}

TEST_CASE("sweep: a fault keeps its place in the heartbeat round, on which the recovery depends") {
  // Just after a round's replies, a fault goes unnoticed for almost a whole round longer than just before.
  const auto downtime_after = [](const char* time) {
    const SweepPlan plan = plan_of(*required(
        start_run(concat("title = 'T'\nprotocols = ['omnipaxos']\nduration = '5s'\n[cluster]\nservers = 5\n"
                         "first_leader = 'A'\nelection_timeout = '400ms'\n[network]\nlatency = '10ms'\n"
                         "[options]\ntextbook = true\n[[step]]\n"
                         "do = ['cut B>A', 'cut C>A', 'cut D>A']\nat = ",
                         time),
                  {})));
    return play_seed(*find_protocol("omnipaxos"), plan.scenario, 1).downtime_us;
  };
  CHECK(downtime_after("'850ms'") > downtime_after("'1190ms'") + 200'000);
}

TEST_CASE("sweep: it keeps the user's leader, replaces a slow client, and states the setup's loss") {
  const auto planned = [](const char* more) {
    return plan_of(*required(start_run(concat("title = 'T'\nprotocols = ['raft']\nduration = "
                                              "'8s'\n[cluster]\nservers = 3\nfirst_leader = 'A'\n",
                                              more),
                                       {})));
  };
  CHECK(planned("[[step]]\nat = '1s'\ndo = 'fire C election'\n[[step]]\nat = '2s'\ndo = 'crash C'")
            .scenario.world.first_leader == 3);
  CHECK(planned("[[client]]\nserver = 'A'\nthink = '7s'\ntimeout = '100ms'").scenario.world.clients.size() ==
        3);
  CHECK(describe_sweep(planned("[network]\nloss = '40%'")).at(0).text.ends_with("From the start: 40% loss."));
}

TEST_CASE("sweep: a patient client does not hide how fast a protocol recovers") {
  const SweepPlan plan = plan_of(*lab_with({"client add A", "crash A"}));
  CHECK(play_seed(*find_protocol("raft"), plan.scenario, 1).downtime_us < 1'500'000);
}

TEST_CASE("sweep: the lab's verdict and metrics agree with each seed's result") {
  std::set<RunOutcome> seen;
  for (const auto& lab :
       {lab_with({"only E"}), lab_with({"flap A-B 800ms", "cut C-A", "reconfigure A,B,C"}, 900'000)}) {
    const SweepPlan plan = plan_of(*lab);
    for (const std::string& protocol : plan.scenario.protocols)
      for (uint64_t seed = 1; seed <= effort(20, 1, 1); ++seed) {
        CAPTURE(protocol);
        const SeedResult result = play_seed(*find_protocol(protocol), plan.scenario, seed);
        const auto run = watched(plan, protocol, result);
        const ProgressReport report = check_progress(run->world());
        CHECK(std::string(report.needs_repair() ? verdict_id(report.verdict) : "recovers") ==
              run_outcome_id(result.outcome));
        CHECK_FALSE(run->seek(result.last_event + 1));
        CHECK(run->simulation().state().director.errors().size() == result.refused_actions);
        Experiment experiment(*run, {});
        experiment.finish();
        const RunMetrics& metrics = experiment.series()[0].runs[0];
        CHECK(metrics.outcome == result.outcome);
        CHECK(metrics.downtime_us == result.downtime_us);
        CHECK(metrics.leader_changes == result.leader_changes);
        seen.insert(result.outcome);
      }
  }
  CHECK(seen.size() == 3);
}

TEST_CASE("sweep: a protocol that would count other voters is left out, and the table says why") {
  const auto run = test::start(
      test::load(
          "title = 'T'\nduration = '1s'\n[cluster]\nservers = 4\n[[server]]\nname = 'D'\nlearner = true\n"),
      1, {}, "raft");
  const auto setting = [](const SweepPlan& plan, std::string_view name) {
    for (const SweepSetting& one : describe_sweep(plan))
      if (one.name == name) return one.text;
    return std::string();
  };
  const SweepPlan plan = plan_of(*run);
  CHECK(plan.scenario.protocols.size() == 4);
  CHECK(setting(plan, "Not compared").starts_with("Learners would vote in: OmniPaxos; "));
  CHECK(setting(*plan_sweep(run->simulation(), "vr"), "Other voters") ==
        "Learners would vote in: Viewstamped Replication.");
}

TEST_CASE("sweep: a violation is the outcome, and ends the run") {
  const SweepPlan plan = plan_of(*lab_with(
      {"partition A,B|C,D,E", "wipe C", "wipe D", "wipe E", "restart C", "restart D", "restart E"}));
  const SeedResult result = play_seed(*find_protocol("raft"), plan.scenario, 1);
  CHECK(result.outcome == RunOutcome::unsafe);
  const auto run = watched(plan, "raft", result);
  CHECK(run->violated());
  run->seek(result.last_event - 1);
  CHECK_FALSE(run->violated());
}

TEST_CASE("sweep: a run that never recovers ranks after one that does, whatever it measured") {
  SweepRow slow{protocols()[0]}, stuck = slow;
  slow.add({.seed = 1, .downtime_us = 3'000'000});
  stuck.add({.seed = 2, .outcome = RunOutcome::stuck, .downtime_us = 20'000});
  CHECK(ranks_before(slow, stuck));
  stuck.add(slow.runs[0]);
  CHECK(sweep_csv({&stuck, 1}).ends_with("\nomnipaxos,stuck,2,1,0,1,0,3000,3000,still down,0,0\n"));
}

TEST_CASE("sweep: a run that has not performed an action is not ranked, and its row says which") {
  SweepPlan plan = plan_of(*lab_with({"reconfigure A,B,C", "crash A"}, 2'000'000));
  plan.seeds = 1;
  Sweep sweep(plan);
  while (sweep.advance(UINT64_MAX)) continue;
  const std::vector<SweepRow> rows = sweep.rows();
  CHECK(rows.front().protocol->info().traits.reconfigures);
  CHECK_FALSE(rows.back().is_ranked());
  CHECK(incomplete_text(rows.back()).starts_with("Not ranked. “"));
  CHECK(sweep_csv(std::span(rows).last(1)).ends_with(",incomplete,1,0,0,0,0,,,,,\n"));
}

TEST_CASE("sweep: a later fault waits for each protocol's own campaign") {
  const auto lab = lab_with({"crash A"}, 2'000'000);
  const uint32_t campaigns = lab->simulation().state().progress.elections().campaigns;
  while (lab->simulation().state().progress.elections().campaigns == campaigns)
    REQUIRE(lab->seek(lab->event() + 1));
  REQUIRE(lab->perform(test::action("crash B")));
  const SweepPlan plan = plan_of(*lab);
  std::set<TimeUs> times;
  for (const char* protocol : {"omnipaxos", "raft", "vr"}) {
    const SeedResult result = play_seed(*find_protocol(protocol), plan.scenario, 1);
    CHECK(result.refused_actions == 0);
    times.insert(watched(plan, protocol, result)->timeline().downs.at(1).from_us);
  }
  CHECK(times.size() == 3);
}

TEST_CASE("sweep: the other side's steps, and places that only one protocol has, are not played") {
  const SweepPlan plan =
      plan_of(*test::start(test::load("title = 'T'\nduration = '2s'\nprotocols = ['omnipaxos', 'raft']\n"
                                      "[cluster]\nservers = 3\n[right]\nprotocol = 'raft'\n"
                                      "[[step]]\nat = '500ms'\ndo = 'crash A'\nside = 'right'\nby = 'user'\n"
                                      "[[step]]\nwhen = 'message Prepare'\ndo = 'crash B'\nby = 'user'\n")));
  CHECK(plan.scenario.steps.empty());
  CHECK(plan.omitted_actions == 1);
}

TEST_CASE("sweep: a link restores the plan, and a damaged one is refused") {
  SweepPlan plan = plan_of(*lab_with({"only E"}));
  plan.seeds = 100;
  const std::string link = sweep_link(plan);
  CHECK(sweep_link(required(read_sweep_link("https://example.org/app/" + link))) == link);
  for (size_t length = 0; length < link.size(); ++length)
    CHECK_FALSE(read_sweep_link(link.substr(0, length)));
  plan.scenario.edited_source = builtin_text("quorum-loss");
  CHECK_FALSE(read_sweep_link(sweep_link(plan)));
}

TEST_CASE("sweep: the built-in scenarios can be planned and played") {
  size_t number = 0;
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (++number % effort(1, 3, 25) != 0) continue;
    CAPTURE(std::string(builtin.id));
    const auto run = required(start_run(builtin_text(builtin.id), {}));
    // These have quorums that do not intersect, which their disabled rule permits only for the register.
    if (const std::string_view id = builtin.id; id == "break-quorums" || id == "register-quorums") {
      CHECK_FALSE(plan_sweep(run->simulation()));
      continue;
    }
    const SweepPlan plan = plan_of(*run);
    const std::string& protocol = plan.scenario.protocols[number % plan.scenario.protocols.size()];
    CHECK(play_seed(*find_protocol(protocol), plan.scenario, 1).requests > 0);
  }
}

}  // namespace paxoscope::test_sweep
