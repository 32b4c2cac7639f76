// Tests the snapshot before every entry. Servers restore only a few snapshots in a run, so a member that only
// some entries read would seldom be missed there.
#pragma once

#include <optional>

#include "testing/simulation/ledger.h"

namespace paxoscope::simulation {

/// Restores `before`, the state before the ledger's entry at `index`, in a new instance, and applies that
/// entry. Then restores the state after it over the earlier one, as a lagging server does. `original` has
/// just applied the entry, and has never restored a snapshot.
///
/// Returns Check::determinism if the instance differs only because apply() is not deterministic.
std::optional<Finding> probe_snapshots(Ledger& ledger, LogIndex index, const ObservedState& before,
                                       const MachineInstance& original);

}  // namespace paxoscope::simulation
