#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <algorithm>

#include "supervisor/timer_table.h"

namespace paxoscope::testing::supervisor {

VirtualTimer* TimerTable::find(const TimerKey& key) {
  const auto found = timers_.find(key);
  return found == timers_.end() ? nullptr : &found->second;
}

void TimerTable::remove_all(TaskId process, TimerKey::Kind kind) {
  std::erase_if(
      timers_, [&](const auto& entry) { return entry.first.process == process && entry.first.kind == kind; });
}

Nanos TimerTable::next_deadline() const {
  Nanos deadline = kNever;
  for (const auto& [key, timer] : timers_) deadline = std::min(deadline, timer.deadline);
  return deadline;
}

std::optional<TimerExpiry> TimerTable::take_expired(Nanos now) {
  // A faster timer would cost more than it can be worth, so several of its intervals are reported at once.
  constexpr Nanos kMinPeriod = 100 * kMicrosecond;
  for (auto& [key, timer] : timers_) {
    if (timer.deadline > now) continue;
    TimerExpiry expiry = {key, timer};
    if (timer.interval == 0) {
      timer.deadline = kNever;
    } else {
      const Nanos covered = now - timer.deadline + (timer.interval < kMinPeriod ? kMinPeriod : 0);
      const int64_t count = covered / timer.interval + 1;
      timer.deadline += count * timer.interval;
      expiry.count = static_cast<uint64_t>(count);
    }
    return expiry;
  }
  return std::nullopt;
}

}  // namespace paxoscope::testing::supervisor

#endif
