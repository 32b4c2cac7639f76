// Kinds of published exam questions, each a scenario in questions/ whose claims state the answer.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "engine/run/verdicts.h"
#include "tests/lab/fixture.h"

namespace paxoscope::test::exam_questions_test {

std::string read_source(const std::string& relative) {
  std::ifstream file(source_path(relative), std::ios::binary);
  REQUIRE_MESSAGE(file, relative);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Checks the claims of each narrated step, at the event that reached it.
void check_narrated_steps(Run& run) {
  const std::vector<LessonStep> narrated = run.lesson();
  size_t position = 0;
  for (const ScenarioStep& step : run.scenario().steps) {
    if (step.title.empty()) continue;
    CAPTURE(step.title);
    REQUIRE(position < narrated.size());
    run.seek(narrated[position++].event);
    for (const Expectation& claim : step.shows) CHECK_MESSAGE(claim_holds(run, claim), claim.text);
  }
}

void check_question(const std::string& id) {
  Scenario scenario = load(read_source("tests/textbook/questions/" + id + ".toml"), id + ".toml");
  REQUIRE_FALSE(scenario.expectations.empty());
  const auto run = start(scenario);
  run->run_to_end();
  const RunSummary summary = summarize(*run);
  CHECK(summary.unreached_steps.empty());
  for (const ExpectationResult& result : summary.expectations)
    CHECK_MESSAGE((result.known && result.held), result.text);
  check_narrated_steps(*run);

  // If the question changes a rule, the same script must be safe with the rule intact.
  if (scenario.switches_off.empty()) return;
  scenario.switches_off.clear();
  const auto intact = start(scenario);
  intact->run_to_end();
  CHECK_FALSE(intact->violated());
}

#define QUESTION(id) SUBCASE(id) check_question(id)

TEST_CASE("exam questions: Raft") {
  QUESTION("raft-log-with-falling-terms");
  QUESTION("raft-log-with-skipped-terms");
  QUESTION("raft-safe-to-apply");
  QUESTION("raft-follower-with-other-prefix");
  QUESTION("raft-follower-with-later-term");
  QUESTION("raft-follower-with-old-tail");
  QUESTION("raft-forgotten-vote");
  QUESTION("raft-lost-log-tail");
  QUESTION("raft-deposed-leader-commits");
  QUESTION("raft-fate-of-entries");
  QUESTION("raft-applied-twice");
  QUESTION("raft-high-term-old-log");
  QUESTION("raft-who-succeeds-the-leader");
  QUESTION("raft-longer-stale-log");
  QUESTION("raft-stale-log-with-later-term");
  QUESTION("raft-longest-log");
  QUESTION("raft-term-already-used");
  QUESTION("raft-no-election-restriction");
  QUESTION("raft-truncating-append");
}

TEST_CASE("exam questions: Paxos") {
  QUESTION("paxos-stale-accept");
  QUESTION("paxos-reused-ballot");
  QUESTION("paxos-accept-raises-promise");
  QUESTION("paxos-overtaken-before-accept");
  QUESTION("paxos-one-acceptance");
  QUESTION("paxos-two-acceptances");
  QUESTION("paxos-moment-of-choice");
  QUESTION("paxos-two-prepared-proposers");
  QUESTION("paxos-duelling-proposers");
  QUESTION("paxos-own-value");
  QUESTION("paxos-any-reported-value");
  QUESTION("paxos-one-stored-ballot");
}

TEST_CASE("exam questions: Multi-Paxos") {
  QUESTION("multipaxos-one-prepare");
  QUESTION("multipaxos-chosen-needs-ballot");
  QUESTION("multipaxos-log-with-gap");
}

TEST_CASE("exam questions: two-phase commit") {
  QUESTION("2pc-missing-vote");
  QUESTION("2pc-commit-without-a-vote");
  QUESTION("2pc-peer-knows-outcome");
  QUESTION("2pc-blocked-after-commit");
  QUESTION("2pc-blocked-after-abort");
  QUESTION("2pc-participant-restarts");
  QUESTION("2pc-coordinator-restarts");
  QUESTION("2pc-one-server-down");
}

#undef QUESTION

TEST_CASE("exam questions: every file is listed above") {
  const std::string listed = read_source("tests/textbook/test_exam_questions.cpp");
  for (const auto& file : std::filesystem::directory_iterator(source_path("tests/textbook/questions")))
    CHECK_MESSAGE(listed.find('"' + file.path().stem().string() + '"') != std::string::npos,
                  file.path().string());
}

}  // namespace paxoscope::test::exam_questions_test
