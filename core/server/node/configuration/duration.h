// Durations as HOCON writes them, such as "5s", "1.5 minutes" or "250ms".
#pragma once

#include <chrono>
#include <optional>
#include <string_view>

namespace paxoscope::native {

/// Parses a non-negative number followed by one of HOCON's time units. Returns nothing for any other text,
/// including a number without a unit, and for more than a century.
std::optional<std::chrono::nanoseconds> parse_duration(std::string_view text);

}  // namespace paxoscope::native
