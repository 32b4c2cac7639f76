// Searches for the futures in which a server wins although it could not win now.
//
// If a Raft leader sends a follower all the entries that it lacks at once, the follower ends up with a log
// that can win, so no other server gains its vote. But if the entries come a few at a time, the first few can
// replace a longer or later suffix and leave the follower less up-to-date than it was.
#pragma once

#include <vector>

#include "engine/answers/holdings.h"

namespace paxoscope {

struct RepairStep {
  ServerId leader = 0;
  ServerId follower = 0;  ///< 0: `leader` wins an election.
  bool appends = false;   ///< For an election: the leader then appends an entry.
  LogIndex length = 0;    ///< Otherwise: the follower's length afterwards, or 0 for the leader's whole log.
};

struct RepairLimits {
  uint32_t quorum = 0;
  uint32_t entries_per_message = 1;
  bool leaders_append = false;  ///< Every new leader appends a no-op.
  size_t max_steps = SIZE_MAX;  ///< The search gives up after it has tried this many.
};

struct RepairPlan {
  std::vector<RepairStep> steps = {};  ///< Empty if there is no way.
  bool complete = true;                ///< False if the search stopped at its limit.
};

/// Returns the fewest steps after which `logs[target]`, unchanged, is as up-to-date as a quorum's logs.
RepairPlan plan_partial_repair(const std::vector<ServerLog>& logs, size_t target, const RepairLimits& limits);

}  // namespace paxoscope
