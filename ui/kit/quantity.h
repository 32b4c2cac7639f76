// A number with its noun.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/text.h"

namespace paxoscope::ui {

/// Returns "1 step" or "2 steps". `noun` is singular, and must form its plural with an s.
inline std::string quantity(uint64_t count, std::string_view noun) {
  return concat(count, " ", noun, count == 1 ? "" : "s");
}

}  // namespace paxoscope::ui
