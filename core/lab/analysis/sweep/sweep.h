// Plays a sweep in slices, so that a page stays responsive.
#pragma once

#include <optional>
#include <vector>

#include "analysis/sweep/sweep_plan.h"
#include "analysis/sweep/sweep_row.h"

namespace paxoscope {

/// Plays seed 1 with every protocol, then seed 2, and so on. All rows always have the same seeds.
class Sweep {
 public:
  explicit Sweep(SweepPlan plan);
  // The run in progress refers to the plan.
  Sweep(const Sweep&) = delete;
  Sweep& operator=(const Sweep&) = delete;

  /// Plays up to `max_events` more events. Returns false when every seed has been played.
  bool advance(uint64_t max_events);
  /// Changes the number of seeds, which must be at least finished_seeds().
  void set_seeds(uint32_t seeds);

  [[nodiscard]] const SweepPlan& plan() const { return plan_; }
  [[nodiscard]] uint32_t finished_seeds() const { return static_cast<uint32_t>(rows_.front().seeds()); }
  [[nodiscard]] bool is_running() const { return finished_seeds() < plan_.seeds; }
  /// Returns the rows, which are ranked once the sweep has stopped. There are none before the first seed
  /// ends.
  [[nodiscard]] std::vector<SweepRow> rows() const;

 private:
  SweepPlan plan_;
  std::vector<SweepRow> rows_;
  std::vector<SeedResult> current_seed_;  ///< The results of the protocols that have finished it.
  Scenario phased_;                       ///< What a varied plan plays for the current seed.
  std::optional<SeedRun> playing_;
};

}  // namespace paxoscope
