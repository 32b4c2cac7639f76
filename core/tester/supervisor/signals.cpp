#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <array>

#include "supervisor/signals.h"

namespace paxoscope::testing::supervisor {
namespace {

// A stopped process could never be scheduled, so these are discarded.
constexpr SignalSet kStopSignals =
    signal_bit(SIGSTOP) | signal_bit(SIGTSTP) | signal_bit(SIGTTIN) | signal_bit(SIGTTOU);
constexpr SignalSet kIgnoredByDefault =
    signal_bit(SIGCHLD) | signal_bit(SIGCONT) | signal_bit(SIGURG) | signal_bit(SIGWINCH);

/// Emulates RDTSC and RDTSCP, which the launcher has made fault. Go seeds its scheduler from them.
bool emulate_cycle_counter(NodeState& node, const Tracee& tracee) {
  user_regs_struct registers = tracee.registers();
  const auto code = tracee.memory().read<std::array<uint8_t, 3>>(registers.rip);
  if (!code || (*code)[0] != 0x0f) return false;
  if ((*code)[1] == 0x31) {
    registers.rip += 2;
  } else if ((*code)[1] == 0x01 && (*code)[2] == 0xf9) {
    registers.rip += 3;
    registers.rcx = 0;
  } else {
    return false;
  }
  const auto cycles = static_cast<uint64_t>(node.clock.read(CLOCK_MONOTONIC));
  registers.rax = cycles & UINT32_MAX;
  registers.rdx = cycles >> 32;
  tracee.set_registers(registers);
  return true;
}

}  // namespace

void note_signal(NodeState& node, Process& process, Thread* target) {
  process.was_signaled = true;
  for (Thread* thread : process.threads)
    if (target == nullptr || thread == target) thread->may_have_signal = true;
  node.scheduler.post(kSignalSent);
}

bool is_interrupted(const Thread& thread) {
  const SignalStatus status = read_signal_status(thread.tracee.id());
  const SignalSet harmless = status.ignored | (kIgnoredByDefault & ~status.caught) | kStopSignals;
  return (status.pending & ~thread.wait.signal_mask.value_or(status.blocked) & ~harmless) != 0;
}

void make_repeatable(const NodeState& node, siginfo_t& info) {
  const bool from_child = info.si_signo == SIGCHLD && info.si_code > 0;
  if (from_child) info.si_utime = info.si_stime = 0;
  if (from_child || info.si_code == SI_USER || info.si_code == SI_TKILL)
    info.si_pid = static_cast<pid_t>(node.tasks.virtual_id(info.si_pid));
}

void receive_signal(NodeState& node, Thread& thread) {
  siginfo_t info = thread.tracee.signal_info();
  if ((signal_bit(info.si_signo) & kStopSignals) != 0) return;
  if (info.si_signo == SIGSEGV && info.si_code == SI_KERNEL && emulate_cycle_counter(node, thread.tracee))
    return;
  make_repeatable(node, info);
  thread.tracee.deliver(info);
}

}  // namespace paxoscope::testing::supervisor

#endif
