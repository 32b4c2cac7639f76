// The rules and optimizations of Raft that are enabled.
#pragma once

#include "raft/rules/optimizations.h"
#include "raft/rules/rules.h"
#include "replica/rule_set.h"

namespace paxoscope::raft::detail {

using RuleSet = paxoscope::detail::RuleSet<Switch, Optimization>;

/// What holds in every run with all rules enabled and no disk lost. It depends on other servers too, so a
/// violation is reported through broken_fact() instead of aborting this one.
enum class Invariant : uint8_t {
  committed_entries_stay,
  match_index_within_log,
  snapshot_covers_compacted_entries,
  membership_within_limit,
  membership_change_possible,
};

}  // namespace paxoscope::raft::detail
