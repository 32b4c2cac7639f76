// Makes arbitrary text safe for line-oriented formats: terminals, diagrams and JSON.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope {

/// Returns `text` as a single line of valid UTF-8. Control characters and Unicode line separators become
/// spaces; invalid bytes, U+FFFE and U+FFFF become U+FFFD.
std::string plain_line(std::string_view text);

/// Returns `text` as a JSON string literal that is valid UTF-8 and contains no raw control character.
/// TOML reads the same escapes.
std::string json_string_literal(std::string_view text);

}  // namespace paxoscope
