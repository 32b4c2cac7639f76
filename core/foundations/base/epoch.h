// A ballot, term, view or timestamp: what orders a protocol's steps, whatever the protocol calls it.
#pragma once

#include <compare>
#include <cstdint>

#include "base/ballot.h"
#include "base/types.h"

namespace paxoscope {

/// Compared member by member. `number` 0 without an owner: none, though `configuration` may still say where that is so.
struct Epoch {
  ConfigurationId configuration = 1;
  uint64_t number = 0;
  uint32_t priority = 0;
  ServerId owner = 0;  ///< 0 where the protocol does not name one (a Raft term without a leader yet)
  bool is_term = false;  ///< it is called by its number alone: "2", while a ballot bears its owner, "2·A"

  auto operator<=>(const Epoch&) const = default;
  explicit operator bool() const { return number != 0 || owner != 0; }
  void add_to(Hasher& hasher) const { hasher.add(configuration, number, priority, owner); }
};

/// Ballots are counted within a configuration.
inline Epoch epoch_of(const Ballot& ballot, ConfigurationId configuration = 1) {
  return {configuration, ballot.n, ballot.priority, ballot.server};
}

}  // namespace paxoscope
