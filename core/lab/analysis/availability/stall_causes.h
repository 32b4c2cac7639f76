// Finds the rules that kept a trial run from deciding, or from keeping its leader.
#pragma once

#include <vector>

#include "analysis/availability/progress_trial.h"
#include "replica/stall_rules.h"
#include "world/connectivity.h"

namespace paxoscope {

/// A rule's obstacle, as the trial showed it. Obstacle says what the two sets are.
struct StallCause {
  const StallRule* rule = nullptr;
  ServerSet servers = 0;
  ServerSet others = 0;
};

struct StallDiagnosis {
  std::vector<StallCause> causes;  ///< Empty if the cause is not known.
  /// In a stall, the servers that reach a quorum and that no cause accounts for.
  ServerSet unexplained = 0;
  /// Some message was still in flight that takes a large part of the trial. No lost election is then blamed.
  bool has_long_delays = false;
};

/// `trial` has ended without an answer.
StallDiagnosis diagnose_stall(const ProgressTrial& trial);
/// `trial` has ended with elections still going on.
StallDiagnosis diagnose_instability(const ProgressTrial& trial);

/// Returns whether no run from here can decide without a repair.
bool lacks_any_quorum(const World& world);
/// Returns the size of the read quorum if some servers reach a write quorum and none of them reaches a read
/// quorum. Otherwise returns 0.
uint32_t unreachable_read_quorum(const World& world, const Connectivity& network);
/// Returns whether the server receives the log without a vote.
bool is_learner(const World::Host& host);
/// Returns the running servers that have been removed, but do not know it.
ServerSet unknowingly_removed(const World& world, const Connectivity& network);

}  // namespace paxoscope
