// Sending signals and waiting for them. A node can signal only its own processes.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

#include "supervisor/calls.h"
#include "supervisor/signals.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

/// Runs a call that sends `signal` to a process, or to its thread `target`, and returns the result.
int64_t send_signal(NodeState& node, Thread& sender, const Arguments& arguments, int signal, Process& process,
                    Thread* target) {
  if (signal == SIGKILL) {
    node.killed.push_back(process.id);  // The kernel would end it at a moment of its own choosing.
    return 0;
  }
  const int64_t result = sender.tracee.execute(sender.tracee.call(), arguments);
  if (result == 0 && signal != 0) note_signal(node, process, target);
  return result;
}

/// Lets the receiver run first. The sender would otherwise take a signal that is meant for its main thread.
void finish_sending(NodeState& node, Thread& sender, int64_t result) {
  sender.tracee.finish(result);
  node.scheduler.yield(sender);
}

/// Handles kill() and rt_sigqueueinfo(). A signal to a group is sent to each of its members.
void on_kill(NodeState& node, Thread& thread) {
  const TaskId target = thread.tracee.int_argument(0);
  pid_t group = 0;
  if (target == 0) group = getpgid(thread.process->real_id);
  if (target < -1) group = -static_cast<pid_t>(node.tasks.real_process_id(target));

  int64_t result = -ESRCH;
  for (auto& [id, process] : node.tasks.processes()) {
    const bool addressed = id == target || (group > 0 && getpgid(process.real_id) == group) ||
                           (target == -1 && &process != thread.process);
    if (!addressed) continue;
    Arguments arguments = thread.tracee.arguments();
    arguments[0] = static_cast<uint64_t>(process.real_id);
    result = send_signal(node, thread, arguments, thread.tracee.int_argument(1), process, nullptr);
  }
  finish_sending(node, thread, result);
}

/// `kTarget` is the index of the thread's ID, which follows the process's ID if there is one.
template <size_t kTarget>
void on_kill_thread(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  Thread* target = node.tasks.find_thread(tracee.int_argument(kTarget));
  if (target == nullptr) return tracee.finish(-ESRCH);
  Arguments arguments = tracee.arguments();
  for (size_t index = 0; index <= kTarget; ++index)
    arguments[index] = node.tasks.real_live_id(tracee.int_argument(index));
  const int signal = tracee.int_argument(kTarget + 1);
  const int64_t result = send_signal(node, thread, arguments, signal, *target->process, target);
  if (target == &thread && signal != SIGKILL) return tracee.finish(result);
  finish_sending(node, thread, result);
}

void on_pause(NodeState& node, Thread& thread) {
  if (thread.attempt == Attempt::signal) return thread.tracee.execute_own_call();
  start_wait(node, thread, {});
}

void on_sigsuspend(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  if (thread.attempt == Attempt::signal) return tracee.execute_own_call();
  const auto mask = tracee.memory().read<SignalSet>(tracee.argument(0));
  if (!mask) return tracee.finish(-EFAULT);
  start_wait(node, thread, {.signal_mask = mask});
}

void on_sigtimedwait(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  const TraceeMemory memory = tracee.memory();
  Arguments arguments = tracee.arguments();
  const auto timeout = memory.read<timespec>(arguments[2]);
  const ScratchMemory zero = tracee.scratch(timespec{});
  arguments[2] = zero.address();
  const int64_t result = tracee.execute(SYS_rt_sigtimedwait, arguments);

  if (result != -EAGAIN || thread.attempt == Attempt::timeout) {
    if (auto info = memory.read<siginfo_t>(arguments[1]); info && result > 0) {
      make_repeatable(node, *info);
      memory.write(arguments[1], *info);
    }
    return tracee.finish(result);
  }
  if (thread.attempt == Attempt::signal) return tracee.finish(-EINTR);
  if (thread.attempt == Attempt::retry) return continue_wait(node, thread);
  start_wait(node, thread,
             {.deadline = timeout ? node.clock.now() + to_nanos(*timeout) : kNever, .events = kSignalSent});
}

}  // namespace

CallRules signal_calls() {
  return {{SYS_kill, on_kill},
          {SYS_rt_sigqueueinfo, on_kill},
          {SYS_tkill, on_kill_thread<0>},
          {SYS_tgkill, on_kill_thread<1>},
          {SYS_rt_tgsigqueueinfo, on_kill_thread<1>},
          {SYS_pause, on_pause},
          {SYS_rt_sigsuspend, on_sigsuspend},
          {SYS_rt_sigtimedwait, on_sigtimedwait}};
}

}  // namespace paxoscope::testing::supervisor

#endif
