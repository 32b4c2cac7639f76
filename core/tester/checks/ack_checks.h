// Checks on what a follower owes to the entries that it has acknowledged.
#pragma once

#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// ack-kept: an acknowledged entry stays until a snapshot covers it or a later leader replaces it.
std::optional<Failure> check_ack_kept(const Moment& now);

/// vote-restriction: a server does not vote for a candidate whose log ends before an entry that it must keep.
std::optional<Failure> check_vote_restriction(const Moment& now);

}  // namespace paxoscope::testing::checks
