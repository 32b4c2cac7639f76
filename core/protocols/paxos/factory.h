// Paxos as a row for a table of protocols, which then needs no other header of this folder.
#pragma once

#include "replica/key_value.h"
#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted.
const Protocol<Command>* new_paxos();

}  // namespace paxoscope
