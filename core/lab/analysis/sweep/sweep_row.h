// One protocol's results over many seeds.
#pragma once

#include <cstddef>
#include <vector>

#include "analysis/metrics/metrics.h"
#include "analysis/sweep/seed_run.h"

namespace paxoscope {

/// A stuck or unsafe run ranks after all others, however short its measured downtime is. worst(), median()
/// and leader_changes() require is_ranked().
struct SweepRow {
  const Protocol<Command>* protocol = nullptr;
  std::vector<SeedResult> runs = {};  ///< Ascending by that rank, then by downtime.
  /// The runs that have not performed every action. They played another experiment, so they are not in
  /// `runs`.
  std::vector<SeedResult> incomplete = {};

  void add(const SeedResult& result);
  [[nodiscard]] size_t seeds() const { return runs.size() + incomplete.size(); }
  [[nodiscard]] bool is_ranked() const { return !runs.empty(); }
  /// Returns the run to watch: the worst, or else an incomplete one.
  [[nodiscard]] const SeedResult& example() const { return is_ranked() ? worst() : incomplete.front(); }
  [[nodiscard]] size_t count(RunOutcome outcome) const;
  /// Returns the run with the longest downtime among those with the worst outcome.
  [[nodiscard]] const SeedResult& worst() const;
  /// Returns the run with the median downtime: the better of the middle two, if their number is even.
  [[nodiscard]] const SeedResult& median() const { return runs[(runs.size() - 1) / 2]; }
  [[nodiscard]] MetricSpread leader_changes() const;
};

/// Compares the worst outcomes, then their shares, then the median downtimes. Rows without a rank come last.
bool ranks_before(const SweepRow& one, const SweepRow& other);

}  // namespace paxoscope
