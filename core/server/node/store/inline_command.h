// Inline commands: the space-separated form of the Redis protocol that telnet and health checks send.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/store/resp.h"

namespace paxoscope::resp {

/// The maximum length of an inline command, including its line ending.
inline constexpr size_t kMaxInlineBytes = size_t{64} << 10;

/// Parses the first request in `bytes`, which is either a RESP array or an inline command.
///
/// An empty line is a complete request without words. A line of HTTP is a protocol error, so a web page
/// cannot make a browser run commands. `words` points into `bytes` or `storage`, and is valid until either
/// changes.
Parsed read_request(std::string_view bytes, std::vector<std::string_view>& words,
                    std::vector<std::string>& storage);

}  // namespace paxoscope::resp
