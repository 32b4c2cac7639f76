#include "node/host/common/replica_clock.h"

#include <algorithm>
#include <utility>

namespace paxoscope::native {

uint32_t ReplicaClock::take_ticks(int64_t now_ms) {
  // The connection may have closed at any time since the last call, so that time is not counted as a pause.
  if (sender_ != 0 && !network_.hears(sender_)) sender_ = 0;
  settle(now_ms);
  if (paused_ms_ != 0) paths_.count(HostPath::clock_held);
  ticked_ms_ += std::exchange(paused_ms_, 0);
  const int64_t ticks = std::max<int64_t>((now_ms - ticked_ms_) / kTickMs, 0);
  ticked_ms_ += ticks * kTickMs;
  // After the process was frozen, every timer has fired, and once is enough.
  const int64_t max_ticks = 4 * election_ms_ / kTickMs;
  if (ticks > max_ticks) paths_.count(HostPath::clock_jumped);
  return static_cast<uint32_t>(std::min(ticks, max_ticks));
}

void ReplicaClock::pause_for(ServerId leader, int64_t now_ms) {
  settle(now_ms);
  sender_ = leader;
  resumes_ms_ = now_ms + election_ms_ / 2;
}

void ReplicaClock::resume(int64_t now_ms) {
  settle(now_ms);
  sender_ = 0;
}

void ReplicaClock::settle(int64_t now_ms) {
  if (sender_ != 0) paused_ms_ += std::min(now_ms, resumes_ms_) - settled_ms_;
  if (now_ms >= resumes_ms_) sender_ = 0;
  settled_ms_ = now_ms;
}

}  // namespace paxoscope::native
