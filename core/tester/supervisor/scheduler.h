// Chooses which of a node's threads runs. It makes no system calls.
#pragma once

#include <deque>
#include <functional>
#include <vector>

#include "supervisor/tasks.h"

namespace paxoscope::testing::supervisor {

/// Threads run in the order in which they become ready. A thread is in `ready_`, in `waiting_`, or running.
class Scheduler {
 public:
  /// Returns the next thread, which is then running, or null.
  Thread* next();

  /// These take a running thread off the processor.
  void yield(Thread& thread);
  void yield_but_stay_first(Thread& thread);
  void block(Thread& thread, const Wait& wait);
  /// Forgets a thread in any state.
  void remove(Thread& thread);

  /// Ends a wait. The thread's handler runs again if its call is unfinished.
  void wake(Thread& thread, Attempt attempt);
  /// Wakes at most `limit` of the threads for which `matches` holds, the longest waiting first.
  int wake_if(const std::function<bool(Thread&)>& matches, Attempt attempt, int limit = INT32_MAX);
  void wake_expired(Nanos now);
  /// Wakes one thread whose call is interrupted by a signal, if there is one. It runs next, so that no other
  /// thread can take the signal first.
  void wake_signaled(bool (*is_interrupted)(const Thread&));

  /// Events are collected until the ready threads have run, because each retry costs stops.
  void post(Events events) { events_ |= events; }
  /// Wakes the threads that wait for a posted event. Returns whether there were any.
  bool wake_for_events();

  /// Returns when a thread can run next; 0 if one can run now.
  [[nodiscard]] Nanos next_deadline() const;

 private:
  std::deque<Thread*> ready_;
  std::vector<Thread*> waiting_;
  Events events_ = 0;
};

}  // namespace paxoscope::testing::supervisor
