// Signals stay with the kernel. The supervisor only finds out which waiting thread they interrupt.
#pragma once

#include "supervisor/node_state.h"

namespace paxoscope::testing::supervisor {

/// Records that a signal has been sent to a process, or to one of its threads if `target` is not null.
void note_signal(NodeState& node, Process& process, Thread* target = nullptr);

/// Returns whether a pending signal would end the thread's wait, by running a handler or killing it.
bool is_interrupted(const Thread& thread);

/// Replaces what would differ between runs: the sender's ID, and a child's processor time.
void make_repeatable(const NodeState& node, siginfo_t& info);

/// Handles a thread that has stopped to receive a signal.
void receive_signal(NodeState& node, Thread& thread);

}  // namespace paxoscope::testing::supervisor
