// The rules by which threads wait, and by which those that never wait are made to.
#pragma once

#include "supervisor/node_state.h"

namespace paxoscope::testing::supervisor {

/// How long a thread pauses when it is caught in a busy loop.
inline constexpr Nanos kForcedPause = kMillisecond;

/// Starts a wait that the thread has asked for. Every timeout is slightly late, as on Linux, so that time
/// always passes.
void start_wait(NodeState& node, Thread& thread, Wait wait);
/// Resumes the wait after a retry that has found nothing.
void continue_wait(NodeState& node, Thread& thread);
/// Returns the time until the deadline of the wait that has just ended.
Nanos time_left(const NodeState& node, const Thread& thread);

/// Records a call that looked for work and found none. Returns true if the thread is in a busy loop.
bool count_empty_poll(Thread& thread);
/// Makes a thread in a busy loop pause after its call, until one of `events` at the latest.
void force_pause(NodeState& node, Thread& thread, Events events = 0);
/// Returns how often a thread that starts to run may read the clock before it counts as a busy loop.
int64_t reading_allowance(const NodeState& node, const Thread& thread);

/// Wakes threads that wait on a futex, and returns their number.
int wake_futex(NodeState& node, const Process& process, Address futex, int limit, uint32_t bits = ~0U);

}  // namespace paxoscope::testing::supervisor
