// Reading clocks, sleeping and yielding.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/syscall.h>

#include <cerrno>

#include "supervisor/calls.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

void finish_reading(NodeState& node, Thread& thread, int64_t result) {
  thread.tracee.finish(result);
  if (node.clock.readings_exhausted()) force_pause(node, thread);
}

void on_clock_gettime(NodeState& node, Thread& thread) {
  const Tracee& tracee = thread.tracee;
  const timespec time = to_timespec(node.clock.read(tracee.int_argument(0)));
  finish_reading(node, thread, tracee.memory().write(tracee.argument(1), time) ? 0 : -EFAULT);
}

void on_gettimeofday(NodeState& node, Thread& thread) {
  const Tracee& tracee = thread.tracee;
  tracee.memory().write(tracee.argument(0), to_timeval(node.clock.read(CLOCK_REALTIME)));
  tracee.memory().write(tracee.argument(1), uint64_t{0});  // The time zone is UTC.
  finish_reading(node, thread, 0);
}

void on_time(NodeState& node, Thread& thread) {
  const int64_t seconds = node.clock.read(CLOCK_REALTIME) / kSecond;
  thread.tracee.memory().write(thread.tracee.argument(0), seconds);
  finish_reading(node, thread, seconds);
}

void on_clock_getres(NodeState& /*node*/, Thread& thread) {
  thread.tracee.memory().write(thread.tracee.argument(1), timespec{0, 1});
  thread.tracee.finish(0);
}

/// `origin` is the run's time from which the requested time counts.
void sleep_thread(NodeState& node, Thread& thread, Nanos origin, Address request, Address remainder) {
  Tracee& tracee = thread.tracee;
  if (thread.attempt == Attempt::timeout) return tracee.finish(0);
  if (thread.attempt == Attempt::signal) {
    tracee.memory().write(remainder, to_timespec(time_left(node, thread)));
    return tracee.finish(-EINTR);
  }
  const auto time = tracee.memory().read<timespec>(request);
  if (!time) return tracee.finish(-EFAULT);
  if (time->tv_sec < 0 || time->tv_nsec < 0 || time->tv_nsec >= kSecond) return tracee.finish(-EINVAL);
  start_wait(node, thread, {.deadline = origin + to_nanos(*time)});
}

void on_nanosleep(NodeState& node, Thread& thread) {
  sleep_thread(node, thread, node.clock.now(), thread.tracee.argument(0), thread.tracee.argument(1));
}

void on_clock_nanosleep(NodeState& node, Thread& thread) {
  const Tracee& tracee = thread.tracee;
  if ((tracee.int_argument(1) & TIMER_ABSTIME) != 0)
    sleep_thread(node, thread, -node.clock.offset(tracee.int_argument(0)), tracee.argument(2), 0);
  else
    sleep_thread(node, thread, node.clock.now(), tracee.argument(2), tracee.argument(3));
}

void on_sched_yield(NodeState& node, Thread& thread) {
  thread.tracee.finish(0);
  if (count_empty_poll(thread))
    force_pause(node, thread);
  else
    node.scheduler.yield(thread);
}

}  // namespace

CallRules time_calls() {
  return {{SYS_clock_gettime, on_clock_gettime},
          {SYS_gettimeofday, on_gettimeofday},
          {SYS_time, on_time},
          {SYS_clock_getres, on_clock_getres},
          {SYS_nanosleep, on_nanosleep},
          {SYS_clock_nanosleep, on_clock_nanosleep},
          {SYS_sched_yield, on_sched_yield}};
}

}  // namespace paxoscope::testing::supervisor

#endif
