// Names the cause of a history of Clerks that is not linearizable.
#pragma once

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// `last` is the operation whose result, in the current event, has left no order.
Failure diagnose_clerk_history(const Moment& now, const ClerkOperation& last);

}  // namespace paxoscope::testing::checks
