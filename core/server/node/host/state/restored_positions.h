// Chooses where the positions of a restored cluster begin.
//
// Session IDs are positions, and a state machine may derive other IDs from them. The original cluster went on
// issuing positions after its backup, and so does every other cluster that is restored from that backup. None
// of them can be asked how far it got, so a restored cluster skips a large, random number of positions.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/types.h"

namespace paxoscope::native {

/// A restore skips at least this many positions: 35 years' worth at 1,000 writes a second.
inline constexpr uint64_t kMinRestoreGap = uint64_t{1} << 40;

/// Returns how many positions to skip after `last`, the backup's last position. `random` is 64 random bits.
///
/// JavaScript clients hold an ID in a double, which is exact below 2^53. Each restore takes only a fraction
/// of the room that is left there, so that a chain of several hundred restores still fits.
constexpr uint64_t restore_gap(LogIndex last, uint64_t random) {
  constexpr uint64_t kExactInDouble = uint64_t{1} << 53;
  constexpr uint64_t kFraction = 64;
  const uint64_t room = kExactInDouble - std::min(last, kExactInDouble);
  return kMinRestoreGap + random % std::max(room / kFraction, kMinRestoreGap);
}

}  // namespace paxoscope::native
