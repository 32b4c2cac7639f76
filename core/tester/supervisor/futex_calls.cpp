// Futexes, on which locks, condition variables and joins are built.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <linux/futex.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>

#include "supervisor/calls.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

/// Returns 0 if the futex holds the value of argument `index`, or else the call's result.
int compare_futex(const Tracee& tracee, size_t index) {
  const auto value = tracee.memory().read<int32_t>(tracee.argument(0));
  if (!value) return -EFAULT;
  return *value == tracee.int_argument(index) ? 0 : -EAGAIN;
}

void wait_on_futex(NodeState& node, Thread& thread, Nanos origin, uint32_t bits) {
  Tracee& tracee = thread.tracee;
  const Address timeout = tracee.argument(3);
  if (thread.attempt == Attempt::woken) return tracee.finish(0);
  if (thread.attempt == Attempt::timeout) return tracee.finish(-ETIMEDOUT);
  if (thread.attempt == Attempt::signal)
    return timeout == 0 ? tracee.execute_own_call() : tracee.finish(-EINTR);

  if (const int result = compare_futex(tracee, 2); result != 0) return tracee.finish(result);
  Wait wait = {.kind = Wait::Kind::futex, .futex = tracee.argument(0), .futex_bits = bits};
  if (timeout != 0) {
    const auto time = tracee.memory().read<timespec>(timeout);
    if (!time) return tracee.finish(-EFAULT);
    wait.deadline = origin + to_nanos(*time);
  }
  start_wait(node, thread, wait);
}

void wake_futex_waiters(NodeState& node, Thread& thread, uint32_t bits) {
  Tracee& tracee = thread.tracee;
  const Address futex = tracee.argument(0);
  int count = wake_futex(node, *thread.process, futex, std::max(tracee.int_argument(2), 1), bits);
  if ((tracee.int_argument(1) & FUTEX_PRIVATE_FLAG) == 0) {
    // After fork(), shared memory has the same address in each process. A needless wake-up is harmless.
    for (const auto& [id, process] : node.tasks.processes())
      if (&process != thread.process) count += wake_futex(node, process, futex, INT32_MAX, bits);
  }
  tracee.finish(count);
  // A busy loop may hold its lock at every forced pause, so the waiter gets its turn now.
  if (count > 0 && thread.forced_pauses > 0) node.scheduler.yield(thread);
}

/// Wakes the threads that the call would move to another futex too. They check their condition again anyway.
void requeue_futex_waiters(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  const int64_t limit = int64_t{tracee.int_argument(2)} + tracee.int_argument(3);
  tracee.finish(wake_futex(node, *thread.process, tracee.argument(0),
                           static_cast<int>(std::clamp<int64_t>(limit, 0, INT32_MAX))));
}

void on_futex(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  const int operation = tracee.int_argument(1);
  const auto bits = static_cast<uint32_t>(tracee.argument(5));
  const int clock = (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  switch (operation & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
      return wait_on_futex(node, thread, node.clock.now(), FUTEX_BITSET_MATCH_ANY);
    case FUTEX_WAIT_BITSET:
      return wait_on_futex(node, thread, -node.clock.offset(clock), bits);
    case FUTEX_WAKE:
      return wake_futex_waiters(node, thread, FUTEX_BITSET_MATCH_ANY);
    case FUTEX_WAKE_BITSET:
      return wake_futex_waiters(node, thread, bits);
    case FUTEX_CMP_REQUEUE:
      if (const int result = compare_futex(tracee, 5); result != 0) return tracee.finish(result);
      return requeue_futex_waiters(node, thread);
    case FUTEX_REQUEUE:
      return requeue_futex_waiters(node, thread);
    default:
      return tracee.finish(-ENOSYS);  // C libraries cope with kernels that lack priority inheritance.
  }
}

}  // namespace

CallRules futex_calls() {
  return {{SYS_futex, on_futex}};
}

}  // namespace paxoscope::testing::supervisor

#endif
