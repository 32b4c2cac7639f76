#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <string>

#include "supervisor/step_limits.h"
#include "supervisor/tick_timer.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr uint64_t kMaxNodeBytes = uint64_t{1} << 30;
constexpr int64_t kMaxStepSeconds = 2;
constexpr int64_t kMaxStartSeconds = 5;   // A JVM needs less than one.
constexpr int64_t kMaxBuildSeconds = 30;  // For a start with several processes, as in `go run`.
constexpr int64_t kMaxNodeSeconds = 120;
constexpr int kMaxBlockedSeconds = 30;
// The kernel's time depends on the machine's free memory, so it gets a wide margin.
constexpr int64_t kSystemTimeFactor = 5;

NodeEnd stopped_after(int64_t seconds, const std::string& what) {
  return {NodeEnd::Kind::endless_loop, 0, "it was stopped after " + std::to_string(seconds) + " s " + what};
}

}  // namespace

std::optional<NodeEnd> StepLimits::check(const Sample& sample) {
  const ProcessUsage& usage = sample.usage;
  const int64_t total_ms = usage.user_ms + usage.system_ms;
  idle_samples_ = step_start_ && total_ms == last_total_ms_ ? idle_samples_ + (sample.ready ? 0 : 1) : 0;
  last_total_ms_ = total_ms;
  if (!step_start_) step_start_ = usage;

  if (usage.resident_bytes > kMaxNodeBytes)
    return NodeEnd{NodeEnd::Kind::memory_limit, 0, "the limit is 1 GB"};
  int64_t limit = kMaxStepSeconds;
  if (sample.starting) limit = sample.processes > 1 ? kMaxBuildSeconds : kMaxStartSeconds;
  if (usage.user_ms - step_start_->user_ms > limit * 1000) return stopped_after(limit, "of processor time");
  if (usage.system_ms - step_start_->system_ms > kSystemTimeFactor * limit * 1000)
    return stopped_after(kSystemTimeFactor * limit, "of processor time");
  if (total_ms > kMaxNodeSeconds * 1000)
    return stopped_after(kMaxNodeSeconds, "of processor time in one seed");
  if (idle_samples_ * TickTimer::kIntervalMs > kMaxBlockedSeconds * 1000)
    return stopped_after(kMaxBlockedSeconds, "in a system call that virtual time does not support");
  return std::nullopt;
}

}  // namespace paxoscope::testing::supervisor

#endif
