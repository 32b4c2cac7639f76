// PBFT as a row of the protocol table, which needs no other header of this directory.
#pragma once

#include "replica/key_value.h"
#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted.
const Protocol<Command>* new_pbft();

}  // namespace paxoscope
