// Keeps the state machine up to date while this server reaches the leader only through a relay.
//
// The server's own log stays behind then, so decided entries come from the relay (Replica::fetch_decided).
// They are not written to the WAL. After a restart, they are fetched again.
#pragma once

#include <algorithm>

#include "replica/payload.h"
#include "replica/replica.h"

namespace paxoscope::native {

class RelayFollower {
 public:
  /// An idle server fetches this far ahead, so that the relay does not compact the entries that it lacks.
  static constexpr LogIndex kReadAhead = 4'096;

  /// Takes each report of the replica's step, before the step's entries are applied.
  void hear(const News<Payload>& news) {
    if (news.fate == Fate::decided) reported_ = std::max(reported_, news.index);
  }

  /// Returns the last index that may be applied. A reply is kept for only one round, so with open requests no
  /// entry is applied before the replica has said whether it is one of them.
  [[nodiscard]] LogIndex limit(LogIndex applied, bool has_open_requests) const {
    return has_open_requests ? reported_ : applied + kReadAhead;
  }

 private:
  LogIndex reported_ = 0;  ///< The highest index at which a proposal of this server is known to be decided.
};

}  // namespace paxoscope::native
