#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/ptrace.h>
#include <sys/syscall.h>

#include <utility>

#include "base/assert.h"
#include "supervisor/step_aborted.h"
#include "supervisor/tracee.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr std::array<uint8_t, 2> kSyscallInstruction = {0x0f, 0x05};
constexpr uint64_t kNoCall = ~uint64_t{0};
constexpr uint64_t kCodeSegment64 = 0x33;

void require_alive(long ptrace_result) {
  if (ptrace_result != 0) abort_as_killed();
}

void store_arguments(user_regs_struct& registers, const Arguments& arguments) {
  registers.rdi = arguments[0];
  registers.rsi = arguments[1];
  registers.rdx = arguments[2];
  registers.r10 = arguments[3];
  registers.r8 = arguments[4];
  registers.r9 = arguments[5];
}

}  // namespace

Stop Tracee::resume() {
  if (result_) {
    user_regs_struct returning = caller_;
    returning.rax = static_cast<uint64_t>(*result_);
    // After a call, its number stays, so that the kernel can restart it after a signal handler.
    if (position_ == Position::before_call) returning.orig_rax = kNoCall;
    set_registers(returning);
    result_.reset();
  } else if (position_ == Position::after_call) {
    move_before_call();
    load_call(call(), arguments());
  }
  position_ = Position::outside;
  require_alive(ptrace(PTRACE_CONT, id_, 0L, static_cast<long>(std::exchange(signal_, 0))));
  const Stop stop = waiter_->wait(id_);
  if (stop.kind == Stop::Kind::call) {
    caller_ = registers();
    position_ = Position::before_call;
  }
  return stop;
}

Arguments Tracee::arguments() const {
  return {caller_.rdi, caller_.rsi, caller_.rdx, caller_.r10, caller_.r8, caller_.r9};
}

void Tracee::finish(int64_t result) {
  PAXO_ASSERT(in_call());
  result_ = result;
}

int64_t Tracee::execute(long call, const Arguments& arguments) {
  begin(call, arguments);
  return complete(waiter_->wait(id_));
}

void Tracee::begin(long call, const Arguments& arguments) {
  PAXO_ASSERT(in_call());
  if (position_ == Position::after_call) move_before_call();
  load_call(call, arguments);
  position_ = Position::outside;
  require_alive(ptrace(PTRACE_SYSCALL, id_, 0L, 0L));
}

int64_t Tracee::complete(Stop stop) {
  PAXO_ASSERT(!in_call());
  if (stop.kind == Stop::Kind::child || stop.kind == Stop::Kind::exec) {
    require_alive(ptrace(PTRACE_SYSCALL, id_, 0L, 0L));
    stop = waiter_->wait(id_);
  }
  if (stop.kind != Stop::Kind::call_exit) abort_as_killed();
  position_ = Position::after_call;
  return static_cast<int64_t>(registers().rax);
}

void Tracee::start_program(pid_t process, const std::function<void()>& prepare) {
  id_ = process;
  complete({Stop::Kind::exec});
  const user_regs_struct start = registers();
  if (start.cs != kCodeSegment64)
    throw StepAborted{tl::unexpected(unavailable("the node starts a 32-bit program"))};

  // The program has not made a call yet, so its first instruction is replaced by one for a moment.
  const auto original = memory().read<std::array<uint8_t, 2>>(start.rip);
  if (!original || !memory().patch_code(start.rip, kSyscallInstruction.data(), kSyscallInstruction.size()))
    throw StepAborted{tl::unexpected(unavailable("this system forbids access to a child process's memory"))};
  caller_ = start;
  caller_.rip += kSyscallInstruction.size();
  prepare();
  memory().patch_code(start.rip, original->data(), original->size());
  set_registers(start);
  position_ = Position::outside;
}

void Tracee::restore_arguments(const Arguments& arguments) const {
  user_regs_struct changed = registers();
  store_arguments(changed, arguments);
  set_registers(changed);
}

user_regs_struct Tracee::registers() const {
  user_regs_struct registers = {};
  require_alive(ptrace(PTRACE_GETREGS, id_, 0L, &registers));
  return registers;
}

void Tracee::set_registers(const user_regs_struct& registers) const {
  require_alive(ptrace(PTRACE_SETREGS, id_, 0L, &registers));
}

int Tracee::event_message() const {
  unsigned long message = 0;
  require_alive(ptrace(PTRACE_GETEVENTMSG, id_, 0L, &message));
  return static_cast<int>(message);
}

siginfo_t Tracee::signal_info() const {
  siginfo_t info = {};
  require_alive(ptrace(PTRACE_GETSIGINFO, id_, 0L, &info));
  return info;
}

void Tracee::deliver(const siginfo_t& info) {
  PAXO_ASSERT(!in_call());
  require_alive(ptrace(PTRACE_SETSIGINFO, id_, 0L, &info));
  signal_ = info.si_signo;
}

/// Repeats the syscall instruction with a call at which the filter stops. Signals are blocked meanwhile, so
/// that none of the node's code runs.
void Tracee::move_before_call() {
  PAXO_ASSERT(position_ == Position::after_call);
  uint64_t mask = 0, everything = ~uint64_t{0};
  require_alive(ptrace(PTRACE_GETSIGMASK, id_, sizeof mask, &mask));
  require_alive(ptrace(PTRACE_SETSIGMASK, id_, sizeof mask, &everything));
  user_regs_struct rewound = caller_;
  rewound.rip -= kSyscallInstruction.size();
  rewound.rax = SYS_getpid;
  rewound.orig_rax = kNoCall;
  set_registers(rewound);

  position_ = Position::outside;
  Stop stop;
  do {
    require_alive(ptrace(PTRACE_CONT, id_, 0L, 0L));
    stop = waiter_->wait(id_);
  } while (stop.kind == Stop::Kind::signal && stop.number == SIGSTOP);
  if (stop.kind != Stop::Kind::call) abort_as_killed();
  require_alive(ptrace(PTRACE_SETSIGMASK, id_, sizeof mask, &mask));
  position_ = Position::before_call;
}

void Tracee::load_call(long call, const Arguments& arguments) const {
  PAXO_ASSERT(position_ == Position::before_call);
  user_regs_struct calling = caller_;
  calling.orig_rax = static_cast<uint64_t>(call);
  store_arguments(calling, arguments);
  set_registers(calling);
}

}  // namespace paxoscope::testing::supervisor

#endif
