// Explains a run that failed without breaking a safety rule.
#pragma once

#include <vector>

#include "model/cluster.h"
#include "model/failure.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// Describes the crash, hang or exceeded limit in the transcript's last event, which is `aborted`.
Failure describe_abort(const Transcript& transcript);

/// Explains why the servers made no progress, although there has been no fault in the `waited_us` since
/// `calm_since_us`. With `elections_only`, progress means a stable leader; otherwise it means that every
/// server applies a new command.
Failure describe_stall(const Transcript& transcript, TimeUs calm_since_us,
                       const std::vector<BlockedThread>& blocked, bool elections_only,
                       TimeUs waited_us = 20'000'000);

/// What nodes must achieve after the last fault: a stable leader, a new entry at every follower, or answers
/// to a read and a write.
enum class NodeGoal : uint8_t { leader, replication, answers };

/// Explains why the nodes in `connected`, which are a majority, did not reach their goal.
Failure describe_node_stall(const Transcript& transcript, TimeUs calm_since_us, TimeUs waited_us,
                            NodeGoal goal, ServerSet connected);

/// Explains why a Clerk's operation has not returned or, if all have, that the service at `lagging` is behind
/// or that Raft's state at `oversized` is too large. The servers outside `connected` stay cut off.
Failure describe_clerk_stall(const Transcript& transcript, TimeUs calm_since_us, TimeUs waited_us,
                             const std::vector<BlockedThread>& blocked, ServerSet connected,
                             ServerId oversized, ServerId lagging);

}  // namespace paxoscope::testing
