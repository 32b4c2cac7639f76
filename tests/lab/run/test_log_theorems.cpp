// The invariants about entries that nobody has decided, and what a violation says about its evidence.
#include <doctest/doctest.h>

#include <string>

#include "analysis/subjects/shadow_picture.h"
#include "analysis/subjects/subject_tables.h"
#include "engine/debug/counterexample_script.h"
#include "tests/lab/availability/faulty_runs.h"
#include "tests/required.h"
#include "view/lookup.h"

namespace paxoscope::test_log_theorems {

/// E has milk accepted by B and C, and crashes before it learns that. D's older Accepts arrive late.
constexpr char kTwoChoices[] = R"(title = "Two choices"
protocols = ["paxos"]
duration = "400ms"
[options]
textbook = true
[cluster]
servers = 5
acceptors = ["A", "B", "C"]
proposers = ["D", "E"]
learners = []
[network]
latency = "10ms"
[[step]]
at = "1ms"
do = ["cut D-C,E-C", "prepare D 1 tea"]
[[step]]
at = "12ms"
do = ["latency D>A,D>B 40ms", "prepare E 100 milk"]
[[step]]
at = "15ms"
do = ["heal D-C", "latency D>C 40ms"]
[[step]]
at = "25ms"
do = ["heal E-C", "cut E>A"]
[[step]]
when = "chosen milk"
do = "crash E"
[[step]]
at = "65ms"
do = "cut D-B"
[[step]]
at = "70ms"
do = "prepare D 101 juice"
)";

TEST_CASE("theorems: a value that a quorum has accepted may not be replaced, even if nobody has learned it") {
  const Scenario scenario = test::load(kTwoChoices);
  const auto broken = test::start(scenario, 1, {"S4.raise"});
  broken->run_to_end();
  REQUIRE(broken->violations().size() == 1);
  CHECK(broken->violations()[0].check == "chosen-kept");
  CHECK(broken->violations()[0].text.find("milk") != std::string::npos);
  const auto intact = test::start(scenario);
  intact->run_to_end();
  CHECK_FALSE(intact->violated());
}

TEST_CASE("theorems: a ballot that completes its quorum after many later ones raises no alarm") {
  const auto run = faulty_runs::cluster(
      "paxos",
      "servers = 5\nacceptors = ['A', 'B', 'C']\nproposers = ['D', 'E']\nlearners = []\n"
      "[options]\ntextbook = true\n[network]\nlatency = '10ms'\n",
      {"cut D-B,E-B", "prepare D 1 tea", "+14ms", "cut D>C", "heal D-B", "latency D>B 1500ms"});
  for (size_t round = 0; round < ChosenLog::kMaxRounds + 2; ++round)
    faulty_runs::play(
        *run, {"+35ms", "heal E-C", concat("prepare E ", 20 + 10 * round, " milk"), "+15ms", "cut E>C"});
  faulty_runs::play(*run, {"+1s"});
  CHECK(run->world().host(4)->facts.decided == 1);
  CHECK_FALSE(run->violated());
}

TEST_CASE("theorems: a violation about a future is explained by its cancellation, and shows that attempt") {
  const CounterexampleScript* script = find_counterexample_script("omnipaxos", {"F5.sync"}, false);
  REQUIRE(script != nullptr);
  const auto run = required(play_counterexample_script(*script, {"omnipaxos", 1, {"F5.sync"}}, nullptr));
  const Violation violation = run->violations().at(0);
  REQUIRE(violation.check == "cancelled-never");
  run->seek(violation.events.front());
  const std::string cancellation = run->observe({1, 16}).event.title;
  run->seek(violation.events.back());
  const Observation seen = run->observe({1, 16});
  CHECK(seen.event.reasons.starts_with(
      concat("The evidence is event ", violation.events.front(), ": ", cancellation)));
  CHECK(shadow_picture(seen, {}).conclusion.front().tone == PictureSpan::Tone::bad);
}

}  // namespace paxoscope::test_log_theorems
