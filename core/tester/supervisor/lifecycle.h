// How a node's programs start, and how its threads and processes end.
#pragma once

#include <cstdint>

#include "supervisor/node_state.h"

namespace paxoscope::testing::supervisor {

/// Runs the thread's execve(), and makes the new program repeatable. Returns 0 or a negated errno.
int64_t execute_program(NodeState& node, Thread& thread);

/// Removes a thread that has stopped at its exit, while others of its process remain.
void end_thread(NodeState& node, Thread& thread);
/// Removes a process that is exiting or has been killed, and tells its parent.
void end_process(NodeState& node, Process& process);
/// Kills and reaps every process of the node.
void kill_all_processes(NodeState& node);

/// One call returns at most this many random bytes, as on older kernels.
inline constexpr uint64_t kMaxRandomBytes = uint64_t{32} << 20;

/// Fills a range of the thread's memory from its process's random stream.
bool write_random_bytes(Thread& thread, Address address, size_t size);

}  // namespace paxoscope::testing::supervisor
