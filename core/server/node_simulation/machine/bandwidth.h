// How fast the simulated disks and links are.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/types.h"

namespace paxoscope::native::sim {

/// In bytes per second. 0 means that bytes take no time.
struct Bandwidth {
  uint64_t disk = 0;  ///< For writes.
  uint64_t link = 0;  ///< For each direction of each connection between servers.

  bool operator==(const Bandwidth&) const = default;
};

constexpr TimeUs transfer_time(size_t bytes, uint64_t bytes_per_second) {
  return bytes_per_second == 0 ? 0 : static_cast<TimeUs>(uint64_t{bytes} * 1'000'000 / bytes_per_second);
}

}  // namespace paxoscope::native::sim
