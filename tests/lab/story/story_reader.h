// A user who moves through a run's story with Next and Back, as the lab does, but without a screen.
#pragma once

#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "analysis/story/step_text.h"
#include "analysis/story/story_cursor.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "tests/required.h"

namespace paxoscope::story_test {

class StoryReader {
 public:
  static constexpr LogWindow kWindow{1, 64};

  explicit StoryReader(std::unique_ptr<Run> run)
      : run_(std::move(run)),
        cursor_(run_->simulation(), *run_->simulation().protocol().info().subjects, 0) {}

  Run& run() { return *run_; }
  const Story& story() {
    cursor_.advance(UINT64_MAX);
    return cursor_.story();
  }
  const StoryStep* current() {
    story();
    return cursor_.current();
  }
  bool is_at_rest() { return current() != nullptr && current()->find(Stage::rest) != nullptr; }

  bool try_action(const std::string& action) {
    return run_->perform(required(parse_action(action))).has_value();
  }
  void next() {
    story();
    const std::optional<StoryCursor::Place> place = cursor_.next({});
    REQUIRE(place);
    while (place->moment.time_us > run_->end_us()) REQUIRE(run_->extend());
    cursor_.go_forward(*place, Subject::logs);
    run_->seek(place->moment.event);
    REQUIRE(run_->event() == place->moment.event);
  }
  void back() {
    story();
    run_->seek(cursor_.go_back({}).moment.event);
  }

  /// Tells the current step.
  ToldStep tell(const Observation& seen) { return tell_step(story(), *current(), {seen, run_->lesson()}); }
  /// Presses Next until rest, and returns a line for each step: its headline, and then its reason.
  std::vector<std::string> read_to_rest() {
    std::vector<std::string> lines;
    while (!is_at_rest() && lines.size() < 200) {
      next();
      const ToldStep told = tell(run_->observe(kWindow));
      lines.push_back(concat(told.headline, " ", told.reason));
    }
    return lines;
  }

 private:
  std::unique_ptr<Run> run_;
  StoryCursor cursor_;
};

}  // namespace paxoscope::story_test
