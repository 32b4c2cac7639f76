// A periodic signal to one thread, which interrupts waitpid() so that the limits can be checked.
#pragma once

#include <array>
#include <csignal>
#include <cstdint>

namespace paxoscope::testing::supervisor {

/// The kernel's layout of `sigevent`. C libraries disagree on the name of the thread's ID.
struct KernelSignalEvent {
  uint64_t value = 0;
  int signal = 0;
  int notify = 0;
  int thread = 0;
  std::array<int, 11> padding = {};
};
static_assert(sizeof(KernelSignalEvent) == sizeof(sigevent));

/// The signal is blocked except within a Scope, so it disturbs no other code on the thread.
class TickTimer {
 public:
  static constexpr int kIntervalMs = 25;

  /// Lets ticks interrupt the calling thread's system calls. Scopes may nest.
  class Scope {
   public:
    Scope();
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;
    ~Scope();

   private:
    sigset_t previous_ = {};
  };

  TickTimer();
  TickTimer(const TickTimer&) = delete;
  TickTimer& operator=(const TickTimer&) = delete;
  ~TickTimer();

  /// If false, errno said why when the constructor returned.
  [[nodiscard]] bool running() const { return timer_ >= 0; }
  /// Returns whether the calling thread has received a tick since the last call.
  static bool take_tick();

 private:
  int timer_ = -1;
};

}  // namespace paxoscope::testing::supervisor
