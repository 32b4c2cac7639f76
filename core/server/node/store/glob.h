// Glob patterns as KEYS, SCAN and CONFIG GET use them.
#pragma once

#include <cstddef>
#include <string_view>

namespace paxoscope::native {

/// The maximum length of a pattern. It bounds the cost of matching one key.
inline constexpr size_t kMaxPatternBytes = size_t{4} << 10;

/// Returns whether all of `text` matches `pattern`, byte by byte. `*` matches any sequence, `?` any byte,
/// `[abc]`, `[a-c]` and `[^a]` one byte of a set, and `\` escapes the next byte. The cost is at most
/// proportional to the product of the two lengths.
bool glob_matches(std::string_view pattern, std::string_view text);

}  // namespace paxoscope::native
