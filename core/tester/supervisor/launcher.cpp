#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <memory>
#include <new>
#include <system_error>

#include "process/spawn.h"
#include "supervisor/calls.h"
#include "supervisor/launcher.h"
#include "supervisor/step_aborted.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr long kTraceOptions = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD |
                               PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK |
                               PTRACE_O_TRACEEXEC | PTRACE_O_TRACEEXIT;

/// How far the child has come, in memory that it shares with the parent.
struct LaunchProgress {
  enum class Stage : uint8_t { directory, ptrace, seccomp };
  Stage stage = Stage::directory;
  int error = 0;
};

/// Everything is prepared before fork(), because another thread may hold the allocator's lock.
struct ChildPlan {
  std::vector<char*> arguments, environment;
  const char* directory;
  std::array<int, 3> streams;
  sock_fprog filter;
  pid_t parent;
};

/// Removes what the child has inherited and could differ between runs.
void reset_child(const ChildPlan& plan) {
  setsid();  // The terminal's Ctrl-C then reaches only the supervisor.
  for (int number = 1; number < NSIG; ++number) signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);

  for (int target = 0; const int source : plan.streams) dup2(source, target++);
  constexpr long kCloseRange = 436;
  if (syscall(kCloseRange, 3, ~0U, 0) != 0)
    for (int descriptor = 3; descriptor < 1024; ++descriptor) close(descriptor);

  const rlimit no_core_dumps = {0, 0};
  setrlimit(RLIMIT_CORE, &no_core_dumps);
  // Docker's default profile forbids this. Time is still virtual then, but addresses differ between runs.
  personality(ADDR_NO_RANDOMIZE);
}

/// Returns only on failure.
void run_child(const ChildPlan& plan, volatile LaunchProgress& progress) {
  // This covers the moment before PTRACE_O_EXITKILL applies.
  prctl(PR_SET_PDEATHSIG, static_cast<long>(SIGKILL));
  if (getppid() != plan.parent) return;
  reset_child(plan);
  if (*plan.directory != '\0' && chdir(plan.directory) != 0) return;

  progress.stage = LaunchProgress::Stage::ptrace;
  if (ptrace(PTRACE_TRACEME, 0, 0L, 0L) != 0) return;
  kill(getpid(), SIGSTOP);

  progress.stage = LaunchProgress::Stage::seccomp;
  if (prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) != 0) return;
  // The flag keeps older kernels from slowing the node down with the mitigations that a sandbox needs.
  constexpr long kAllowSpeculation = 4;
  if (syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, kAllowSpeculation, &plan.filter) != 0 &&
      prctl(PR_SET_SECCOMP, static_cast<long>(SECCOMP_MODE_FILTER), &plan.filter) != 0)
    return;
  prctl(PR_SET_TSC, static_cast<long>(PR_TSC_SIGSEGV));
  syscall(SYS_execve, plan.arguments[0], plan.arguments.data(), plan.environment.data());
}

Error launch_error(const NodeLaunch& launch, const LaunchProgress& progress) {
  const std::string reason =
      progress.error == 0 ? "" : " (" + std::generic_category().message(progress.error) + ")";
  switch (progress.stage) {
    case LaunchProgress::Stage::ptrace:
      return unavailable("this system forbids ptrace" + reason);
    case LaunchProgress::Stage::seccomp:
      return unavailable("this system forbids seccomp filters" + reason);
    default:
      return Error{"Cannot start " + launch.arguments[0] + " in " + launch.directory + reason + "."};
  }
}

/// Runs a new child to its execve(). On failure, the child has been reaped.
bool run_to_exec(Tracee& tracee, LaunchProgress& progress) {
  Stop stop = StopWaiter::wait_briefly(tracee.id());
  try {
    if (stop.kind != Stop::Kind::gone && ptrace(PTRACE_SETOPTIONS, tracee.id(), 0L, kTraceOptions) != 0) {
      progress = {LaunchProgress::Stage::ptrace, errno};
    } else {
      while (stop.kind == Stop::Kind::signal && stop.number != SIGSYS) stop = tracee.resume();
      if (stop.kind == Stop::Kind::call && tracee.call() == SYS_execve) return true;
    }
  } catch (const StepAborted&) {
    // The caller reports the stage at which this happened.
  }
  if (stop.kind == Stop::Kind::gone) return false;
  kill(tracee.id(), SIGKILL);
  reap_thread(tracee.id());
  return false;
}

}  // namespace

Result<Tracee> launch_tracee(const NodeLaunch& launch, const std::array<int, 3>& streams,
                             const StopWaiter& waiter) {
  PAXO_ASSERT(!launch.arguments.empty());
  const std::vector<sock_filter>& filter = seccomp_filter();
  ChildPlan plan = {
      .arguments = exec_arguments(launch.arguments),
      .environment = exec_environment(launch.environment),
      .directory = launch.directory.c_str(),
      .streams = streams,
      .filter = {static_cast<unsigned short>(filter.size()), const_cast<sock_filter*>(filter.data())},
      .parent = getpid()};

  void* shared = mmap(nullptr, kPageBytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED)  // NOLINT(performance-no-int-to-ptr)
    return system_call_failure("start " + launch.arguments[0]);
  const auto unmap = [](LaunchProgress* page) { munmap(page, kPageBytes); };
  const std::unique_ptr<LaunchProgress, decltype(unmap)> progress(new (shared) LaunchProgress, unmap);

  const pid_t child = fork();
  if (child < 0) return system_call_failure("start " + launch.arguments[0]);
  if (child == 0) {
    run_child(plan, *progress);
    progress->error = errno;
    syscall(SYS_exit_group, 127);
  }
  Tracee tracee(child, waiter);
  if (run_to_exec(tracee, *progress)) return tracee;
  if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
  return tl::unexpected(launch_error(launch, *progress));
}

}  // namespace paxoscope::testing::supervisor

#endif
