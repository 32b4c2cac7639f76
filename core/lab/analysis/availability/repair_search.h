// Looks for a few actions that make a stuck or unstable cluster available again.
#pragma once

#include <optional>
#include <vector>

#include "analysis/availability/repair_check.h"

namespace paxoscope {

/// Actions that undo faults, and that a RepairCheck has confirmed.
struct Repair {
  std::vector<Action> actions;  ///< Empty if none was found.
  TimeUs first_answer_us = 0;
  uint32_t samples = 0;  ///< How many samples agreed.
  /// The search reached a limit, so there may be a repair that it missed, or a smaller one.
  bool gave_up = false;
  /// A second stage, which stops the servers that a pending reconfiguration removes once the first has
  /// worked.
  std::vector<Action> later_actions = {};
};

/// Tries to undo each fault alone, beginning with those that give the most servers a quorum. If none is
/// enough, it keeps the most promising one, and tries to add another. Finally it drops each action that the
/// repair works without. If it finds nothing within its limits, it tries to undo all faults at once.
class FaultRepairSearch {
 public:
  static constexpr uint32_t kMaxAttempts = 60;  ///< The most sets of actions to try.
  /// The search may play this many events, and the attempt to undo all faults as many again.
  static constexpr uint64_t kMaxEvents = 300'000;

  explicit FaultRepairSearch(World world);

  /// Searches until it ends or `budget`, which counts events, is 0. Returns whether it has ended.
  bool advance(uint64_t& budget);
  /// Returns the best repair so far.
  [[nodiscard]] const Repair& repair() const { return repair_; }

 private:
  struct Candidate {
    Action action;
    bool may_work = false;  ///< After it, some server reaches a quorum, or could once it has caught up.
    uint32_t possible_leaders = 0;
    uint32_t widest_reach = 0;  ///< The most peers that a server has which may lead.
  };

  [[nodiscard]] World after(const std::vector<Action>& actions) const;
  void rank_candidates();
  /// Chooses the actions to test next, or extends `kept_`. Returns false if nothing is left to try.
  bool choose_next(uint64_t& budget);
  /// Plays a slice of the current check. Returns false if the search has used up its events.
  bool advance_check(uint64_t& budget);
  /// Begins the last attempt, unless it is needless. Returns whether it has begun.
  bool undo_everything();

  World world_;
  std::vector<Action> kept_;           ///< These alone are not enough.
  std::vector<Candidate> candidates_;  ///< What could be added to `kept_`, the most promising last.
  size_t untested_ = 0;                ///< The candidates before this position have not been tested.
  size_t droppable_ = 0;               ///< The repair's actions before this position may be unnecessary.
  uint32_t attempts_ = 0;
  uint64_t events_left_ = kMaxEvents;
  bool has_doubts_ = false;  ///< Some check was inconclusive.
  bool is_last_attempt_ = false;
  std::vector<Action> tested_;
  std::optional<RepairCheck> check_;  ///< It began with `tested_`.
  Repair repair_;
};

/// Runs a whole search.
Repair find_repair(const World& world);

}  // namespace paxoscope
