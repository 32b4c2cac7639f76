// Percent-decoding (RFC 3986 §2.1), for URLs and result codes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxoscope {

/// Returns the byte for which an escape such as "%20" at the start of `text` stands, if there is one.
std::optional<char> leading_percent_escape(std::string_view text);

/// What to do with a percent sign that does not begin an escape.
enum class StrayPercent : uint8_t { refuse, keep };

/// Replaces each escape by its byte, so the result need not be UTF-8. Returns nothing if `text` is refused.
std::optional<std::string> decode_percent(std::string_view text, StrayPercent stray = StrayPercent::refuse);

}  // namespace paxoscope
