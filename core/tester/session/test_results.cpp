#include "session/test_results.h"

#include "base/quantity.h"
#include "session/case_store.h"

namespace paxoscope::testing {
namespace {

std::string shrinking_remark(Shrinking shrinking) {
  switch (shrinking) {
    case Shrinking::run_limit:
      return "; shrinking stopped at its limit of runs";
    case Shrinking::time_limit:
      return "; shrinking stopped at its time limit";
    case Shrinking::time_budget:
      return "; the time budget cut shrinking short";
    case Shrinking::interrupted:
      return "; shrinking was interrupted";
    case Shrinking::skipped:
    case Shrinking::finished:
      break;
  }
  return "";
}

}  // namespace

std::string Finding::provenance() const {
  std::string text = original_faults > outcome.faults
                         ? concat("shrunk from ", quantity(original_faults, "fault"), " to ", outcome.faults)
                         : (outcome.faults == 0 ? "no faults" : quantity(outcome.faults, "fault"));
  text += shrinking_remark(shrinking);
  if (repeats) text += *repeats ? "; repeats exactly" : "; may not repeat";
  return text;
}

std::string Finding::replay_command() const {
  return case_path.empty() ? "" : "paxoscope test --replay " + shell_argument(case_path);
}

void TestTotals::add(const TestCase& test_case, const Outcome& outcome, uint64_t run_fingerprint) {
  ++seeds;
  inconclusive += outcome.inconclusive ? 1 : 0;
  simulated_us += outcome.simulated_us;
  coverage.merge(outcome.coverage);
  fingerprint.add(run_fingerprint);
  if (outcome.failure) {
    ++failures;
    ++failures_by_check[outcome.failure->check];
  }
  if (test_case.schedule.empty()) return;
  ++schedules[test_case.schedule].played;
  schedules[test_case.schedule].completed += outcome.schedule_completed ? 1 : 0;
}

}  // namespace paxoscope::testing
