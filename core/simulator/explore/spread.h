// How whoever has threads lends them to a search.
#pragma once

#include <cstddef>
#include <functional>

namespace paxoscope {

/// Calls `job` with each of 0..count-1, on any threads, and returns when all are done.
using Spread = std::function<void(size_t count, const std::function<void(size_t)>& job)>;

}  // namespace paxoscope
