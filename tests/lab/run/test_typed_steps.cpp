// Steps as a newcomer types them: in any case, with a wrong word, or with the wrong punctuation.
#include <doctest/doctest.h>

#include <string>

#include "engine/file/warnings.h"
#include "tests/lab/fixture.h"

namespace paxoscope::test_typed_steps {

Result<Scenario> with_step(const std::string& step, const char* cluster = "servers = 5\n") {
  return load_scenario(concat("title = 'T'\nprotocols = ['Raft']\nduration = '1s'\n[cluster]\n", cluster,
                              "[[step]]\nat = '1ms'\ndo = '", step, "'\n"),
                       "t");
}

/// Returns the action in its usual spelling, or the error.
std::string read(const std::string& step, const char* cluster = "servers = 5\n") {
  const Result<Scenario> scenario = with_step(step, cluster);
  return scenario ? format_action(scenario->steps.at(0).actions.at(0)) : scenario.error().text;
}

TEST_CASE("typed steps: case does not matter, except in a command and between two names") {
  CHECK(read("Crash a") == "crash A");
  CHECK(read("HEAL ALL") == "heal all");
  CHECK(read("partition a,b|c,d,e") == "partition A,B|C,D,E");
  CHECK(read("Latency a-b 20MS") == "latency A-B 20ms");
  CHECK(read("Propose b X=a") == "propose B X=a");
  CHECK(read("deliver Accept a>c") == "deliver Accept A>C");
  CHECK(read("cut s1-s3", "names = ['S1', 'S2', 'S3']\n") == "cut A-C");
  CHECK(read("crash p", "names = ['p', 'q', 'r']\n") == "crash A");
  CHECK(with_step("crash A")->protocols == std::vector<std::string>{"raft"});
}

TEST_CASE("typed steps: an error leads to an action and its form") {
  for (const auto& bad : std::initializer_list<std::pair<const char*, const char*>>{
           {"crsh A", "did you mean 'crash', as in: crash A"},
           {"kill A", "the actions that take 'A' are isolate, only, crash,"},
           {"delay A-B 100ms", "did you mean 'latency A-B 100ms'"},
           {"partition A B | C D E", "the form is: partition A,B|C,D,E"},
           {"delay a-b 100ms", "did you mean 'latency A-B 100ms'"},
           {"write A x=1", "did you mean 'propose', as in: propose A x=1"},
           {"crash\u00a0A", "no-break spaces"},
           {"explode", "the actions are cut, heal,"}})
    CHECK_MESSAGE(read(bad.first).find(bad.second) != std::string::npos, read(bad.first));
  CHECK(read("crash S1", "servers = ['S1', 'S2']\n")
            .starts_with("t:5:12: 'S1' is not a server (A to P); to name the servers"));
  CHECK(
      load_scenario("title = 'T'\rduration = '1s'\r", "t").error().text.find("the lines end with CR alone") !=
      std::string::npos);
}

TEST_CASE("typed steps: a second command inside a value causes a warning") {
  for (const char* step : {"propose A x=1, y=2", "propose A x=1 y=2", "propose A x=1; get x"})
    CHECK_MESSAGE(scenario_warnings(*with_step(step), "raft").size() == 1, step);
  CHECK(scenario_warnings(*with_step("propose A x=tea,milk"), "raft").empty());
}

}  // namespace paxoscope::test_typed_steps
