// The figures that lessons quote about their charts, which a step's claims cannot state.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "analysis/experiment/odds.h"
#include "analysis/sweep/curve.h"
#include "base/text.h"
#include "tests/lab/fixture.h"

namespace paxoscope::test_lesson_charts {

TEST_CASE("omni-fate: z=3 survives in about two futures of three until it is adopted, and then in all") {
  const auto run = test::start(test::load_file("omni-fate"));
  run->run_to_end();
  const ScriptedExperiment experiment(run->simulation(), 0);
  const Outcomes questions = questions_among(experiment.outcomes);
  Odds odds(experiment, narrated_odds_steps(run->simulation()),
            Outcomes{questions[first_question(questions)]});
  while (odds.advance(1000)) continue;
  const size_t settling = odds.settling_step(0);
  REQUIRE(odds.steps().at(settling).label == "Adopted");
  for (const StepOdds& step : odds.counts(0).first(settling)) CHECK((step.same >= 57 && step.same <= 77));
}

TEST_CASE("raft-figure-16: the time without a leader falls with the timeout, and rises again at 12 ms") {
  const auto run = test::start(test::load_file("raft-figure-16"));
  run->run_to_end();
  const WorldConfig& world = run->scenario().world;
  Curve curve(variations_around({.value = world.election_timeout_us}, world), {"raft"});
  while (curve.advance(run->simulation(), 1000)) continue;
  std::vector<int64_t> medians_us;
  for (const CurvePoint& point : curve.points())
    medians_us.push_back(curve_value(point.rows.front(), {CurveMeasure::Kind::leaderless}).median);
  REQUIRE(medians_us.size() == 6);
  CHECK(curve.points().front().variation.value == 12'000);
  CHECK(medians_us[0] > 2 * medians_us[1]);
  for (size_t i = 2; i < medians_us.size(); ++i) CHECK(medians_us[i] > medians_us[i - 1]);
  CHECK(medians_us[4] * 10 < medians_us[5] * 6);
}

/// Returns the mean time until four of five servers have a leader, with timeouts of 12 to 24 ms. All timers
/// start at once, so this is a few milliseconds off the time from a leader's crash.
TimeUs mean_election_us(const char* latency, const char* actions) {
  constexpr uint64_t kRuns = 50;
  const Scenario scenario =
      test::load(concat("title = 'T'\nprotocols = ['raft']\nduration = '1s'\n[options]\ntextbook = true\n"
                        "[cluster]\nservers = 5\nelection_timeout = '12ms'\nheartbeat = '6ms'\n"
                        "[network]\njitter = '20%'\nlatency = '",
                        latency, "'\n[[step]]\nat = '1ms'\ndo = [", actions,
                        "]\n[[step]]\nwhen = 'message AppendEntries'\nsay = 'Elected'\n"));
  TimeUs total_us = 0;
  for (uint64_t seed = 1; seed <= kRuns; ++seed) {
    const auto run = test::start(scenario, seed);
    run->run_to_end();
    const LessonStep elected = run->lesson().back();
    REQUIRE(elected.reached);
    total_us += run->timeline().event_times_us[elected.event];
  }
  return total_us / TimeUs{kRuns};
}

TEST_CASE("raft-figure-16: an election takes about 100 ms, but far less if only the replies are slow") {
  const TimeUs slow_network_us = mean_election_us("7500us", "'crash A'");
  const TimeUs slow_replies_us = mean_election_us("200us", "'crash A', 'delay RequestVote reply 14600us'");
  CHECK((slow_network_us >= 80'000 && slow_network_us <= 120'000));
  CHECK((slow_replies_us >= 30'000 && slow_replies_us <= 50'000));
}

}  // namespace paxoscope::test_lesson_charts
