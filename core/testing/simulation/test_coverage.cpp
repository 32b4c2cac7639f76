#include "testing/simulation/test_coverage.h"

#include <chrono>

#include "base/text.h"
#include "testing/simulation/wall_clock.h"

namespace paxoscope::simulation {
namespace {

bool is_clock_simulated() {
  constexpr int64_t kProbeUs = 1'000'000;
  const SimulatedWallClock clock(kProbeUs);
  return std::chrono::system_clock::now().time_since_epoch() == std::chrono::microseconds(kProbeUs);
}

}  // namespace

void TestCoverage::add(const Ledger& ledger) {
  for (const auto& [index, entry] : ledger.applied()) {
    const AppliedEntry& first = ledger.applied().begin()->second;
    add({1, entry.answer != first.answer, entry.state != first.state});
  }
}

void TestCoverage::add(const TestCoverage& other) {
  applied += other.applied;
  replies_vary |= other.replies_vary;
  snapshots_vary |= other.snapshots_vary;
}

std::string describe_coverage(const TestCoverage& coverage, const detail::TestedApplication& application) {
  const MachineInstance instance(application, 0);
  const bool has_equality = instance.equals(instance).has_value();
  std::string text = concat("Compared: the replies", coverage.replies_vary ? "" : " (always the same)",
                            has_equality ? ", the snapshots" : " and the snapshots",
                            coverage.snapshots_vary ? "" : " (always the same)",
                            has_equality ? " and operator==" : "", ".\n");
  if (!has_equality && !coverage.snapshots_vary)
    text += concat("WARNING: ", coverage.replies_vary ? "no snapshot" : "neither a reply nor a snapshot",
                   " ever changed, so the state was NOT tested. Check that snapshot() saves it, and define "
                   "operator==.\n");
  else if (!has_equality)
    text +=
        "Without operator==, a member that snapshot() omits is found only if a reply or the invariant "
        "depends on it.\n";
  if (!is_clock_simulated())
    text +=
        "WARNING: the simulated clock is not in effect, so a state machine that reads the time can pass. "
        "It needs 64-bit Linux, and a program that exports clock_gettime: do not link with --exclude-libs.\n";
  return text;
}

}  // namespace paxoscope::simulation
