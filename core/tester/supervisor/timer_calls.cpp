// alarm(), interval timers, POSIX timers and timerfds. A timerfd is really an eventfd, which reads the same.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <poll.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "supervisor/calls.h"
#include "supervisor/signals.h"
#include "supervisor/tick_timer.h"

namespace paxoscope::testing::supervisor {
namespace {

struct TimerSetting {
  Nanos value = 0;  ///< 0 if the timer is stopped.
  Nanos interval = 0;
};

TimerSetting setting_of(const NodeState& node, const VirtualTimer& timer) {
  if (timer.deadline == kNever) return {};
  return {std::max(timer.deadline - node.clock.now(), kMicrosecond), timer.interval};
}

void set_timer(const NodeState& node, VirtualTimer& timer, TimerSetting setting, bool absolute) {
  const Nanos now = node.clock.now();
  const Nanos origin = absolute ? -node.clock.offset(timer.clock) : now;
  timer.deadline = setting.value == 0 ? kNever : std::max(origin + setting.value, now + kMicrosecond);
  timer.interval = setting.interval;
}

VirtualTimer& alarm_timer(NodeState& node, const Thread& thread) {
  VirtualTimer& timer = node.timers.add({thread.process->id, TimerKey::Kind::alarm});
  timer.signal = SIGALRM;
  return timer;
}

void on_alarm(NodeState& node, Thread& thread) {
  VirtualTimer& timer = alarm_timer(node, thread);
  thread.tracee.finish((setting_of(node, timer).value + kSecond - 1) / kSecond);
  set_timer(node, timer, {static_cast<uint32_t>(thread.tracee.argument(0)) * kSecond}, false);
}

/// Handles getitimer() and setitimer(). The timers of processor time never fire.
void on_interval_timer(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  VirtualTimer unused;
  VirtualTimer& timer = tracee.int_argument(0) == ITIMER_REAL ? alarm_timer(node, thread) : unused;
  const TimerSetting old = setting_of(node, timer);
  const bool sets = tracee.call() == SYS_setitimer;
  if (sets) {
    const itimerval wanted = tracee.memory().read<itimerval>(tracee.argument(1)).value_or(itimerval{});
    set_timer(node, timer, {to_nanos(wanted.it_value), to_nanos(wanted.it_interval)}, false);
  }
  tracee.memory().write(tracee.argument(sets ? 2 : 1),
                        itimerval{to_timeval(old.interval), to_timeval(old.value)});
  tracee.finish(0);
}

void on_timer_create(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  TimerKey key = {thread.process->id, TimerKey::Kind::posix};
  while (node.timers.find(key) != nullptr) ++key.number;
  const KernelSignalEvent usual = {static_cast<uint64_t>(key.number), SIGALRM, SIGEV_SIGNAL};
  const KernelSignalEvent event = tracee.memory().read<KernelSignalEvent>(tracee.argument(1)).value_or(usual);
  if (!tracee.memory().write(tracee.argument(2), key.number)) return tracee.finish(-EFAULT);
  node.timers.add(key) = {.clock = tracee.int_argument(0),
                          .signal = event.notify == SIGEV_NONE ? 0 : event.signal,
                          .thread = event.notify == SIGEV_THREAD_ID ? event.thread : 0,
                          .value = event.value};
  tracee.finish(0);
}

void on_timer_delete(NodeState& node, Thread& thread) {
  const TimerKey key = {thread.process->id, TimerKey::Kind::posix, thread.tracee.int_argument(0)};
  thread.tracee.finish(node.timers.remove(key) ? 0 : -EINVAL);
}

void on_timer_getoverrun(NodeState& /*node*/, Thread& thread) {
  thread.tracee.finish(0);
}

void on_timerfd_create(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  const int64_t result = tracee.execute(SYS_eventfd2, {0, tracee.argument(1) & (TFD_CLOEXEC | TFD_NONBLOCK)});
  if (result >= 0) {
    const TimerKey key = {thread.process->id, TimerKey::Kind::descriptor, static_cast<int>(result)};
    node.timers.add(key) = {.clock = tracee.int_argument(0)};
  }
  tracee.finish(result);
}

/// Discards the expirations that the node has not read.
void drain_timerfd(Tracee& tracee) {
  const ScratchMemory scratch = tracee.scratch(pollfd{tracee.int_argument(0), POLLIN, 0});
  if (tracee.execute(SYS_poll, {scratch.address(), 1, 0}) == 1)
    tracee.execute(SYS_read, {tracee.argument(0), scratch.address(), sizeof(uint64_t)});
}

/// Handles timer_gettime(), timer_settime() and their counterparts for descriptors, which are alike.
template <TimerKey::Kind kKind, bool kSets>
void on_timer_setting(NodeState& node, Thread& thread) {
  static_assert(TIMER_ABSTIME == TFD_TIMER_ABSTIME);
  Tracee& tracee = thread.tracee;
  VirtualTimer* timer = node.timers.find({thread.process->id, kKind, tracee.int_argument(0)});
  if (timer == nullptr) return tracee.finish(-EINVAL);
  const TimerSetting old = setting_of(node, *timer);
  if (kSets) {
    const auto wanted = tracee.memory().read<itimerspec>(tracee.argument(2));
    if (!wanted) return tracee.finish(-EFAULT);
    set_timer(node, *timer, {to_nanos(wanted->it_value), to_nanos(wanted->it_interval)},
              (tracee.int_argument(1) & TIMER_ABSTIME) != 0);
    if (kKind == TimerKey::Kind::descriptor) drain_timerfd(tracee);
  }
  tracee.memory().write(tracee.argument(kSets ? 3 : 1),
                        itimerspec{to_timespec(old.interval), to_timespec(old.value)});
  tracee.finish(0);
}

void fire_timerfd(NodeState& node, const Process& process, const TimerExpiry& expiry) {
  for (Thread* thread : process.threads) {
    Tracee& tracee = thread->tracee;
    if (!tracee.in_call()) continue;
    // The check matters after close_range(), which leaves the timer behind.
    if (file_kind(node, *thread, expiry.key.number) != FileKind::counter) return;
    const ScratchMemory count = tracee.scratch(expiry.count);
    tracee.execute(SYS_write,
                   {static_cast<uint64_t>(expiry.key.number), count.address(), sizeof expiry.count});
    return node.scheduler.post(kDescriptorChanged);
  }
}

void fire_signal_timer(NodeState& node, Process& process, const TimerExpiry& expiry) {
  const VirtualTimer& timer = expiry.timer;
  siginfo_t info = {};
  info.si_signo = timer.signal;
  info.si_code = SI_TIMER;
  static_assert(sizeof info.si_value == sizeof timer.value);
  std::memcpy(&info.si_value, &timer.value, sizeof timer.value);
  Thread* target = node.tasks.find_thread(timer.thread);
  if (timer.signal == SIGKILL)
    node.killed.push_back(process.id);
  else if (timer.thread == 0)
    syscall(SYS_rt_sigqueueinfo, process.real_id, timer.signal, &info);
  else if (target != nullptr)
    syscall(SYS_rt_tgsigqueueinfo, process.real_id, target->tracee.id(), timer.signal, &info);
  note_signal(node, process, target);
}

}  // namespace

void fire_timers(NodeState& node, Nanos now) {
  while (const std::optional<TimerExpiry> expiry = node.timers.take_expired(now)) {
    Process* process = node.tasks.find_process(expiry->key.process);
    PAXO_ASSERT(process != nullptr);
    if (expiry->key.kind == TimerKey::Kind::descriptor)
      fire_timerfd(node, *process, *expiry);
    else if (expiry->timer.signal != 0)
      fire_signal_timer(node, *process, *expiry);
  }
}

CallRules timer_calls() {
  using Kind = TimerKey::Kind;
  return {{SYS_alarm, on_alarm},
          {SYS_getitimer, on_interval_timer},
          {SYS_setitimer, on_interval_timer},
          {SYS_timer_create, on_timer_create},
          {SYS_timer_delete, on_timer_delete},
          {SYS_timer_getoverrun, on_timer_getoverrun},
          {SYS_timer_gettime, on_timer_setting<Kind::posix, false>},
          {SYS_timer_settime, on_timer_setting<Kind::posix, true>},
          {SYS_timerfd_create, on_timerfd_create},
          {SYS_timerfd_gettime, on_timer_setting<Kind::descriptor, false>},
          {SYS_timerfd_settime, on_timer_setting<Kind::descriptor, true>}};
}

}  // namespace paxoscope::testing::supervisor

#endif
