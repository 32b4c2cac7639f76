// The figures that lessons quote about their charts, which a step's claims cannot state.
#include <doctest/doctest.h>

#include "analysis/experiment/odds.h"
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

}  // namespace paxoscope::test_lesson_charts
