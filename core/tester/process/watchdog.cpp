#include "process/watchdog.h"

namespace paxoscope::testing {
namespace {

constexpr uint64_t kMaxResidentBytes = uint64_t{1} << 30;
constexpr int64_t kMaxStepMs = 2000;
constexpr TimeUs kStepLengthUs = 1000;  // A loop in which less virtual time passes is still one step.
constexpr int64_t kMaxRunMs = 120'000;
constexpr int kMaxIdleSamples = 30'000 / Watchdog::kIntervalMs;
constexpr int kMaxStarvedSamples = 600'000 / Watchdog::kIntervalMs;  // A child may have stopped itself.

}  // namespace

std::optional<Abort> Watchdog::check(const Subprocess& child, TimeUs now_us) {
  using Kind = Abort::Kind;
  const ProcessUsage used = child.usage().value_or(ProcessUsage{});
  const int64_t total_ms = used.user_ms + used.system_ms;
  if (step_ended_ || now_us - step_start_us_ >= kStepLengthUs) {
    step_ended_ = false;
    step_start_us_ = now_us;
    step_start_user_ms_ = used.user_ms;
    idle_samples_ = starved_samples_ = 0;
  }
  if (total_ms != last_total_ms_)
    idle_samples_ = starved_samples_ = 0;
  else
    ++(has_ready_thread(child.id()) ? starved_samples_ : idle_samples_);
  last_total_ms_ = total_ms;

  if (used.resident_bytes > kMaxResidentBytes) return Abort{Kind::memory_limit, "the limit is 1 GB"};
  // The kernel's time does not count, because it depends on the machine's free memory.
  if (used.user_ms - step_start_user_ms_ > kMaxStepMs)
    return Abort{Kind::endless_loop, "it was stopped after 2 s of processor time"};
  if (total_ms > kMaxRunMs)
    return Abort{Kind::endless_loop, "the seed was stopped after 120 s of processor time"};
  if (idle_samples_ > kMaxIdleSamples)
    return Abort{Kind::endless_loop, "it was stopped after 30 s in a system call"};
  if (starved_samples_ > kMaxStarvedSamples)
    return Abort{Kind::endless_loop, "it was stopped after ten minutes without processor time"};
  return std::nullopt;
}

}  // namespace paxoscope::testing
