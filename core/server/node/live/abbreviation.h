// Shortens keys and values for a trace.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope::native {

/// Returns `bytes` if they are printable and at most 23 long. Otherwise returns a printable beginning and
/// "…".
std::string abbreviated(std::string_view bytes);

/// Like abbreviated(), but adds a hash to what it shortens, so that different values stay different.
std::string fingerprinted(std::string_view bytes);

}  // namespace paxoscope::native
