// Limits how many bytes of entries a leader sends to one follower before it waits for an acknowledgement.
//
// A follower that has fetched a large snapshot can lack hundreds of megabytes. Encoding them all at once
// would delay the leader's heartbeats until the others elect a new leader.
#pragma once

#include <cstddef>

#include "base/types.h"

namespace paxoscope {

/// A burst ends with the entry that reaches this size.
inline constexpr size_t kMaxBurstBytes = size_t{8} << 20;

/// Returns the last index of a burst that begins after `previous` and may extend to `last`. Only the entries
/// of real servers have a size.
template <class Log>
LogIndex last_of_burst([[maybe_unused]] const Log& log, [[maybe_unused]] LogIndex previous, LogIndex last) {
  if constexpr (requires { log.at(last).bytes().size(); }) {
    size_t bytes = 0;
    for (LogIndex index = previous + 1; index < last; ++index) {
      bytes += log.at(index).bytes().size();
      if (bytes >= kMaxBurstBytes) return index;
    }
  }
  return last;
}

}  // namespace paxoscope
