// Creating threads and processes, waiting for them, and their IDs.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <cerrno>

#include "supervisor/calls.h"
#include "supervisor/lifecycle.h"
#include "supervisor/signals.h"
#include "supervisor/step_aborted.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr size_t kMaxThreadsPerNode = 4096;

Thread& add_child(NodeState& node, Thread& parent, const Tracee& tracee, uint64_t flags) {
  Process& origin = *parent.process;
  if ((flags & CLONE_THREAD) != 0) return node.tasks.add_thread(origin, tracee);
  Thread& child = node.tasks.add_process(tracee);
  child.process->parent = (flags & CLONE_PARENT) != 0 ? origin.parent : origin.id;
  child.process->random = Rng(origin.random.next());
  child.process->input_in_epoll = origin.input_in_epoll;
  origin.has_forked = true;
  return child;
}

/// Handles fork(), vfork() and clone(). The supervisor itself suspends the parent of a vfork(), since the
/// kernel would do so inside the call.
void on_clone(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  if (node.tasks.thread_count() >= kMaxThreadsPerNode) return tracee.finish(-EAGAIN);
  Arguments arguments = tracee.arguments();
  if (tracee.call() == SYS_fork) arguments = {SIGCHLD};
  if (tracee.call() == SYS_vfork) arguments = {CLONE_VM | CLONE_VFORK | SIGCHLD};
  const uint64_t flags = arguments[0];
  arguments[0] &= ~uint64_t{CLONE_VFORK | CLONE_UNTRACED};

  tracee.begin(SYS_clone, arguments);
  const Stop stop = StopWaiter::wait_briefly(tracee.id());
  if (stop.kind != Stop::Kind::child) return tracee.finish(tracee.complete(stop));
  Thread& child = add_child(node, thread, Tracee(tracee.event_message(), tracee.waiter()), flags);
  node.scheduler.yield(child);
  if (StopWaiter::wait_briefly(child.tracee.id()).kind != Stop::Kind::signal) abort_as_killed();
  tracee.complete(stop);

  if (arguments != tracee.arguments()) child.tracee.restore_arguments(tracee.arguments());
  if ((flags & CLONE_PARENT_SETTID) != 0) tracee.memory().write(arguments[2], child.id);
  if ((flags & CLONE_CHILD_SETTID) != 0) child.tracee.memory().write(arguments[3], child.id);
  if ((flags & CLONE_CHILD_CLEARTID) != 0) child.exit_futex = arguments[3];
  tracee.finish(child.id);
  if ((flags & (CLONE_VFORK | CLONE_THREAD)) == CLONE_VFORK) {
    child.process->vfork_parent = thread.id;
    node.scheduler.block(thread, {.kind = Wait::Kind::vfork});
  }
}

void on_execve(NodeState& node, Thread& thread) {
  execute_program(node, thread);
}

/// Continues a wait4() or waitid() that has found no ended child. `options` is the index of that argument.
void wait_for_child(NodeState& node, Thread& thread, size_t options) {
  if ((thread.tracee.argument(options) & WNOHANG) == 0)
    return start_wait(node, thread, {.events = kChildEnded});
  thread.tracee.finish(0);
  if (count_empty_poll(thread)) force_pause(node, thread, kChildEnded);
}

void on_wait4(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  Arguments arguments = tracee.arguments();
  arguments[0] = node.tasks.real_process_id(tracee.int_argument(0));
  if (thread.attempt != Attempt::signal) arguments[2] |= WNOHANG;
  const int64_t result = tracee.execute(SYS_wait4, arguments);
  if (result == 0) return wait_for_child(node, thread, 2);
  if (result > 0) tracee.memory().write(arguments[3], rusage{});
  tracee.finish(node.tasks.virtual_id(result));
}

void on_waitid(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  Arguments arguments = tracee.arguments();
  if (tracee.int_argument(0) == P_PID || tracee.int_argument(0) == P_PGID)
    arguments[1] = node.tasks.real_process_id(tracee.int_argument(1));
  if (thread.attempt != Attempt::signal) arguments[3] |= WNOHANG;
  std::optional<ScratchMemory> spare;
  siginfo_t info = {};
  if (arguments[2] == 0)
    arguments[2] = spare.emplace(tracee.memory(), tracee.stack_pointer(), &info, sizeof info).address();
  const int64_t result = tracee.execute(SYS_waitid, arguments);
  if (result != 0) return tracee.finish(result);
  info = tracee.memory().read<siginfo_t>(arguments[2]).value_or(info);
  if (info.si_pid == 0) return wait_for_child(node, thread, 3);
  make_repeatable(node, info);
  tracee.memory().write(arguments[2], info);
  tracee.memory().write(arguments[4], rusage{});
  tracee.finish(0);
}

void on_getpid(NodeState& /*node*/, Thread& thread) {
  thread.tracee.finish(thread.process->id);
}

void on_gettid(NodeState& /*node*/, Thread& thread) {
  thread.tracee.finish(thread.id);
}

void on_getppid(NodeState& node, Thread& thread) {
  const TaskId parent = thread.process->parent;
  thread.tracee.finish(node.tasks.find_process(parent) != nullptr ? parent : kOutsideTask);
}

void on_set_tid_address(NodeState& /*node*/, Thread& thread) {
  thread.exit_futex = thread.tracee.argument(0);
  thread.tracee.execute_own_call();
  thread.tracee.finish(thread.id);
}

/// Handles the calls that return the ID of a process group or session. Some take a process's ID.
void on_get_group(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  const uint64_t process = node.tasks.real_live_id(tracee.int_argument(0));
  tracee.finish(node.tasks.virtual_id(tracee.execute(tracee.call(), {process})));
}

void on_setpgid(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  tracee.finish(tracee.execute(SYS_setpgid, {node.tasks.real_process_id(tracee.int_argument(0)),
                                             node.tasks.real_process_id(tracee.int_argument(1))}));
}

/// Handles a call whose first argument is the ID of a thread or process, or 0 for the caller.
void on_call_about_task(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  Arguments arguments = tracee.arguments();
  arguments[0] = node.tasks.real_live_id(tracee.int_argument(0));
  tracee.finish(tracee.execute(tracee.call(), arguments));
}

}  // namespace

CallRules process_calls() {
  const CallCondition names_a_task = {CallCondition::Test::has_bits, 0, UINT32_MAX};
  return {{SYS_clone, on_clone},
          {SYS_fork, on_clone},
          {SYS_vfork, on_clone},
          {SYS_execve, on_execve},
          {SYS_execveat, on_execve},
          {SYS_wait4, on_wait4},
          {SYS_waitid, on_waitid},
          {SYS_getpid, on_getpid},
          {SYS_gettid, on_gettid},
          {SYS_getppid, on_getppid},
          {SYS_set_tid_address, on_set_tid_address},
          {SYS_getpgrp, on_get_group},
          {SYS_getpgid, on_get_group},
          {SYS_getsid, on_get_group},
          {SYS_setsid, on_get_group},
          {SYS_setpgid, on_setpgid},
          {SYS_prlimit64, on_call_about_task, names_a_task},
          {SYS_sched_getparam, on_call_about_task, names_a_task},
          {SYS_sched_setparam, on_call_about_task, names_a_task},
          {SYS_sched_getscheduler, on_call_about_task, names_a_task},
          {SYS_sched_setscheduler, on_call_about_task, names_a_task}};
}

}  // namespace paxoscope::testing::supervisor

#endif
