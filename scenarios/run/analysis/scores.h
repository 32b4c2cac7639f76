// Scores for comparing two runs, defined the same way for every protocol.
#pragma once

#include <cstdint>

#include "view/client_history.h"

namespace paxoscope {

class World;  // world/world.h

/// Returns whether `leader` leads only because the protocol has a fixed first view, from which it is about to
/// hand over to the setup's first leader. That hand-over is the first election, and no leader change.
bool is_placeholder_leader(const World& world, ServerId leader);

inline constexpr char kDowntimeDefinition[] =
    "The longest time without a completed operation while at least one was waiting. The first election does "
    "not count.";

/// What the clients of a run experienced. The scores come from the client history, never
/// from the log, whose length depends on whether a protocol logs reads and no-ops.
struct RunScores {
  /// Operations that succeeded: those of simulated clients and the user's own proposals.
  uint64_t completed_operations = 0;
  /// The longest time between two completed operations, counting only time during which an operation was
  /// waiting. An operation that fails or times out does not end a stall.
  TimeUs longest_stall_us = 0;
};

/// Operations that are still open have waited until `now_us`. Waiting before `from_us`, which is
/// Progress::start_up_us(), is no stall.
RunScores score_run(const History& history, TimeUs now_us, TimeUs from_us = 0);

}  // namespace paxoscope
