// Looks for a few actions that make a stuck or unstable cluster available again.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/availability/progress_trial.h"

namespace paxoscope {

/// Actions that each undo one fault. A trial that began with them has ended with a stable leader and answers.
/// If that hinged on a race between candidates, so have trials with other timings.
struct Repair {
  std::vector<Action> actions;
  TimeUs first_answer_us = 0;
};

/// Tries to undo each fault alone, beginning with those that give the most servers a quorum. If none is
/// enough, it keeps the most promising one, and tries to add another. Finally it drops each action that the
/// repair works without. So the result is a smallest repair if it has one or two actions.
class FaultRepairSearch {
 public:
  static constexpr uint32_t kMaxTrials = 60;  ///< The most sets of actions to try before giving up.
  static constexpr uint32_t kTimings = 8;     ///< How many trials confirm a repair that involves a race.

  explicit FaultRepairSearch(World world);

  /// Searches until it ends or `budget`, which counts events, is 0. Returns whether it has ended.
  bool advance(uint64_t& budget);
  /// Returns the best repair so far, if one has been found.
  [[nodiscard]] const std::optional<Repair>& repair() const { return repair_; }

 private:
  struct Candidate {
    Action action;
    uint32_t possible_leaders = 0;
    uint32_t widest_reach = 0;  ///< The most peers that a server has which may lead.
  };

  [[nodiscard]] World after(const std::vector<Action>& actions) const;
  void rank_candidates();
  /// Chooses the actions to test next, or extends `kept_`. Returns false if nothing is left to try.
  bool choose_next(uint64_t& budget);

  World world_;
  std::vector<Action> kept_;           ///< These alone are not enough.
  std::vector<Candidate> candidates_;  ///< What could be added to `kept_`, the most promising last.
  size_t untested_ = 0;                ///< The candidates before this position have not been tested.
  size_t droppable_ = 0;               ///< The repair's actions before this position may be unnecessary.
  uint32_t trials_ = 0;
  std::vector<Action> tested_;
  std::optional<ProgressTrial> trial_;  ///< It began with `tested_`.
  uint32_t timing_ = 0;                 ///< The timing of `trial_`.
  TimeUs first_answer_us_ = 0;          ///< In the first trial of `tested_`.
  std::optional<Repair> repair_;
};

/// Runs a whole search.
std::optional<Repair> find_repair(const World& world);

}  // namespace paxoscope
