#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "supervisor/fatal_calls.h"

namespace paxoscope::testing::supervisor {
namespace {

struct NeededCall {
  long number;
  std::string_view name;
};

constexpr NeededCall kNeededCalls[] = {{SYS_ptrace, "ptrace"},
                                       {SYS_seccomp, "seccomp filters"},
                                       {SYS_process_vm_readv, "process_vm_readv"},
                                       {SYS_process_vm_writev, "process_vm_writev"},
                                       {SYS_personality, "personality"},
                                       {SYS_sched_setaffinity, "sched_setaffinity"},
                                       {SYS_memfd_create, "memfd_create"},
                                       {SYS_timer_create, "timer_create"}};

bool kills_its_caller(long call) {
  const pid_t child = fork();
  if (child < 0) return false;
  if (child == 0) {
    const rlimit no_core_dumps = {0, 0};
    setrlimit(RLIMIT_CORE, &no_core_dumps);
    signal(SIGSYS, SIG_DFL);
    syscall(call, -1L, 0L, 0L, 0L, 0L, 0L);
    syscall(SYS_exit_group, 0);
  }
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  return WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS;
}

}  // namespace

std::optional<std::string_view> find_fatal_call() {
  for (const NeededCall& call : kNeededCalls)
    if (kills_its_caller(call.number)) return call.name;
  return std::nullopt;
}

}  // namespace paxoscope::testing::supervisor

#endif
