// Checks on when an entry may count as committed.
#pragma once

#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// commit-majority: an entry is applied or announced as committed only after a majority has received it.
std::optional<Failure> check_commit_majority(const Moment& now);

/// commit-term: a leader commits an entry of an earlier term only together with one of its own term.
std::optional<Failure> check_commit_term(const Moment& now);

}  // namespace paxoscope::testing::checks
