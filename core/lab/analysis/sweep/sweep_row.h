// One protocol's results over many seeds.
#pragma once

#include <cstddef>
#include <vector>

#include "analysis/metrics/metrics.h"
#include "analysis/sweep/seed_run.h"

namespace paxoscope {

/// A stuck or unsafe run ranks after all others, however short its measured downtime is. All functions but
/// add() and count() require a run.
struct SweepRow {
  const Protocol<Command>* protocol = nullptr;
  std::vector<SeedResult> runs = {};  ///< Ascending by that rank, then by downtime.

  void add(const SeedResult& result);
  [[nodiscard]] size_t count(RunOutcome outcome) const;
  /// Returns the run with the longest downtime among those with the worst outcome.
  [[nodiscard]] const SeedResult& worst() const;
  /// Returns the run with the median downtime: the better of the middle two, if their number is even.
  [[nodiscard]] const SeedResult& median() const { return runs[(runs.size() - 1) / 2]; }
  [[nodiscard]] MetricSpread leader_changes() const;
};

/// Compares the worst outcomes, then their shares, then the median downtimes.
bool ranks_before(const SweepRow& one, const SweepRow& other);

}  // namespace paxoscope
