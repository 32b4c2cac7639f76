// Waits for traced threads to stop or end. Only given IDs are awaited, since other runs have children too.
#pragma once

#include <sys/resource.h>
#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace paxoscope::testing::supervisor {

/// Why a traced thread has stopped.
struct Stop {
  enum class Kind : uint8_t {
    call,       ///< The seccomp filter has stopped it before a system call.
    call_exit,  ///< A system call has returned.
    signal,     ///< It is about to receive signal `number`.
    child,      ///< It has created a thread or a process.
    exec,       ///< It has loaded a new program.
    exiting,    ///< It is about to end.
    gone,       ///< It has ended, with the wait status `number`.
  };
  Kind kind = Kind::gone;
  int number = 0;
};

class StopWaiter {
 public:
  /// `on_tick` is called at each tick of TickTimer, and may throw StepAborted.
  explicit StopWaiter(std::function<void()> on_tick) : on_tick_(std::move(on_tick)) {}

  [[nodiscard]] Stop wait(pid_t thread) const;
  /// Never throws. It is for a step that always ends at once and must not be abandoned.
  static Stop wait_briefly(pid_t thread);
  /// Waits until `caller` returns from execve(). If that succeeds, the kernel ends the other `threads` and
  /// gives the caller the leader's ID, but only after the tracer has reaped them.
  [[nodiscard]] Stop wait_for_exec(pid_t caller, const std::vector<pid_t>& threads) const;

 private:
  std::function<void()> on_tick_;
};

/// Lets a thread that is exiting or has been killed finish, and reaps it. A leader must be its process's
/// last.
void reap_thread(pid_t thread, rusage* usage = nullptr);
/// Reaps all threads of a process that is exiting or has been killed. Its parent can then wait for it.
/// `usage` receives what the process and the children that it has waited for have used.
void reap_process(pid_t process, rusage* usage);

}  // namespace paxoscope::testing::supervisor
