// The quorum register as a row for a table of protocols, which then needs no other header of this folder.
#pragma once

#include "replica/key_value.h"
#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted. With `local_reads` a read asks no other server.
const Protocol<Command>* new_register(const char* id, const char* name, bool local_reads);

}  // namespace paxoscope
