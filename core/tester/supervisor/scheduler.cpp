#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "supervisor/scheduler.h"

namespace paxoscope::testing::supervisor {
namespace {

bool has_unfinished_call(const Wait& wait) {
  return wait.kind == Wait::Kind::call || wait.kind == Wait::Kind::futex;
}

}  // namespace

Thread* Scheduler::next() {
  if (ready_.empty()) return nullptr;
  Thread* thread = ready_.front();
  ready_.pop_front();
  PAXO_ASSERT(thread->state == Thread::State::ready);
  thread->state = Thread::State::running;
  return thread;
}

void Scheduler::yield(Thread& thread) {
  PAXO_ASSERT(thread.state == Thread::State::running);
  thread.state = Thread::State::ready;
  ready_.push_back(&thread);
}

void Scheduler::yield_but_stay_first(Thread& thread) {
  PAXO_ASSERT(thread.state == Thread::State::running);
  thread.state = Thread::State::ready;
  ready_.push_front(&thread);
}

void Scheduler::block(Thread& thread, const Wait& wait) {
  PAXO_ASSERT(thread.state == Thread::State::running && thread.tracee.in_call());
  thread.state = Thread::State::waiting;
  thread.wait = wait;
  waiting_.push_back(&thread);
}

void Scheduler::remove(Thread& thread) {
  std::erase(ready_, &thread);
  std::erase(waiting_, &thread);
}

void Scheduler::wake(Thread& thread, Attempt attempt) {
  PAXO_ASSERT(thread.state == Thread::State::waiting);
  waiting_.erase(std::find(waiting_.begin(), waiting_.end(), &thread));
  thread.attempt = has_unfinished_call(thread.wait) ? std::optional(attempt) : std::nullopt;
  if (attempt != Attempt::timeout) thread.short_waits = 0;
  thread.state = Thread::State::ready;
  if (attempt == Attempt::signal)
    ready_.push_front(&thread);
  else
    ready_.push_back(&thread);
}

int Scheduler::wake_if(const std::function<bool(Thread&)>& matches, Attempt attempt, int limit) {
  int count = 0;
  for (size_t index = 0; index < waiting_.size() && count < limit;) {
    if (matches(*waiting_[index])) {
      wake(*waiting_[index], attempt);
      ++count;
    } else {
      ++index;
    }
  }
  return count;
}

void Scheduler::wake_expired(Nanos now) {
  wake_if([now](const Thread& thread) { return thread.wait.deadline <= now; }, Attempt::timeout);
}

void Scheduler::wake_signaled(bool (*is_interrupted)(const Thread&)) {
  for (;;) {
    Thread* oldest = nullptr;  // Linux prefers the main thread too, and Python depends on that.
    for (Thread* thread : waiting_)
      if (thread->may_have_signal && has_unfinished_call(thread->wait) &&
          (!oldest || thread->id < oldest->id))
        oldest = thread;
    if (oldest == nullptr) return;
    oldest->may_have_signal = false;
    if (is_interrupted(*oldest)) return wake(*oldest, Attempt::signal);
  }
}

bool Scheduler::wake_for_events() {
  const Events events = std::exchange(events_, 0);
  const auto concerned = [events](const Thread& thread) { return (thread.wait.events & events) != 0; };
  return events != 0 && wake_if(concerned, Attempt::retry) > 0;
}

Nanos Scheduler::next_deadline() const {
  if (!ready_.empty()) return 0;
  Nanos deadline = kNever;
  for (const Thread* thread : waiting_)
    deadline = std::min(deadline, (thread->wait.events & events_) != 0 ? 0 : thread->wait.deadline);
  return deadline;
}

}  // namespace paxoscope::testing::supervisor

#endif
