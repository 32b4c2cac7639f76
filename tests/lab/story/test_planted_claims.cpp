// The judge of the random users' stories must object to a false sentence of each sort.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/lab/story/claim_judge.h"
#include "tests/required.h"

namespace paxoscope::story_test {

TEST_CASE("story: the judge objects to planted sentences, and not to their true twins") {
  using namespace claims;
  constexpr ServerId kA = 1, kB = 2, kC = 3;
  const std::unique_ptr<Run> run = required(Run::create(required(load_scenario(R"(title = "t"
protocols = ["raft"]
duration = "5s"
[cluster]
servers = 3
first_leader = "A"
[[step]]
at = "400ms"
do = "propose A x=1"
[[step]]
at = "800ms"
do = "crash A"
[[step]]
at = "2s"
do = ["restart A"]
)",
                                                                               "test")),
                                                        {}));
  run->run_to_end();
  Story story(run->simulation(), *run->simulation().protocol().info().subjects);
  story.advance();
  const GlobalRecord record(run->simulation(), run->end_us());
  const Phrases phrases = phrases_of(story.run());
  const auto go_to = [&](Stage stage) -> const Milestone& {
    const Milestone* found = nullptr;
    for (const StoryStep& step : story.steps())
      if (step.find(stage) != nullptr) found = step.find(stage);
    REQUIRE(found != nullptr);
    run->seek(found->event);
    return *found;
  };
  const auto verdict = [&](const Sentences& said, const std::string& more = "") {
    const Observation seen = run->observe({1, 64});
    const std::vector<std::string> found =
        objections(Witness(*run, record, seen), phrases, said, said.text(phrases) + more);
    return found.empty() ? "is true" : found.front().substr(0, found.front().find(':'));
  };

  const Milestone& won = go_to(Stage::leader_established);
  SUBCASE("a fact") {
    CHECK(verdict(Sentences().say(kDown, {.servers = server_bit(kA)})) == "is true");
    CHECK(verdict(Sentences().say(kDown, {.servers = server_bit(kA) | server_bit(kB)})) == "is false");
  }
  SUBCASE("a milestone") {
    Milestone stolen = won;
    stolen.server = won.server == kB ? kC : kB;
    CHECK(verdict(Sentences().state(kMilestone, won, "{s} wins term {b}")) == "is true");
    CHECK(verdict(Sentences().state(kMilestone, stolen, "{s} wins term {b}")) == "is false");
  }
  SUBCASE("a belief, and a belief that is told as a fact") {
    const LogIndex decided = go_to(Stage::caught_up).index();
    CHECK(verdict(Sentences().say(kKnowsDecided, {.server = kA, .index = decided})) == "is true");
    CHECK(verdict(Sentences().say(kKnowsDecided, {.server = kA, .index = decided + 1})) == "is false");
    // The restarted server's commit index was 0, but its disk had x=1.
    CHECK(verdict(Sentences().say(kHadMissed, {.server = kA, .other = won.server, .count = decided})) ==
          "is false");
  }
  SUBCASE("a rule of another variant, and a fact that poses as a rule") {
    CHECK(verdict(Sentences().quote(kRule, "Each server votes once per term.")) == "is true");
    for (const char* rule : {"A server increments its term only if a majority would vote for it.",
                             "B votes once.", "A is down.", "Every majority is 3."})
      CHECK(verdict(Sentences().quote(kRule, rule)) == "is false");
  }
  SUBCASE("another event's report") {
    const std::string title = run->observe({}).event.title;
    CHECK(verdict(Sentences().quote(kReport, title)) == "is true");
    go_to(Stage::campaign);
    CHECK(verdict(Sentences().quote(kReport, title)) == "is false");
  }
  SUBCASE("a result") {
    go_to(Stage::rest);
    const TimeUs gap_us = won.time_us - 800'000;
    CHECK(verdict(Sentences().say(kRecovered, {.count = 1, .time_us = gap_us})) == "is true");
    CHECK(verdict(Sentences().say(kRecovered, {.count = 1, .time_us = gap_us / 2})) == "is false");
    CHECK(verdict(Sentences().say(kStuck)) == "is false");
  }
  SUBCASE("a sentence without a claim, or without a check") {
    constexpr ClaimKind kUnknown{"{s} is happy"};
    CHECK(verdict(Sentences().say(kLeads, {won.server}), " All is well.") == "has no claim");
    CHECK(verdict(Sentences().say(kUnknown, {kB})) == "has no check");
    CHECK(verdict(Sentences().state(kConsequence, won, "It will lead for ever")) == "has no check");
  }
}

}  // namespace paxoscope::story_test
