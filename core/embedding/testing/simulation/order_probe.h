// Finds out whether a state machine depends on the iteration order of its unordered containers.
#pragma once

#include <optional>
#include <span>

#include "testing/simulation/ledger.h"

namespace paxoscope::simulation {

/// A DirectTest. It applies the entries to instances that restore nothing and have the same clock, and whose
/// containers have different orders. Returns Check::determinism if they differ, and do not without that.
std::optional<Finding> probe_hash_order(const detail::TestedApplication& application, Ledger& ledger,
                                        std::span<const EntryNumber> entries);

}  // namespace paxoscope::simulation
