#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "supervisor/nanos.h"
#include "supervisor/tick_timer.h"

namespace paxoscope::testing::supervisor {
namespace {

thread_local volatile std::sig_atomic_t tick_received = 0;

int tick_signal() {
  return SIGRTMIN + 4;
}

void mask_ticks(int how, sigset_t* previous) {
  sigset_t ticks;
  sigemptyset(&ticks);
  sigaddset(&ticks, tick_signal());
  pthread_sigmask(how, &ticks, previous);
}

}  // namespace

TickTimer::Scope::Scope() {
  mask_ticks(SIG_UNBLOCK, &previous_);
}

TickTimer::Scope::~Scope() {
  pthread_sigmask(SIG_SETMASK, &previous_, nullptr);
}

// The timer uses system calls directly, because older C libraries keep the wrappers in librt.
TickTimer::TickTimer() {
  struct sigaction action = {};  // It lacks SA_RESTART on purpose.
  action.sa_handler = [](int) { tick_received = 1; };
  sigaction(tick_signal(), &action, nullptr);
  mask_ticks(SIG_BLOCK, nullptr);

  KernelSignalEvent event = {
      .signal = tick_signal(), .notify = SIGEV_THREAD_ID, .thread = static_cast<int>(syscall(SYS_gettid))};
  int timer = -1;
  if (syscall(SYS_timer_create, CLOCK_MONOTONIC, &event, &timer) != 0) return;
  timer_ = timer;
  const timespec interval = to_timespec(kIntervalMs * kMillisecond);
  const itimerspec setting = {interval, interval};
  syscall(SYS_timer_settime, timer_, 0, &setting, nullptr);
}

TickTimer::~TickTimer() {
  if (running()) syscall(SYS_timer_delete, timer_);
}

bool TickTimer::take_tick() {
  if (tick_received == 0) return false;
  tick_received = 0;
  return true;
}

}  // namespace paxoscope::testing::supervisor

#endif
