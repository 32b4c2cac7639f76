// A log that a server holds before it first starts, described without reference to any one protocol.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/ballot.h"
#include "base/types.h"

namespace paxoscope {

/// The argument of Protocol::preloaded. No entry is known to be decided.
template <class T>
struct InitialState {
  struct Entry {
    Ballot ballot;    ///< The term, ballot number or view in which the entry was appended, and its leader.
    uint32_t id = 0;  ///< Equal on all servers that hold this entry, and different for every other entry.
    T value = {};
  };

  ServerSet members = 0;
  ServerId first_leader = 0;  ///< 0: none is preferred.
  Ballot highest;             ///< The highest ballot that any server has accepted or promised.
  std::vector<Entry> entries = {};
  std::optional<Ballot> promised =
      {};  ///< This server's current term, promised ballot or view. Unset: `highest`.
  std::optional<ServerId> voted_for =
      {};  ///< Its vote in that term, or 0 for none. Unset: the protocol's default.
  std::optional<Ballot> accepted = {};  ///< In which it accepted its whole log. Unset: its last entry's.
};

}  // namespace paxoscope
