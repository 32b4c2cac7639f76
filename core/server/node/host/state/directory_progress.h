// What servers tell each other to notice an older copy of a data directory (peers/rollback_guard.h).
#pragma once

#include <cstdint>

#include "base/types.h"

namespace paxoscope::native {

/// A server's position is its durable commit index. A register has none, and counts the intervals in which it
/// has stored values instead. Starting a server does not raise its position, so a copy that is started and
/// refused never makes the current directory look old.
struct DirectoryProgress {
  ServerId server = 0;
  uint64_t directory = 0;
  uint64_t process = 0;  ///< A random number for each start.
  uint64_t initial_position = 0;
  uint64_t position = 0;

  /// Returns whether this process started with less than the same directory held in `earlier`.
  [[nodiscard]] bool has_lost(const DirectoryProgress& earlier) const {
    return directory == earlier.directory && process != earlier.process &&
           initial_position < earlier.position;
  }
  bool operator==(const DirectoryProgress&) const = default;
};
template <class A>
void fields(A& a, DirectoryProgress& m) {
  a.id(m.server)(m.directory, m.process, m.initial_position, m.position);
}

}  // namespace paxoscope::native
