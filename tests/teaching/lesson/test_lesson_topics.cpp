// The keys with which a lesson states what its pictures show, and the default for lessons without them.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "base/text.h"
#include "engine/file/writer.h"
#include "lesson/play.h"
#include "scenarios/builtin.h"

namespace paxoscope::lesson_topics_tests {
namespace {

using Names = std::vector<std::string>;

/// `more` goes into the first of two steps, which both mention timeouts.
Result<Scenario> lesson_with(const std::string& more) {
  return load_scenario(concat(R"(title = "t"
protocols = ["raft"]
duration = "1s"
[lesson]
track = "t"
minutes = 1
learnt = "Why?"
answer = "The client waits."
[[step]]
at = "1ms"
say = "One"
text = "With PreVote, a timeout passes without a heartbeat."
ask = "Is x=1 in the log?"
answers = ["Yes | holds A x=1", "No"]
)",
                              more, R"(
[[step]]
at = "2ms"
say = "Two"
text = "Another timeout."
)"),
                       "t.toml");
}

std::string error_of(const std::string& more) {
  const Result<Scenario> scenario = lesson_with(more);
  return scenario ? "" : scenario.error().text;
}

TEST_SUITE("lesson topics") {
  TEST_CASE("a lesson that states none takes them from its text") {
    const Scenario scenario = lesson_with("").value();
    CHECK(scenario.steps[0].picture.draws.names() == Names{"heartbeats", "timers", "PreVote"});
    CHECK(scenario.steps[0].picture.introduces == Names{"raft-prevote"});
    CHECK(scenario.steps[0].question.about.names() == Names{"logs"});
    CHECK(scenario.steps[1].picture.draws.names() == Names{"timers"});
    CHECK(scenario.lesson->answer_draws.names() == Names{"clients", "waiting"});
    CHECK(write_scenario(scenario)->find("draws") == std::string::npos);
  }

  TEST_CASE("a lesson that states any gets only those, also once it has been saved") {
    const Scenario stated =
        lesson_with(
            "draws = ['clients', 'Decide']\nabout = 'timers'\nentry = 'y=2'\nintroduces = 'raft-both'")
            .value();
    for (const Scenario& scenario : {stated, load_scenario(*write_scenario(stated), "saved").value()}) {
      CHECK(scenario.steps[0].question.about.names() == Names{"timers"});
      CHECK(scenario.steps[0].question.entry == "y=2");
      CHECK(scenario.lesson->answer_draws == Topics());
      const auto play = LessonPlay::create(scenario, {}).value();
      CHECK(play->draws().names() == Names{"clients", "Decide"});
      REQUIRE(play->next());
      CHECK(play->draws() == Topics());
      CHECK(play->has_introduced("raft-both", 1));
      CHECK_FALSE(play->has_introduced("raft-prevote", 1));
    }
  }

  TEST_CASE("an empty list turns the default off, also once the lesson has been saved") {
    const Scenario saved = load_scenario(*write_scenario(lesson_with("draws = []").value()), "saved").value();
    CHECK(saved.steps[1].picture.draws == Topics());
  }

  TEST_CASE("an error lists what is allowed") {
    CHECK(error_of("draws = 'logs'")
              .ends_with(
                  "unknown topic 'logs'; expected heartbeats, clients, waiting, timers, decisions, shop, "
                  "ballots, or a message such as Decide"));
    CHECK(error_of("about = 'waiting'").find("expected clients, timers, messages, logs,") !=
          std::string::npos);
    CHECK(error_of("introduces = 'PreVote'").find("unknown protocol 'PreVote'") != std::string::npos);
    CHECK(error_of("[[step]]\nat = '1ms'\ndraws = 'timers'").ends_with("'draws' requires 'say'"));
  }

  TEST_CASE("every built-in lesson states its topics, and opens at its last step") {
    for (const BuiltinScenario& builtin : all_builtins()) {
      const Scenario scenario = load_scenario({builtin.toml, builtin.size}, builtin.id).value();
      CHECK_MESSAGE(scenario.states_topics == scenario.lesson.has_value(), scenario.id);
      if (!scenario.lesson) continue;
      const auto play = LessonPlay::create(scenario, {}).value();
      CHECK_MESSAGE(play->go_to(play->steps() - 1), scenario.id);
    }
  }
}

}  // namespace
}  // namespace paxoscope::lesson_topics_tests
