// What a lesson step emphasizes, and the check that its picture has what its text names.
#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "engine/file/writer.h"
#include "lesson/picture_check.h"
#include "lesson/play.h"
#include "scenarios/builtin.h"

namespace paxoscope::lesson_emphasis_tests {
namespace {

/// In the only narrated step, all servers hold x=1 and y=2, and B has just asked for votes in term 2.
Result<Scenario> election_with(const std::string& text, const std::string& keys) {
  return load_scenario(concat(R"(title = "t"
protocols = ["raft"]
duration = "1s"
cluster = {servers = 3, first_leader = "A", names = ["S1", "S2", "S3"]}
options = {textbook = true}
lesson = {track = "t", minutes = 1, learnt = "Why?", answer = "Because.", answer_draws = []}
[[step]]
when = "leader A"
do = ["propose A x=1", "propose A y=2"]
[[step]]
when = "log A,B,C 11|"
do = "fire B election"
say = "One"
shows = "term B 2"
text = ")",
                              text, "\"\n", keys),
                       "t.toml");
}

std::string problems_of(const Scenario& scenario) {
  std::string all;
  for (const std::string& problem : check_pictures(scenario)) append_item(all, "\n", problem);
  return all;
}

void check_reports(const Scenario& scenario, const char* words) {
  const std::string problems = problems_of(scenario);
  CHECK_MESSAGE(problems.find(words) != std::string::npos, problems);
}

Scenario without_pictures(const char* id) {
  const BuiltinScenario* builtin = find_builtin(id);
  Scenario scenario = load_scenario({builtin->toml, builtin->size}, id).value();
  for (ScenarioStep& step : scenario.steps) step.picture = {};
  return scenario;
}

TEST_SUITE("lesson emphasis") {
  TEST_CASE("the checker reports what a picture lacks, until the step has the remedy") {
    const struct {
      const char* text;
      const char* problem;
      const char* remedy;
    } cases[] = {
        {"See `x=1`.", "'x=1', but the picture does not highlight it", "emphasize = 'entry x=1'"},
        {"See index 1.", "'index 1', but the picture does not highlight it", "emphasize = 'index 1'"},
        {"With f=1, imagine `z=1.5`.", "'z=1.5', but the picture has no such entry", "offscreen = 'z=1.5'"},
        {"Term 2 begins.", "'term 2', but the picture shows only by colour", "draws = 'ballots'"},
        {"RequestVote is no InstallSnapshot.", "'InstallSnapshot', but the picture draws no",
         "offscreen = 'InstallSnapshot'"},
    };
    for (const auto& one : cases) {
      check_reports(election_with(one.text, "").value(), one.problem);
      const Scenario fixed = election_with(one.text, one.remedy).value();
      CHECK(problems_of(load_scenario(write_scenario(fixed).value(), "saved").value()) == "");
    }
  }

  TEST_CASE("the checker reports keys that have no effect") {
    for (const char* subject :
         {"entry z=3", "index 9", "message RequestVote A>B", "message Nonsense", "lost RequestVote B>A"})
      check_reports(election_with("Look.", concat("emphasize = '", subject, "'")).value(), "to emphasize");
    check_reports(election_with("Look.", "emphasize = 'server B: vote'").value(), "no field 'vote'");
    check_reports(election_with("Look.", "offscreen = 'x=1'").value(), "'offscreen' lists 'x=1'");
  }

  TEST_CASE("Figure 8 needs its emphasis, and the lesson on promises its ballots") {
    check_reports(without_pictures("raft-figure-8"),
                  "committed): the text names 'x=2', but the picture does not highlight");
    check_reports(without_pictures("omni-ballots"), "step 4 (Promise): the text names '2\u00b7B'");
  }

  TEST_CASE("values are printed under the servers' names, and once for a broadcast") {
    const Scenario scenario =
        election_with("Look.", "emphasize = ['server S2: term', 'message RequestVote: Last index']").value();
    const auto play = LessonPlay::create(scenario, {}).value();
    CHECK(printed_values(*play->emphasis(), play->run().observe({1, 4})) ==
          "\x1fS2:\x1f currentTerm = 2. \x1fRequestVote from S2:\x1f Last index = 2.");
  }

  TEST_CASE("a malformed subject is refused") {
    for (const char* subject :
         {"", "x=1", "index 0", "index two", "entry ", "server D", "server A B",
          "server A:", "server A: next_index[Z9]", "server A: term,,role", "message nothing",
          "message Prepare A>Z", "last entries: term", "lost Prepare", "lost Prepare A>B: term"})
      CHECK_MESSAGE(!election_with("Look.", concat("emphasize = '", subject, "'")).has_value(),
                    std::string(subject));
  }
}

}  // namespace
}  // namespace paxoscope::lesson_emphasis_tests
