// A departure from a lesson's script: a copy of its run on which only the lecturer acts.
#pragma once

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/run/run.h"

namespace paxoscope {

/// Continues a run, or both sides of a comparison, without the rest of its script. It moves from one event
/// worth narrating to the next, and can take back each move. The original run is never changed.
class WhatIf {
 public:
  /// Copies `source` at its current event. Servers, timers, links and messages in flight stay as they are,
  /// but the script no longer delays a type of message or holds messages in a traitor's tray.
  explicit WhatIf(const Run& source);

  /// Returns 2 for a comparison, and otherwise 1.
  [[nodiscard]] size_t sides() const { return runs_[1] ? 2 : 1; }
  [[nodiscard]] const Run& run(size_t side) const { return *runs_[side]; }
  /// The caller must leave the run at its event.
  Run& run(size_t side) { return *runs_[side]; }
  [[nodiscard]] TimeUs now_us() const;

  /// Performs `action` on each side that allows it. If none does, it fails and changes nothing. A `fire`
  /// action without a timer's ID fires the server's election timer, or else whichever of its timers is
  /// running. A partition into two groups only cuts links, and heals none.
  Result<void> act(const Action& action);
  /// Moves to the next event worth narrating. Returns false, and stays, if only idle events follow.
  bool step();
  /// The same with other stops. `seek_next` moves a side's run to its next one, or returns false.
  bool step(const std::function<bool(size_t side)>& seek_next);
  /// Takes back the latest step or action. Returns false if there is none.
  bool back();

  /// Returns whether the current event of `side` is the result of the latest step or action.
  [[nodiscard]] bool has_news(size_t side) const { return moves_.back().has_news[side]; }
  /// Returns the actions so far, oldest first.
  [[nodiscard]] const std::vector<Action>& changes() const { return changes_; }
  /// Returns a run whose script does all that has happened here, at the same moment. It is named after the
  /// lesson.
  [[nodiscard]] Result<std::unique_ptr<Run>> as_experiment(const std::string& lesson_title) const;

 private:
  /// Where a step or an action has led.
  struct Move {
    std::array<uint64_t, 2> events = {};
    std::array<bool, 2> has_news = {};
    bool is_action = false;
  };

  void record(Move move);
  void seek_latest_move();

  std::array<std::unique_ptr<Run>, 2> runs_;
  std::vector<Move> moves_;  ///< Never empty: the first is the starting point.
  std::vector<Action> changes_;
};

}  // namespace paxoscope
