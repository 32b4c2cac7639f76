// Remembers the answers that need a replay, so that views can ask for them in every frame.
#pragma once

#include <optional>
#include <tuple>
#include <vector>

#include "analysis/causes/entry_journey.h"
#include "analysis/causes/leader_history.h"

namespace paxoscope::ui {

/// Serves one simulation, which must outlive it.
class CauseCache {
 public:
  explicit CauseCache(const Simulation& simulation) : simulation_(&simulation), leaders_(simulation) {}

  [[nodiscard]] const Simulation& simulation() const { return *simulation_; }
  LeaderHistory& leaders() { return leaders_; }
  /// Returns what FaultHistory::explain_timeout() does.
  const std::optional<TimeoutCause>& timeout_cause(uint64_t event);
  /// Returns what entry_journey() does.
  const std::vector<JourneyStep>& journey(ServerId server, LogIndex index);

 private:
  void forget_if_revised();

  const Simulation* simulation_;
  uint64_t revision_ = simulation_->revision();
  LeaderHistory leaders_;
  FaultHistory faults_{*simulation_};
  std::optional<uint64_t> timeout_event_;
  std::optional<TimeoutCause> timeout_cause_;
  /// A server, an index, the identity of the entry there, and whether the server knows it to be decided.
  std::tuple<ServerId, LogIndex, uint64_t, bool> entry_;
  std::vector<JourneyStep> journey_;
};

}  // namespace paxoscope::ui
