// linearizable: some order of the clients' operations, each between its request and its answer, explains all
// the answers.
#pragma once

#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// Checks the history of a key whenever an operation on it gets its first answer.
std::optional<Failure> check_linearizability(const Moment& now);

}  // namespace paxoscope::testing::checks
