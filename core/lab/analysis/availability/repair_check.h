// Tests whether a repaired cluster works: its leader settles when it is idle, and also while clients write.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "analysis/availability/progress_trial.h"

namespace paxoscope {

class RepairCheck {
 public:
  /// If a race between candidates or lost messages play a part, this many samples must all succeed.
  static constexpr uint32_t kSamples = 8;

  explicit RepairCheck(World repaired) : world_(std::move(repaired)) {}

  /// Plays events until the check ends or `budget`, which it counts down, is 0. Returns whether it has ended.
  bool advance(uint64_t& budget);

  // These require that the check has ended.
  [[nodiscard]] bool is_confirmed() const { return is_confirmed_; }
  [[nodiscard]] bool is_inconclusive() const { return trial_->outcome().is_inconclusive; }
  [[nodiscard]] uint32_t samples() const { return plan_.sample; }
  [[nodiscard]] TimeUs first_answer_us() const { return first_answer_us_; }  ///< In the first sample.
  /// Returns the servers that a pending reconfiguration removes after the repair, and that must then be
  /// stopped.
  [[nodiscard]] ServerSet stopped_later() const { return plan_.stops_once_removed; }

 private:
  /// Takes in the trial run that has ended, and plans the next one. Returns false if there is none.
  bool plan_next(const TrialOutcome& outcome);
  /// After a failed trial run, starts over if servers were removed during it that may have caused the
  /// failure.
  bool plan_second_stage();

  World world_;
  TrialPlan plan_{.load = TrialPlan::Load::steady, .keeps_clients = false};
  std::optional<ProgressTrial> trial_;
  TimeUs first_answer_us_ = 0;
  bool depends_on_luck_ = false;
  bool is_confirmed_ = false;
};

}  // namespace paxoscope
