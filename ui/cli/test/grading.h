// `paxoscope test --junit` and `--gradescope`: plays one case after another, and keeps their reports current.
#pragma once

#include <atomic>

#include "session/time_budget.h"
#include "ui/cli/test/test_request.h"

namespace paxoscope::command {

/// Returns the exit code. The report files are valid from before the program is built, and are replaced after
/// each case, so killing this process at any moment leaves a result. If the program cannot be built or
/// started, every case has that error, which is also returned. Each case gets an equal share of what is left
/// of `budget`.
Result<int> grade_program(const TestRequest& request, const testing::TimeBudget& budget,
                          const std::atomic<bool>& interrupted);

}  // namespace paxoscope::command
