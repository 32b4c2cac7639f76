// One traced thread: resumes it, answers its system calls, and runs other system calls in it.
#pragma once

#include <sys/types.h>
#include <sys/user.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <functional>
#include <optional>

#include "supervisor/stops.h"
#include "supervisor/tracee_memory.h"

namespace paxoscope::testing::supervisor {

using Arguments = std::array<uint64_t, 6>;

/// The thread is stopped except during resume(), execute() and begin(). While it is "in a call", the
/// supervisor may execute any number of other calls in it. When it is resumed, its own call returns the value
/// given to finish(), or else goes to the kernel unchanged.
///
/// Methods throw StepAborted if the thread has been killed from outside or exceeds a limit.
class Tracee {
 public:
  Tracee(pid_t id, const StopWaiter& waiter) : id_(id), waiter_(&waiter) {}

  [[nodiscard]] pid_t id() const { return id_; }  ///< The real thread ID.
  [[nodiscard]] TraceeMemory memory() const { return TraceeMemory(id_); }
  [[nodiscard]] const StopWaiter& waiter() const { return *waiter_; }

  /// Runs the thread to its next stop.
  Stop resume();

  [[nodiscard]] bool in_call() const { return position_ != Position::outside; }
  [[nodiscard]] long call() const { return static_cast<long>(caller_.orig_rax); }
  [[nodiscard]] Arguments arguments() const;
  [[nodiscard]] uint64_t argument(size_t index) const { return arguments()[index]; }
  [[nodiscard]] int int_argument(size_t index) const { return static_cast<int>(argument(index)); }
  [[nodiscard]] Address stack_pointer() const { return caller_.rsp; }
  /// Sets the call's result, which is a negated errno on failure.
  void finish(int64_t result);
  [[nodiscard]] bool finished() const { return result_.has_value(); }

  /// Runs a system call that must not block, and returns its result.
  int64_t execute(long call, const Arguments& arguments);
  /// Runs the thread's own call, and finishes it with the result.
  void execute_own_call() { finish(execute(call(), arguments())); }
  template <class T>
  [[nodiscard]] ScratchMemory scratch(const T& value) const {
    return ScratchMemory(memory(), stack_pointer(), &value, sizeof value);
  }

  /// Starts a call that may stop for an event before it returns. The caller waits for the stop.
  void begin(long call, const Arguments& arguments);
  /// Completes what begin() started, given the stop that followed it, and returns the result.
  int64_t complete(Stop stop);
  /// Takes the ID of the process after a successful execve(), and lets `prepare` execute calls before the new
  /// program's first instruction.
  void start_program(pid_t process, const std::function<void()>& prepare);
  /// Gives a new child its parent's argument registers, which begin() may have changed.
  void restore_arguments(const Arguments& arguments) const;

  [[nodiscard]] user_regs_struct registers() const;
  void set_registers(const user_regs_struct& registers) const;
  /// Returns the ID of the new child, or the wait status of an exiting thread.
  [[nodiscard]] int event_message() const;
  [[nodiscard]] siginfo_t signal_info() const;
  /// Lets the signal of the current stop through. Without this, resume() discards it.
  void deliver(const siginfo_t& info);

 private:
  enum class Position : uint8_t {
    outside,
    before_call,  ///< At a seccomp stop, where the registers choose the call that the kernel runs.
    after_call,   ///< At the return from an executed call.
  };

  void move_before_call();
  void load_call(long call, const Arguments& arguments) const;

  pid_t id_;
  const StopWaiter* waiter_;
  Position position_ = Position::outside;
  user_regs_struct caller_ = {};  ///< The registers with which the thread made its own call.
  std::optional<int64_t> result_;
  int signal_ = 0;
};

}  // namespace paxoscope::testing::supervisor
