#include "testing/simulation/test_coverage.h"

#include <chrono>

#include "base/quantity.h"
#include "base/text.h"
#include "testing/simulation/hash_order.h"
#include "testing/simulation/wall_clock.h"
#include "view/spoken.h"

namespace paxoscope::simulation {
namespace {

bool is_clock_simulated() {
  constexpr int64_t kProbeUs = 1'000'000;
  const SimulatedWallClock clock(kProbeUs);
  return std::chrono::system_clock::now().time_since_epoch() == std::chrono::microseconds(kProbeUs);
}

}  // namespace

void TestCoverage::add(const Ledger& ledger) {
  has_ignored_order |= ledger.has_ignored_order();
  for (const auto& [index, entry] : ledger.applied()) {
    const AppliedEntry& first = ledger.applied().begin()->second;
    add({1, entry.answer != first.answer, entry.state.snapshot != first.state.snapshot,
         entry.state.rows != first.state.rows});
  }
}

void TestCoverage::add(const TestCoverage& other) {
  applied += other.applied;
  replies_vary |= other.replies_vary;
  snapshots_vary |= other.snapshots_vary;
  descriptions_vary |= other.descriptions_vary;
  has_ignored_order |= other.has_ignored_order;
}

std::string describe_coverage(const TestCoverage& coverage, const detail::TestedApplication& application) {
  const MachineInstance instance(application, 0);
  const bool has_equality = instance.equals(instance).has_value();
  std::vector<std::string> compared = {
      concat("the replies", coverage.replies_vary ? "" : " (always the same)"),
      concat("the snapshots", coverage.snapshots_vary ? "" : " (always the same)")};
  if (coverage.descriptions_vary) compared.emplace_back("the descriptions");
  if (has_equality) compared.emplace_back("operator==");
  std::string text = coverage.long_run_applied == 0
                         ? "Not tested: a long run, in which a small counter would overflow.\n"
                         : concat("The long run passed, with ",
                                  quantity(coverage.long_run_applied, "entry", "entries"), " applied.",
                                  coverage.long_run_ended_early
                                      ? " It ended early, because the state or the entries grew too large.\n"
                                      : "\n");
  text += concat("Compared: ", list_in_words(compared), ".\n");
  if (!coverage.snapshots_vary && !coverage.descriptions_vary)
    text += concat("WARNING: ", coverage.replies_vary ? "no snapshot" : "neither a reply nor a snapshot",
                   " ever changed, so the state was NOT tested. Check that snapshot() saves it, and ",
                   has_equality ? "that operator== compares it.\n" : "define operator==.\n");
  else if (!has_equality)
    text +=
        "Without operator==, a member that snapshot() omits is found only if a reply, the invariant or "
        "the description depends on it.\n";
  if (coverage.has_ignored_order)
    text +=
        "WARNING: some snapshots had the same bytes in another order, as those of an unordered container do, "
        "so a bug that only reorders records can pass. Define operator==, or save the records sorted.\n";
  if (!can_shuffle_hash_order())
    text +=
        "Not tested: whether apply() depends on the order of an unordered container. That needs 64-bit Linux "
        "and the shared libstdc++.\n";
  if (!coverage.entry_has_equality)
    text += "Not tested: a member that the entry's `fields` omits, because the entry has no operator==.\n";
  if (!is_clock_simulated())
    text +=
        "WARNING: the simulated clock is not in effect, so a state machine that reads the time can pass. "
        "It needs 64-bit Linux, and a program that exports clock_gettime: do not link with --exclude-libs.\n";
  return text;
}

}  // namespace paxoscope::simulation
