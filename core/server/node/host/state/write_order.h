// Keeps each server's writes in order, whatever the consensus protocol does with them.
//
// A forwarded proposal can be lost, delayed past a leader change, or recovered from an old ballot, so the
// order of the log alone is not the order of the proposals. Each server therefore numbers its writes, and
// every replica skips an entry that is a duplicate, that was overtaken, or whose predecessor is missing.
// This also makes it safe to propose a write again when its outcome is unknown.
#pragma once

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <vector>

#include "base/types.h"

namespace paxoscope::native {

/// Identifies a write: the server that proposed it, that server's start, and a number that only rises.
struct WriteId {
  ServerId server = 0;
  uint32_t incarnation = 0;
  uint64_t sequence = 0;
};
template <class A>
void fields(A& a, WriteId& m) {
  a.id(m.server)(m.incarnation, m.sequence);
}

/// Precedes the content of a numbered log entry.
struct WriteHeader {
  WriteId id;
  uint64_t predecessor = 0;  ///< The newest earlier write that the proposer still waited for, or 0.
};
template <class A>
void fields(A& a, WriteHeader& m) {
  a(m.id, m.predecessor);
}

/// The last applied write of every server. It is replicated state, so snapshots include it.
struct AppliedWrites {
  std::vector<WriteId> newest;

  /// Returns the sequence number of the last write applied from this start of `server`, or 0.
  uint64_t last(ServerId server, uint32_t incarnation) const {
    const auto found = std::ranges::find(newest, server, &WriteId::server);
    return found != newest.end() && found->incarnation == incarnation ? found->sequence : 0;
  }

  /// Records the write and returns true if it is to be applied; returns false if it must be skipped.
  bool admit(const WriteHeader& write) {
    const WriteId& id = write.id;
    if (last(id.server, id.incarnation) < write.predecessor) return false;
    const auto found = std::ranges::find(newest, id.server, &WriteId::server);
    if (found == newest.end()) {
      newest.push_back(id);
      return true;
    }
    if (std::tie(id.incarnation, id.sequence) <= std::tie(found->incarnation, found->sequence)) return false;
    *found = id;
    return true;
  }
};
template <class A>
void fields(A& a, AppliedWrites& m) {
  a(m.newest);
}

}  // namespace paxoscope::native
