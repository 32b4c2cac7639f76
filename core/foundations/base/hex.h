// Hexadecimal output. parse_integer() in words.h reads it.
#pragma once

#include <charconv>
#include <cstdint>
#include <string>

namespace paxoscope {

/// Returns the last `count` hexadecimal digits of `value` in lower case, padded with leading zeros.
inline std::string to_hex(uint64_t value, size_t count) {
  char digits[16];
  std::string text(count, '0');
  text.append(digits, std::to_chars(digits, digits + sizeof digits, value, 16).ptr);
  return text.substr(text.size() - count);
}

}  // namespace paxoscope
