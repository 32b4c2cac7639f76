#include "session/time_budget.h"

#include <algorithm>
#include <system_error>

#include "process/subprocess.h"

namespace paxoscope::testing {
namespace {

/// A fifth of the budget, but no more than this, is reserved for ending processes and writing the results.
constexpr TimeUs kMaxBudgetReserveUs = 5'000'000;
/// About 30 years. A much longer budget would overflow the clock.
constexpr TimeUs kMaxBudgetUs = 1'000'000'000'000'000;

}  // namespace

Deadline deadline_for_budget(TimeUs budget_us) {
  if (budget_us == 0) return kNoDeadline;
  const TimeUs work_us = std::min(budget_us, kMaxBudgetUs) - std::min(budget_us / 5, kMaxBudgetReserveUs);
  return std::chrono::steady_clock::now() + std::chrono::microseconds(work_us);
}

TimeBudget::TimeBudget(TimeUs budget_us) : deadline_(deadline_for_budget(budget_us)) {
  if (deadline_ == kNoDeadline) return;
  try {
    timer_ = std::thread([this, destroyed = destroyed_.get_future()] {
      while (!is_spent())
        if (destroyed.wait_until(deadline_) == std::future_status::ready) return;
      stop_child_processes();
    });
  } catch (const std::system_error&) {
    // The system allows no more threads. The session still cancels its runs between their steps.
  }
}

TimeBudget::~TimeBudget() {
  destroyed_.set_value();
  if (timer_.joinable()) timer_.join();
}

Deadline TimeBudget::first_share(size_t shares) const {
  if (deadline_ == kNoDeadline) return kNoDeadline;
  const Deadline now = std::chrono::steady_clock::now();
  return std::min(deadline_, now + (deadline_ - now) / static_cast<int64_t>(shares));
}

Error TimeBudget::explain(const Error& error) const {
  if (!is_spent()) return error;
  return {
      "The time budget ran out before there was a result. It includes building and starting the program, so "
      "raise --time-budget."};
}

}  // namespace paxoscope::testing
