// Creates the first process of a node. The supervisor traces only this child and its descendants.
#pragma once

#include <array>

#include "base/result.h"
#include "process/node_runner.h"
#include "supervisor/tracee.h"

namespace paxoscope::testing::supervisor {

/// Returns a traced child that has stopped before its execve(). `streams` become its descriptors 0, 1 and 2.
/// The kernel kills it and all of its descendants when the calling thread ends.
Result<Tracee> launch_tracee(const NodeLaunch& launch, const std::array<int, 3>& streams,
                             const StopWaiter& waiter);

}  // namespace paxoscope::testing::supervisor
