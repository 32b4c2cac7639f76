// The entries of two-phase and three-phase commit in the table of protocols.
#pragma once

#include "replica/key_value.h"
#include "replica/replica.h"

namespace paxoscope {

/// Returns the protocol `2pc`. The object is never deleted.
const Protocol<Command>* new_two_phase_commit();
/// Returns the protocol `3pc`. The object is never deleted.
const Protocol<Command>* new_three_phase_commit();

}  // namespace paxoscope
