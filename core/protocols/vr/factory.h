// Viewstamped Replication as a row for a table of protocols, which then needs no other header of this folder.
#pragma once

#include "replica/key_value.h"
#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted. Without `disks` a crash loses all that a server knows.
const Protocol<Command>* new_vr(const char* id, const char* name, bool disks);

}  // namespace paxoscope
