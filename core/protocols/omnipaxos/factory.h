// OmniPaxos as a row for a table of protocols, which then needs no other header of this folder.
#pragma once

#include "replica/replica.h"

namespace paxoscope {

/// The row is never deleted. T: Command or Payload.
template <class T>
const Protocol<T>* new_omnipaxos();
/// The variant in which every server uses Config::calm_takeover.
template <class T>
const Protocol<T>* new_calm_omnipaxos();

}  // namespace paxoscope
