// The path by which a server that cannot reach the leader gets its proposals there (F9).
#pragma once

#include <cstdint>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"

namespace paxoscope::omnipaxos {

struct Route {
  ServerId next = 0;  ///< The relay, or 0 if there is none.
  Ballot ballot;      ///< The ballot whose leader it leads to.
  uint32_t hops = 0;  ///< The number of relays on the way.
  bool operator==(const Route&) const = default;

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(next, ballot, hops)); }
};

}  // namespace paxoscope::omnipaxos
