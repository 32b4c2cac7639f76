// Applies far more entries than a simulated cluster has time for, so that small counters overflow.
#pragma once

#include <optional>
#include <span>

#include "testing/simulation/ledger.h"

namespace paxoscope::simulation {

enum class SnapshotChecks : uint8_t {
  spaced,  ///< The gaps grow with the state, so that their time stays linear in the run's length.
  at_end,  ///< Only at the last entry, for shrinking.
};

struct LongRunResult {
  std::optional<Finding> finding = {};
  bool ended_early = false;  ///< The state or the answers grew too large.
};

/// Applies the entries as a DirectTest does. It checks the invariant after every entry, and probes the
/// snapshots at some. A copy that is restored there must give the same answers until the next.
LongRunResult play_long_run(Ledger& ledger, std::span<const EntryNumber> entries, SnapshotChecks checks);

}  // namespace paxoscope::simulation
