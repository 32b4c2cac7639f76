// A number with its noun.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/text.h"

namespace paxoscope {

/// Returns "1 step" or "2 steps". `plural` is needed only if it is not `singular` with an s.
inline std::string quantity(uint64_t count, std::string_view singular, std::string_view plural = {}) {
  if (count == 1) return concat("1 ", singular);
  return plural.empty() ? concat(count, " ", singular, "s") : concat(count, " ", plural);
}

}  // namespace paxoscope
