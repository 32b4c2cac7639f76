// A run that a person has changed, as a scenario of its own.
#include "fixture.h"

#include <string>

#include "engine/file/writer.h"
#include "engine/run/played.h"

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

/// The run's scenario as a file gives it back, standing at the same event.
std::unique_ptr<Run> written_and_read(const Run& run) {
  const auto text = write_scenario(scenario_as_played(run, run.beside(), told_moments(run)));
  REQUIRE_MESSAGE(text, text.error().text);
  auto again = start(load(*text), run.options().seed);
  again->seek(run.event());
  return again;
}

void act(Run& run, const std::string& text) {
  const auto done = run.perform(action(text));
  REQUIRE_MESSAGE(done, done.error().text);
}

}  // namespace

TEST_SUITE("a run as a scenario") {
  TEST_CASE("what was done by hand is in the file, event by event, also between things that happen at the same time") {
    auto run = start(load_file("empty-lab"));
    run->run_until(60'000);
    act(*run, "propose A x=1");
    // With equal delays B and C receive it at the same time: A crashes in between.
    const auto holds = [&](const char* claim) { return claim_holds(*run, *parse_expectation(claim, 1)); };
    while (!holds("holds B x=1") && !holds("holds C x=1")) REQUIRE(run->step(StepUnit::event));
    CHECK(holds("holds B x=1") != holds("holds C x=1"));
    act(*run, "crash A");
    act(*run, "cut B-C");
    run->run_until(1'500'000);
    const auto again = written_and_read(*run);
    CHECK(again->journal().empty());
    CHECK(again->now_us() == run->now_us());
    CHECK(again->state_hash() == run->state_hash());
  }

  TEST_CASE("the script's own deeds and words stay, up to where the run was played") {
    for (const char* id : {"quorum-loss", "register-writers", "replace-one"}) {
      auto run = start(load_file(id), 3);
      run->run_until(run->end_us() / 2);
      act(*run, "crash B");
      run->run_until(run->end_us() * 3 / 4);
      const auto again = written_and_read(*run);
      CHECK(again->state_hash() == run->state_hash());
      const std::vector<LessonStep> told = run->lesson(), kept = again->lesson();
      REQUIRE(kept.size() <= told.size());
      REQUIRE(!kept.empty());
      for (size_t i = 0; i < kept.size(); ++i) {
        CHECK(kept[i].title == told[i].title);
        CHECK(kept[i].event == told[i].event);
      }
    }
  }

  TEST_CASE("of two runs side by side both are in the file, with what the script and a person did on each") {
    for (const char* id : {"quorum-loss", "omni-links-fail", "raft-return"}) {
      RunOptions options;
      options.seed = 3;
      const Scenario scenario = load_file(id);
      if (!scenario.right) options.right = RightSide{"raft-prevote"};
      const auto run = *Run::create(scenario, options);
      run->run_until(run->end_us() / 3);
      act(*run, "crash B");
      while (run->now_us() < run->end_us() / 2) run->step(StepUnit::event);
      act(*run, "restart B");
      run->run_until(run->end_us() * 3 / 4);
      const auto again = written_and_read(*run);
      INFO(std::string(id));
      REQUIRE(again->beside() != nullptr);
      again->run_until(run->now_us());
      CHECK(again->journal().empty());
      CHECK(again->state_hash() == run->state_hash());
      // The right side of a lesson may stand still once more, where only the left one did something.
      if (!scenario.lesson) CHECK(again->beside()->state_hash() == run->beside()->state_hash());
      CHECK(again->beside()->now_us() == run->beside()->now_us());
      for (ServerId server : scenario.world.servers) CHECK(log_text(again->beside()->world(), server) == log_text(run->beside()->world(), server));
    }
  }

  TEST_CASE("a lesson, whose run also stands still where nothing happens, is told at the same moments") {
    auto run = start(load_file("raft-one-entry"));
    run->run_until(400'000);
    act(*run, "crash C");
    run->run_until(500'000);
    const auto again = written_and_read(*run);
    const std::vector<LessonStep> told = run->lesson(), kept = again->lesson();
    REQUIRE(!kept.empty());
    for (size_t i = 0; i < kept.size(); ++i) {
      run->seek(told[i].event);
      again->seek(kept[i].event);
      CHECK(kept[i].title == told[i].title);
      CHECK(again->now_us() == run->now_us());
      for (ServerId id : {1, 2, 3}) CHECK(log_text(again->world(), id) == log_text(run->world(), id));
    }
  }
}
