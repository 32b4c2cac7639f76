// Finds the rules that kept a trial run from deciding, or from keeping its leader.
#pragma once

#include <vector>

#include "replica/stall_rules.h"
#include "scenarios/availability/progress_trial.h"

namespace paxoscope {

/// A rule's obstacle, as the trial showed it. Obstacle says what the two sets are.
struct StallCause {
  const StallRule* rule = nullptr;
  ServerSet servers = 0;
  ServerSet others = 0;
};

struct ProgressReport {
  TrialOutcome outcome;
  /// The cluster is stuck for as long as the faults last, because no quorum exists.
  bool is_certain = false;
  /// Empty unless the cluster is stuck or unstable, and also if the cause is not known.
  std::vector<StallCause> causes;
  /// In a stall, the servers that reach a quorum and that no cause accounts for.
  ServerSet unexplained = 0;
  /// Some message was still in flight that takes a large part of the trial. No lost election is then blamed.
  bool has_long_delays = false;

  [[nodiscard]] bool needs_repair() const { return outcome.verdict >= ProgressVerdict::unstable; }
};

/// Returns the size of the first configuration's read quorum if some servers reach a write quorum and none of
/// them reaches a read quorum. Otherwise returns 0.
uint32_t unreachable_read_quorum(const World& world, const Connectivity& network);

/// `trial` must have ended.
ProgressReport report_on(const ProgressTrial& trial);
/// Plays a whole trial from `world`.
ProgressReport check_progress(const World& world);

}  // namespace paxoscope
