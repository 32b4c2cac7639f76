// A user who moves through a run's story with Next and Back, as the lab does, but without a screen.
#pragma once

#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "analysis/story/step_text.h"
#include "analysis/story/story_player.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "tests/required.h"

namespace paxoscope::story_test {

class StoryReader {
 public:
  static constexpr LogWindow kWindow{1, 64};

  explicit StoryReader(std::unique_ptr<Run> run)
      : run_(std::move(run)), player_(std::make_unique<StoryPlayer>(*run_)) {}

  Run& run() { return *run_; }
  const Story& story() {
    player_->advance();
    return player_->story();
  }
  const StoryStep* current() {
    story();
    return player_->current();
  }
  bool is_at_rest() { return current() != nullptr && player_->is_at_rest(); }

  bool try_action(const std::string& action) {
    return run_->perform(required(parse_action(action))).has_value();
  }
  void next() {
    story();
    const std::optional<StoryPlayer::Stop> stop = player_->next_stop();
    REQUIRE(stop);
    while (stop->moment.time_us > run_->end_us()) REQUIRE(run_->extend());
    player_->go_forward(*stop, Subject::logs, std::bind_front(seek_moment, std::ref(*run_)));
    REQUIRE(run_->event() == stop->moment.events[0]);
  }
  void back() {
    story();
    player_->go_back(std::bind_front(seek_moment, std::ref(*run_)));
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
  std::unique_ptr<StoryPlayer> player_;
};

}  // namespace paxoscope::story_test
