#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

#include "supervisor/proc_files.h"
#include "supervisor/step_aborted.h"
#include "supervisor/stops.h"
#include "supervisor/tick_timer.h"

namespace paxoscope::testing::supervisor {
namespace {

Stop classify_status(int status) {
  if (!WIFSTOPPED(status)) return {Stop::Kind::gone, status};
  switch (status >> 16) {
    case PTRACE_EVENT_SECCOMP:
      return {Stop::Kind::call};
    case PTRACE_EVENT_CLONE:
    case PTRACE_EVENT_FORK:
    case PTRACE_EVENT_VFORK:
      return {Stop::Kind::child};
    case PTRACE_EVENT_EXEC:
      return {Stop::Kind::exec};
    case PTRACE_EVENT_EXIT:
      return {Stop::Kind::exiting};
    default:
      if (WSTOPSIG(status) == (SIGTRAP | 0x80)) return {Stop::Kind::call_exit};
      return {Stop::Kind::signal, WSTOPSIG(status)};
  }
}

/// Returns nothing if a signal interrupted the wait, or if WNOHANG found the thread running.
std::optional<Stop> try_wait(pid_t thread, int flags, rusage* usage = nullptr) {
  int status = 0;
  const pid_t result = wait4(thread, &status, __WALL | flags, usage);
  if (result == thread) return classify_status(status);
  if (result == 0 || errno == EINTR) return std::nullopt;
  return Stop{Stop::Kind::gone, SIGKILL};
}

}  // namespace

Stop StopWaiter::wait(pid_t thread) const {
  for (;;) {
    if (TickTimer::take_tick()) {
      on_tick_();
      // waitpid() does not report a killed leader while its other threads are unreaped.
      if (has_exited(thread)) return try_wait(thread, WNOHANG).value_or(Stop{Stop::Kind::gone, SIGKILL});
    }
    if (const std::optional<Stop> stop = try_wait(thread, 0)) return *stop;
  }
}

Stop StopWaiter::wait_briefly(pid_t thread) {
  for (;;) {
    if (const std::optional<Stop> stop = try_wait(thread, 0)) return *stop;
    if (has_exited(thread)) return {Stop::Kind::gone, SIGKILL};
  }
}

Stop StopWaiter::wait_for_exec(pid_t caller, const std::vector<pid_t>& threads) const {
  if (threads.size() == 1) return wait(caller);
  for (;;) {
    bool any_left = false;
    for (const pid_t thread : threads) {
      const std::optional<Stop> stop = try_wait(thread, WNOHANG);
      any_left = any_left || !stop || stop->kind != Stop::Kind::gone;
      if (!stop) continue;
      if (stop->kind == Stop::Kind::exec || stop->kind == Stop::Kind::call_exit) return *stop;
      if (stop->kind == Stop::Kind::exiting) ptrace(PTRACE_CONT, thread, 0L, 0L);
    }
    if (!any_left) abort_as_killed();
    if (TickTimer::take_tick()) on_tick_();
    usleep(100);
  }
}

void reap_thread(pid_t thread, rusage* usage) {
  for (;;) {
    ptrace(PTRACE_CONT, thread, 0L, 0L);
    const std::optional<Stop> stop = try_wait(thread, 0, usage);
    if (stop && stop->kind == Stop::Kind::gone) return;
  }
}

void reap_process(pid_t process, rusage* usage) {
  for (const pid_t thread : list_threads(process))
    if (thread != process) reap_thread(thread);
  reap_thread(process, usage);
}

}  // namespace paxoscope::testing::supervisor

#endif
