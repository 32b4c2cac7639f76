// How the parts of a host say when they need the next round. Times are milliseconds on the host's clock.
#pragma once

#include <cstdint>

namespace paxoscope::native {

/// The deadline of a part that has nothing to wait for.
inline constexpr int64_t kNoDeadline = INT64_MAX;
/// The deadline of a part that has work for the next round, however soon that comes.
inline constexpr int64_t kImmediately = INT64_MIN;

}  // namespace paxoscope::native
