#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <algorithm>

#include "base/assert.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr Nanos kTimerSlack = 50 * kMicrosecond;  // Linux's default.
constexpr int kMaxShortWaits = 16;
constexpr int kMaxEmptyPolls = 4;
constexpr int kMaxReadings = 300;
// A thread that has been paused this often in a row is clearly only waiting, so it gets fewer readings.
constexpr int kPausesOfBusyLoop = 20, kMaxBusyReadings = 12;

}  // namespace

void start_wait(NodeState& node, Thread& thread, Wait wait) {
  const Nanos now = node.clock.now();
  const bool is_short = wait.deadline < now + kForcedPause - kTimerSlack;
  thread.short_waits = is_short ? std::min(thread.short_waits + 1, kMaxShortWaits) : 0;
  if (thread.short_waits == kMaxShortWaits)
    wait.deadline = now + kForcedPause;
  else if (wait.deadline != kNever)
    wait.deadline = std::max(wait.deadline, now) + kTimerSlack;
  thread.empty_polls = thread.forced_pauses = 0;
  // The mask may let in a signal that has been pending for long.
  if (wait.signal_mask && thread.process->was_signaled) thread.may_have_signal = true;
  node.scheduler.block(thread, wait);
}

void continue_wait(NodeState& node, Thread& thread) {
  PAXO_ASSERT(thread.attempt == Attempt::retry);
  node.scheduler.block(thread, thread.wait);
}

Nanos time_left(const NodeState& node, const Thread& thread) {
  return std::max<Nanos>(thread.wait.deadline - kTimerSlack - node.clock.now(), 0);
}

bool count_empty_poll(Thread& thread) {
  return ++thread.empty_polls >= kMaxEmptyPolls;
}

void force_pause(NodeState& node, Thread& thread, Events events) {
  thread.forced_pauses = std::min(thread.forced_pauses + 1, kPausesOfBusyLoop);
  thread.empty_polls = thread.forced_pauses == kPausesOfBusyLoop ? kMaxEmptyPolls : 0;
  node.scheduler.block(
      thread, {.kind = Wait::Kind::pause, .deadline = node.clock.now() + kForcedPause, .events = events});
}

int64_t reading_allowance(const NodeState& node, const Thread& thread) {
  // A JVM reads the clock for every class that it loads, so start-up looks like a busy loop.
  const bool busy = thread.forced_pauses == kPausesOfBusyLoop && node.streams.has_answered();
  return busy ? kMaxBusyReadings : kMaxReadings;
}

int wake_futex(NodeState& node, const Process& process, Address futex, int limit, uint32_t bits) {
  const auto matches = [&](const Thread& thread) {
    return thread.wait.kind == Wait::Kind::futex && thread.wait.futex == futex &&
           thread.process == &process && (thread.wait.futex_bits & bits) != 0;
  };
  return node.scheduler.wake_if(matches, Attempt::woken, limit);
}

}  // namespace paxoscope::testing::supervisor

#endif
