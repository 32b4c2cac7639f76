// Runs unmodified programs in virtual time, so that a seed always gives the same run.
//
// Each node is a child process, traced with ptrace. A seccomp filter stops it at the system calls that wait,
// read a clock, or reveal randomness or process IDs (calls.h), and the supervisor answers those itself. One
// thread runs at a time, until it waits. When every thread of every node waits, time jumps to the earliest
// deadline. This is not a sandbox: all other system calls go to the kernel.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/result.h"
#include "process/node_runner.h"

namespace paxoscope::testing {

/// Tries the supervisor on a trivial program. Returns a sentence that says why virtual time cannot work here,
/// or an empty string if it works.
std::string check_virtual_time();

/// Returns a runner for nodes 1 to `servers`. It pins the calling thread to one core while it exists.
Result<std::unique_ptr<NodeRunner>> make_virtual_runner(uint32_t servers, uint64_t seed);

}  // namespace paxoscope::testing
