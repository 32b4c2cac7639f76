// Multi-Paxos as a row for a table of protocols, which then needs no other header of this folder.
#pragma once

#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted. T: Command or Payload. `candidates_beat`: see multipaxos::Config.
template <class T>
const Protocol<T>* new_multipaxos(const char* id, const char* name, bool candidates_beat);

}  // namespace paxoscope
