// What a passing test has been able to compare, for its report.
#pragma once

#include <cstdint>
#include <string>

#include "testing/simulation/ledger.h"

namespace paxoscope::simulation {

struct TestCoverage {
  uint64_t applied = 0;  ///< By the simulated clusters.
  bool replies_vary = false;
  bool snapshots_vary = false;
  bool descriptions_vary = false;
  bool has_ignored_order = false;  ///< See SnapshotComparison.
  bool entry_has_equality = false;
  uint64_t long_run_applied = 0;
  bool long_run_ended_early = false;

  void add(const Ledger& ledger);
  void add(const TestCoverage& other);
};

/// Returns the lines that say what was compared, with a warning for each thing that could not be.
std::string describe_coverage(const TestCoverage& coverage, const detail::TestedApplication& application);

}  // namespace paxoscope::simulation
