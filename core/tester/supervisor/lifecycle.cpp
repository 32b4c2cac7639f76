#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <elf.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <string>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "process/process_usage.h"
#include "supervisor/lifecycle.h"
#include "supervisor/signals.h"
#include "supervisor/step_aborted.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

void forget_thread(NodeState& node, Thread& thread) {
  node.scheduler.remove(thread);
  node.tasks.remove(thread);
}

void release_vfork_parent(NodeState& node, Process& process) {
  if (Thread* parent = node.tasks.find_thread(std::exchange(process.vfork_parent, 0)))
    node.scheduler.wake(*parent, Attempt::woken);
}

/// A program's random stream depends on its name, and not on how much a wrapper has drawn before it.
Rng program_random(NodeState& node, const std::string& name) {
  uint64_t seed = node.random_seed + node.program_starts[name]++;
  for (const char letter : name) seed = Rng(seed).next() ^ static_cast<unsigned char>(letter);
  return Rng(seed);
}

/// Replaces the kernel's vDSO and its random bytes. The stack holds the argument count, the arguments, the
/// environment and the auxiliary vector; each of the lists ends with a zero.
void edit_auxiliary_vector(NodeState& node, Thread& thread) {
  const TraceeMemory memory = thread.tracee.memory();
  Address address = thread.tracee.stack_pointer() + sizeof(uint64_t);
  for (int lists = 0; lists < 2; address += sizeof(uint64_t))
    if (memory.read<uint64_t>(address).value_or(0) == 0) ++lists;

  for (;; address += sizeof(Elf64_auxv_t)) {
    const auto entry = memory.read<Elf64_auxv_t>(address);
    if (!entry || entry->a_type == AT_NULL) return;
    if (entry->a_type == AT_RANDOM) write_random_bytes(thread, entry->a_un.a_val, 16);
    if (entry->a_type == AT_SYSINFO_EHDR) {
      const std::optional<Address> vdso = node.clock.map_into(thread.tracee);
      memory.write(address, vdso ? Elf64_auxv_t{AT_SYSINFO_EHDR, {*vdso}} : Elf64_auxv_t{AT_IGNORE, {0}});
    }
  }
}

/// Makes a process wait for its dead children. They would otherwise pass to process 1, which in a container
/// often leaves them as zombies.
void collect_zombies(const Process& process) {
  for (Thread* thread : process.threads) {
    if (!thread->tracee.in_call()) continue;
    try {
      while (thread->tracee.execute(SYS_wait4, {~uint64_t{0}, 0, WNOHANG | __WALL}) > 0) continue;
    } catch (const StepAborted&) {
      // The process is about to be killed in any case.
    }
    return;
  }
}

}  // namespace

int64_t execute_program(NodeState& node, Thread& thread) {
  Process& process = *thread.process;
  Tracee& tracee = thread.tracee;
  const std::vector<pid_t> real_threads = list_threads(process.real_id);
  if (real_threads.empty())
    throw StepAborted{tl::unexpected(unavailable("/proc does not list child processes"))};
  tracee.begin(tracee.call(), tracee.arguments());
  const Stop stop = tracee.waiter().wait_for_exec(tracee.id(), real_threads);
  if (stop.kind != Stop::Kind::exec) {
    const int64_t error = tracee.complete(stop);
    tracee.finish(error);
    return error;
  }

  for (Thread* other : std::vector(process.threads))
    if (other != &thread) forget_thread(node, *other);
  node.tasks.make_leader(thread);
  thread.exit_futex = 0;
  process.file_kinds.clear();
  process.input_in_epoll = false;
  node.started_by_go |= node.program_starts.contains("go");
  process.random = program_random(node, linked_file_name(process.real_id, "exe"));
  node.timers.remove_all(process.id, TimerKey::Kind::posix);
  node.timers.remove_all(process.id, TimerKey::Kind::descriptor);
  tracee.start_program(process.real_id, [&] { edit_auxiliary_vector(node, thread); });
  release_vfork_parent(node, process);
  node.scheduler.post(kDescriptorChanged);
  return 0;
}

void end_thread(NodeState& node, Thread& thread) {
  Process& process = *thread.process;
  PAXO_ASSERT(process.threads.size() > 1);
  if (thread.id == process.id) {
    // A leader stays a zombie until the last thread has ended.
    ptrace(PTRACE_CONT, process.real_id, 0L, 0L);
    while (!has_exited(process.real_id)) usleep(100);
  } else {
    reap_thread(thread.tracee.id());
  }
  if (thread.exit_futex != 0) wake_futex(node, process, thread.exit_futex, INT32_MAX);
  forget_thread(node, thread);
}

void end_process(NodeState& node, Process& process) {
  rusage usage = {};
  reap_process(process.real_id, &usage);
  // A parent's usage will include that of its children.
  if (node.tasks.find_process(process.parent) == nullptr) charge_reaped_child(usage);
  while (!process.threads.empty()) forget_thread(node, *process.threads.back());
  for (const auto kind : {TimerKey::Kind::alarm, TimerKey::Kind::posix, TimerKey::Kind::descriptor})
    node.timers.remove_all(process.id, kind);
  release_vfork_parent(node, process);
  if (Process* parent = node.tasks.find_process(process.parent)) note_signal(node, *parent);
  node.scheduler.post(kChildEnded | kDescriptorChanged);
  node.tasks.remove(process);
}

void kill_all_processes(NodeState& node) {
  while (!node.tasks.processes().empty()) {
    Process& youngest = node.tasks.processes().rbegin()->second;
    if (youngest.has_forked) collect_zombies(youngest);
    // A real ID is reserved until it has been reaped, and waitid() tells whether that has happened.
    siginfo_t ignored = {};
    const int flags = WEXITED | WSTOPPED | WNOHANG | WNOWAIT | __WALL;
    if (waitid(P_PID, static_cast<id_t>(youngest.real_id), &ignored, flags) == 0)
      kill(youngest.real_id, SIGKILL);
    end_process(node, youngest);
  }
}

bool write_random_bytes(Thread& thread, Address address, size_t size) {
  std::vector<uint64_t> words((size + sizeof(uint64_t) - 1) / sizeof(uint64_t));
  for (uint64_t& word : words) word = thread.process->random.next();
  return thread.tracee.memory().write_bytes(address, words.data(), size);
}

}  // namespace paxoscope::testing::supervisor

#endif
