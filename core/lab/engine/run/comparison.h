// Two runs side by side, with one clock and the same user actions.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "engine/run/stepper.h"

namespace paxoscope {

/// Returns the user's actions in a form that applies to another run, whose events and messages have other
/// numbers. It computes `simulation` up to its last action.
std::vector<ScheduledAction> portable_actions(Simulation& simulation);

/// One moment of a comparison. A side without an event stands at its last one up to that time.
struct ComparedMoment {
  TimeUs time_us = 0;
  std::array<std::optional<uint64_t>, 2> events = {};  ///< The left side's, and the right side's.
};

/// Owns the right side of a comparison and keeps it synchronized with the left. Nothing else moves the right
/// side.
class Comparison {
 public:
  /// `left_stepper` moves `left`. `right` must be a new run with no right side of its own.
  Comparison(Simulation& left, Stepper& left_stepper, std::unique_ptr<Run> right);
  Comparison(const Comparison&) = delete;
  Comparison& operator=(const Comparison&) = delete;
  ~Comparison();

  [[nodiscard]] const Run& right() const { return *right_; }
  /// The caller must not move it.
  Run& right() { return *right_; }

  // These move both sides, as Stepper moves one. Where either side stops or pauses, both do.
  bool step(const Stop& to);
  bool step_back(const Stop& to);
  bool run_until(TimeUs until_us);
  bool seek_time(TimeUs time_us);
  /// Moves both sides without pausing.
  void seek(const ComparedMoment& moment);

  /// Gives the right side the left side's breakpoints.
  void sync_breakpoints();
  /// Moves the right side to the left side's time.
  void sync_clock();
  /// Repeats the left side's actions on the right, skipping those that are impossible there, and then
  /// synchronizes the clock.
  void sync_actions();
  /// Returns the actions that it has skipped.
  [[nodiscard]] const std::vector<SkippedAction>& skipped() const { return skipped_; }

 private:
  Simulation& left_;
  Stepper& left_stepper_;
  std::unique_ptr<Run> right_;
  Stepper& right_stepper_;
  std::vector<ScheduledAction> repeated_;  ///< The left side's actions that the right side has been given.
  std::vector<SkippedAction> skipped_;
};

}  // namespace paxoscope
