// Finds the server whose blocked threads explain a stall.
#pragma once

#include <optional>
#include <vector>

#include "model/cluster.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// A blocked thread alone proves nothing: the lock may be held only briefly, and many correct programs leave
/// threads behind that send on a channel. So it also requires that the server has stopped responding.
std::optional<Failure> find_deadlock(const Transcript& transcript, const std::vector<BlockedThread>& blocked,
                                     TimeUs end_us);

/// Explains a stall by a busy loop that holds a lock. `who` has done nothing after the event `since`.
Failure describe_locked_loop(const Transcript& transcript, const std::string& who, EventIndex since,
                             const BlockedThread& loop);

/// Returns a line for each place at which threads wait, such as "raft.go:88: sleeping (1 at S0, 2 at S1)".
std::string waiting_places(const Transcript& transcript, const std::vector<BlockedThread>& blocked);

}  // namespace paxoscope::testing::checks
