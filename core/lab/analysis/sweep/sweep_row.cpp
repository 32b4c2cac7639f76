#include "analysis/sweep/sweep_row.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace paxoscope {

void SweepRow::add(const SeedResult& result) {
  // A violation counts, whichever actions have led to it.
  if (result.refused_actions > 0 && result.outcome != RunOutcome::unsafe) return incomplete.push_back(result);
  const auto rank = [](const SeedResult& run) {
    return std::pair(std::max(run.outcome, RunOutcome::unstable), run.downtime_us);
  };
  runs.insert(std::partition_point(runs.begin(), runs.end(),
                                   [&](const SeedResult& run) { return rank(run) <= rank(result); }),
              result);
}

size_t SweepRow::count(RunOutcome outcome) const {
  return static_cast<size_t>(
      std::count_if(runs.begin(), runs.end(), [&](const SeedResult& run) { return run.outcome == outcome; }));
}

const SeedResult& SweepRow::worst() const {
  return *std::max_element(runs.rbegin(), runs.rend(),
                           [](const SeedResult& a, const SeedResult& b) { return a.outcome < b.outcome; });
}

MetricSpread SweepRow::leader_changes() const {
  std::vector<int64_t> values(runs.size());
  std::transform(runs.begin(), runs.end(), values.begin(),
                 [](const SeedResult& run) { return run.leader_changes; });
  return spread_of(std::move(values));
}

bool ranks_before(const SweepRow& one, const SweepRow& other) {
  if (!one.is_ranked() || !other.is_ranked()) return one.is_ranked();
  const auto rank = [](const SweepRow& row) {
    const RunOutcome worst = row.worst().outcome;
    return std::tuple(worst, row.count(worst),
                      row.median().outcome < RunOutcome::stuck ? row.median().downtime_us : 0);
  };
  return rank(one) < rank(other);
}

}  // namespace paxoscope
