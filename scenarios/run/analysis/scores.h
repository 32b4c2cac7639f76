// Scores for comparing two runs, defined the same way for every protocol.
#pragma once

#include <cstdint>

#include "view/client_history.h"
#include "view/timeline.h"

namespace paxoscope {

inline constexpr char kDowntimeDefinition[] =
    "The longest time without a completed operation while at least one was waiting. The first election does "
    "not count.";

/// What the clients of a run experienced. The scores come from the client history and the elections, never
/// from the log, whose length depends on whether a protocol logs reads and no-ops.
struct RunScores {
  /// Operations that succeeded: those of simulated clients and the user's own proposals.
  uint64_t completed_operations = 0;
  /// How often a server became leader after a different server. The first leader and re-elections do not
  /// count.
  uint32_t leader_changes = 0;
  /// The longest time between two completed operations, counting only time during which an operation was
  /// waiting. An operation that fails or times out does not end a stall.
  TimeUs longest_stall_us = 0;
};

/// Scores a run at `event`. `history` is the history at that event, whereas `timeline` may extend beyond it.
/// Operations that are still open have waited until `now_us`. Waiting before `from_us`, which is
/// Progress::start_up_us(), is no stall.
RunScores score_run(const History& history, const Timeline& timeline, uint64_t event, TimeUs now_us,
                    TimeUs from_us = 0);

}  // namespace paxoscope
