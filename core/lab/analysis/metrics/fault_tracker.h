// Follows which faults are in effect while a simulation plays.
#pragma once

#include <string>
#include <vector>

#include "analysis/metrics/metrics.h"
#include "world/world.h"

namespace paxoscope {

/// A link counts as faulty only if it is worse than at the start, so a chain or a lossy network is no fault.
class FaultTracker {
 public:
  /// `world` must be in its initial state.
  explicit FaultTracker(const World& world);

  /// Call after each action.
  void observe(const World& world);
  /// Returns the intervals in order of time. One that is still open ends at `end_us`.
  [[nodiscard]] std::vector<FaultInterval> intervals(TimeUs end_us) const;

 private:
  [[nodiscard]] std::string describe_faults(const World& world) const;

  size_t servers_;
  std::vector<World::Link> initial_links_;  ///< By position of the sender, then of the receiver.
  std::vector<FaultInterval> ended_;
  FaultInterval current_;  ///< Its label is empty while there is no fault.
};

}  // namespace paxoscope
