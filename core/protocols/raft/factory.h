// Raft as a row for a table of protocols, which then needs no other header of this folder.
#pragma once

#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted. T: Command or Payload. The flags: see raft::Config.
template <class T>
const Protocol<T>* new_raft(const char* id, const char* name, bool pre_vote, bool check_quorum);

}  // namespace paxoscope
