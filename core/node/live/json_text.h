// Shortens keys and values for a trace. The json_ functions serve programs that pass JSON members to Trace
// or Reporter as text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/epoch.h"
#include "node/address.h"

namespace paxoscope::native {

/// Returns a JSON string. Control characters become spaces, and invalid UTF-8 becomes question marks.
std::string json_string(std::string_view text);

/// Returns `[number,owner]`, followed by the configuration and the priority unless they have their defaults.
std::string json_epoch(const Epoch& epoch);

/// Returns the `servers` array of a header.
std::string json_servers(const std::vector<ServerAddress>& servers);

/// Returns `bytes` if they are printable and at most 23 long. Otherwise returns a printable beginning and
/// "…".
std::string abbreviated(std::string_view bytes);

/// Like abbreviated(), but adds a hash to what it shortens, so that different values stay different.
std::string fingerprinted(std::string_view bytes);

}  // namespace paxoscope::native
