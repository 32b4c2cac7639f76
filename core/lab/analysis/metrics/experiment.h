// Measures a run, and the run that it is compared with, over one or many seeds. The work can be done in
// slices, so that a page stays responsive.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "analysis/metrics/metrics.h"
#include "base/result.h"

namespace paxoscope {

class Run;

inline constexpr uint32_t kMaxMetricsSeeds = 1'000;
inline constexpr uint64_t kMaxMetricsWindows = 1'000'000;  ///< Of one protocol, over all its seeds.

struct ExperimentOptions {
  TimeUs window_us = kDefaultMetricsWindowUs;     ///< A whole number of milliseconds.
  uint32_t seeds = 1;                             ///< How many, counting up from the run's own seed.
  std::optional<TimeUs> until_us = std::nullopt;  ///< Unset: the end of the scenario.
};

/// Returns an error unless `options` are within the limits for `run`.
Result<void> check_experiment_options(const Run& run, const ExperimentOptions& options);

class Experiment {
 public:
  /// Copies the inputs of `run`'s current branch. The run's position does not matter, and it is not changed.
  Experiment(const Run& run, const ExperimentOptions& options);
  ~Experiment();
  Experiment(const Experiment&) = delete;
  Experiment& operator=(const Experiment&) = delete;

  /// Plays up to `max_events` more events. Returns false when every seed has been measured.
  bool advance(uint64_t max_events);
  void finish() {
    while (advance(UINT64_MAX)) continue;
  }

  [[nodiscard]] uint32_t seeds() const { return options_.seeds; }
  /// Returns the number of seeds that have been measured for all protocols.
  [[nodiscard]] uint32_t finished_seeds() const { return static_cast<uint32_t>(series_.front().runs.size()); }
  /// Returns the share of the work that is done, from 0 to 1.
  [[nodiscard]] double progress() const;
  /// Returns one or two series, each with finished_seeds() runs. The first run is the one that was passed in.
  [[nodiscard]] const std::vector<MetricsSeries>& series() const { return series_; }
  /// Returns whether `run`, which must play the same scenario, still has the same rules, actions and
  /// comparison.
  [[nodiscard]] bool matches(const Run& run) const;

 private:
  struct Workload;

  ExperimentOptions options_;
  std::unique_ptr<Workload> work_;
  std::vector<MetricsSeries> series_;
};

}  // namespace paxoscope
