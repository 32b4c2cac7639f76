// Explains why a follower applied an entry that no leader had committed.
#pragma once

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

/// Looks for the AppendEntries whose leaderCommit made a follower apply an entry of an older leader in
/// `applied`. If there is one, it adds that request and the matching advice to `failure`, and returns true.
bool explain_follower_commit(const Moment& now, const Event& applied, FailureBuilder& failure);

}  // namespace paxoscope::testing::checks
