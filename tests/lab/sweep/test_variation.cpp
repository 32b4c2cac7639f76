// Varying one setting of a sweep.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "analysis/sweep/curve_text.h"
#include "analysis/sweep/seed_run.h"
#include "analysis/sweep/sweep_plan.h"
#include "base/text.h"
#include "engine/file/writer.h"
#include "engine/link/link.h"
#include "engine/run/run_inputs.h"
#include "protocols.h"
#include "scenarios/builtin.h"
#include "tests/required.h"

namespace paxoscope::test_variation {

constexpr char kTwoCrashes[] =
    "[[step]]\nat = '1s'\ndo = 'crash C'\n"
    "[[step]]\nwhen = 'campaign'\nthen = '4ms'\ndo = 'crash A'\nby = 'user'\n"
    "[[step]]\nat = '3s'\ndo = 'restart C'\n";

/// Plans five servers, of which C leads.
Result<SweepPlan> varied(const char* vary, const char* steps = kTwoCrashes) {
  const auto run = required(start_run(
      concat("title = 'T'\nduration = '4s'\n[cluster]\nservers = 5\nfirst_leader = 'C'\n", steps), {}));
  return plan_sweep(run->simulation(), {}, &required(parse_variations(vary)).front());
}

TEST_CASE("variation: values are sorted, and bad ones are named") {
  std::string read;
  for (const Variation& one : required(parse_variations("action2 = 1.5s, 0ms,20ms,0.02s")))
    read += concat(variation_column(one), " ", variation_cell(one), " ", variation_value_text(one), ";");
  CHECK(read == "action2_ms 0 0ms;action2_ms 20 20ms;action2_ms 1500 1.5s;");
  std::string many = "latency=1ms";
  for (size_t i = 1; i <= kMaxVariations; ++i) many += concat(",", i, "s");
  const char* const refused[][2] = {{"timeout=1ms", "'timeout'"},   {"action=1ms", "'action'"},
                                    {"loss", "list the values"},    {"loss=5", "percentage"},
                                    {"latency=0ms", "longer than"}, {"latency=2min", "a minute"},
                                    {"servers=3,17", "'17'"},       {many.c_str(), "at most 50"}};
  for (const auto& [text, cause] : refused) {
    const auto variations = parse_variations(text);
    REQUIRE_FALSE(variations);
    CHECK_MESSAGE(variations.error().text.find(cause) != std::string::npos, variations.error().text);
  }
}

TEST_CASE("variation: each setting changes, and the actions keep their places") {
  for (const char* vary :
       {"election_timeout=50ms", "election_timeout=1s", "latency=2ms", "loss=1%", "servers=7"}) {
    CAPTURE(std::string(vary));
    const Scenario scenario = required(varied(vary)).scenario;
    CHECK(scenario.world.first_leader == 3);
    CHECK(scenario.steps.at(1).when.kind == ConditionKind::campaign);
    CHECK(play_seed(*find_protocol("raft"), with_phase_of_seed(scenario, 1), 1).refused_actions == 0);
  }
  const Scenario faster = required(varied("latency=5ms")).scenario;
  CHECK(faster.world.latency.min_us == 4'000);
  CHECK(faster.world.latency.max_us == 6'000);
  CHECK(faster.steps.at(1).then_us == 2'000);
  CHECK(required(varied("election_timeout=50ms")).scenario.world.election_timeout_us == 50'000);
  CHECK(required(varied("loss=2.5%")).scenario.world.loss_permille == 25);
  CHECK(required(varied("servers=7")).scenario.world.clients.size() == 7);

  const Scenario late = required(varied("action2=5s")).scenario;
  CHECK(late.steps.at(1).after_us == 5'000'000);
  CHECK(play_seed(*find_protocol("raft"), late, 1).refused_actions == 0);
}

TEST_CASE("variation: timed actions keep their order, their numbers and a run of fitting length") {
  const char* steps =
      "[[step]]\nat = '900ms'\ndo = 'client add A'\n[[step]]\nat = '1s'\ndo = 'crash A'\n"
      "[[step]]\nafter = '300ms'\ndo = 'crash B'\n[[step]]\nat = '2s'\ndo = 'restart B'\n";
  const Scenario slower = required(varied("election_timeout=1s", steps)).scenario;
  CHECK(slower.steps.at(1).after_us == 3'000'000);
  CHECK(slower.steps.at(2).after_us == 7'000'000);
  CHECK(required(varied("action3=10ms", steps)).scenario.steps.at(1).after_us == 10'000);
  CHECK(required(varied("latency=800ms", steps)).scenario.duration_us ==
        required(varied("latency=10ms", steps)).scenario.duration_us);
}

TEST_CASE("variation: a change that would mean another experiment is refused") {
  CHECK_FALSE(varied("action1=5ms"));
  CHECK_FALSE(varied("action4=5ms"));
  const char* partition = "[[step]]\nat = '1s'\ndo = 'partition A,C|B,D,E'\n";
  CHECK(varied("servers=3", partition));
  CHECK_FALSE(varied("servers=7", partition));
}

TEST_CASE("variation: the seeds cover a heartbeat round, and each can be opened as a run") {
  const Scenario scenario = required(varied("election_timeout=50ms")).scenario;
  std::set<TimeUs> tenths;
  for (uint64_t seed = 1; seed <= kDefaultSweepSeeds; ++seed)
    tenths.insert((with_phase_of_seed(scenario, seed).steps[0].at_us - scenario.steps[0].at_us) / 5'000);
  CHECK(tenths == std::set<TimeUs>{0, 1, 2, 3, 4, 5, 6, 7, 8, 9});

  const Scenario shifted = with_phase_of_seed(scenario, 4);
  const SeedResult result = play_seed(*find_protocol("raft"), shifted, 4);
  const auto run = required(
      Run::create(required(load_scenario(required(write_scenario(shifted)), "test")), {"raft", 4, {}}));
  run->seek(UINT64_MAX);
  CHECK(run->event() == result.last_event);
  CHECK(run->simulation().state().downtime.downtime_us(shifted.duration_us) == result.downtime_us);
}

TEST_CASE("curve: a later partition saves a write, and a point has the figures of its single runs") {
  const auto run =
      required(start_run("title = 'T'\nduration = '4s'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n"
                         "[[step]]\nat = '1s'\ndo = ['propose A z=\"3', 'partition A,B|C,D,E']\n[[step]]\nat "
                         "= '2s'\ndo = 'heal all'\n"
                         "[options]\nresubmit = false\n",
                         {}));
  const CurveQuestions asked = curve_questions(*run);
  Curve curve(required(parse_variations("action2=0ms,15ms")), {"omnipaxos", "raft"}, 5);
  while (curve.advance(run->simulation(), 100)) continue;
  const CurveMeasure answer{CurveMeasure::Kind::answer, asked.questions.front()};
  const Protocol<Command>* omnipaxos = find_protocol("omnipaxos");
  CHECK(curve_findings(curve.points(), omnipaxos, answer, asked.phrases)[1] ==
        "With OmniPaxos, that is 100% of the runs, against 0% at 0 ms.");
  const CurvePoint& point = curve.points().back();
  const CurveValue downtime = curve_value(*point.row_of(omnipaxos), {});
  CHECK(downtime.middle == &point.row_of(omnipaxos)->median());
  CHECK(play_seed(*omnipaxos, point.scenario_of(downtime.middle->seed), downtime.middle->seed).downtime_us ==
        downtime.median);
  // A follower's client needs two round trips of 20 ms.
  const int64_t latency_us = curve_value(*point.row_of(omnipaxos), {CurveMeasure::Kind::latency}).median;
  CHECK((latency_us >= 35'000 && latency_us <= 45'000));
  CHECK(curve_csv(curve.points(), asked).find(",ranked_runs,\"Does z=\"\"3 survive?\",") !=
        std::string::npos);
}

TEST_CASE("curve: it says which actions and which protocols its runs lack") {
  const auto run =
      required(start_run("title = 'T'\nduration = '2s'\n[cluster]\nservers = 3\nfirst_leader = 'A'\n"
                         "[[step]]\nat = '1s'\ndo = ['delay Accept 50ms', 'crash B']\n",
                         {}));
  Curve curve(required(parse_variations("latency=5ms")), {"paxos", "raft"}, 1);
  while (curve.advance(run->simulation(), 1000)) continue;
  CHECK(curve_omissions_text(curve.points())
            .starts_with("These runs differ from yours: they leave out 1 action "));
  CHECK(curve.refusal().starts_with("5 ms: The test does not include "));
}

TEST_CASE("curve: a recovery after the scenario's end counts in the answers, as it does in the outcome") {
  const auto run = required(start_run(builtin_text("raft-figure-16"), {}));
  Curve curve(required(parse_variations("election_timeout=12ms")), {"raft"}, 20);
  while (curve.advance(run->simulation(), 1000)) continue;
  const CurvePoint& point = curve.points().front();
  const SweepRow& row = *point.row_of(find_protocol("raft"));
  REQUIRE(row.count(RunOutcome::recovers) == 20);
  REQUIRE(row.worst().downtime_us > point.plan.scenario.duration_us);
  CHECK(count_affirming(row, {.topic = StoryOutcome::Topic::outage}) == 20);
}

TEST_CASE("curve: a protocol that is stuck has no downtime, and a value that does not fit has no point") {
  const auto run = required(start_run(builtin_text("quorum-loss"), {}));
  Curve curve(required(parse_variations("election_timeout=100ms,60s")), {"raft-prevote"}, 2);
  while (curve.advance(run->simulation(), 1000)) continue;
  REQUIRE(curve.points().size() == 1);
  CHECK(curve.refusal().starts_with("60 s: "));
  const Protocol<Command>* stuck = find_protocol("raft-prevote");
  CHECK_FALSE(curve_value(*curve.points()[0].row_of(stuck), {}).exists);
  CHECK(curve_gaps_text(curve.points(), stuck, {}) == "Raft + PreVote: 2 of 2 stuck at every point.");
}

}  // namespace paxoscope::test_variation
