// Turns the bytes of a file into text. Every reader of a user's file begins here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace paxoscope {

/// The first byte that is not text.
struct DecodingError {
  uint32_t line = 1;    ///< 1-based.
  uint32_t column = 1;  ///< 1-based, in characters.
  std::string text;     ///< Names the cause and the fix, but not the file or the line.
};

/// Returns `bytes` without a leading byte order mark. Fails unless they are UTF-8 without a NUL byte.
Result<std::string_view, DecodingError> decode_text(std::string_view bytes);

/// For input that is decoded later, or that must not be refused: traces and saved work, which may hold
/// arbitrary bytes or end inside a character, a program's output, and pasted text.
std::string_view without_byte_order_mark(std::string_view bytes);

/// Returns `bytes` with U+FFFD in place of each byte that is not UTF-8. The lines of a trace are read so.
std::string replace_invalid_utf8(std::string_view bytes);

}  // namespace paxoscope
