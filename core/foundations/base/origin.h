// Who proposed an entry.
#pragma once

#include <cstdint>

#include "base/hash.h"
#include "base/types.h"

namespace paxoscope {

/// Names a proposal for ever. It is kept and sent beside the entry, so that nobody compares entries: two
/// proposals may be equal.
struct Origin {
  ServerId server = 0;       ///< 0: no proposal
  uint32_t incarnation = 0;  ///< durable, +1 per start
  uint64_t number = 0;       ///< 1, 2, 3… within an incarnation

  bool operator==(const Origin&) const = default;
  /// Of the proposal so many after this one.
  Origin after(uint64_t count) const {
    return server == 0 ? *this : Origin{server, incarnation, number + count};
  }
  void add_to(Hasher& hasher) const {
    hasher.add((static_cast<uint64_t>(server) << 32) | incarnation, number);
  }
};

template <class A> void fields(A& a, Origin& o) { a.id(o.server)(o.incarnation, o.number); }

}  // namespace paxoscope
