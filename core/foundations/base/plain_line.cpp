#include "base/plain_line.h"

#include <algorithm>
#include <cstdint>

#include "base/hex.h"
#include "base/utf8.h"

namespace paxoscope {

namespace {

struct ExportedCharacter {
  uint32_t code = 0xFFFD;
  std::string_view utf8 = "\uFFFD";

  bool is_control() const {
    return code < 0x20 || (code >= 0x7F && code < 0xA0) || code == 0x2028 || code == 0x2029;
  }
};

/// Removes one character from `text`, which must not be empty. An invalid byte yields U+FFFD.
ExportedCharacter take_exported_character(std::string_view& text) {
  uint32_t code = 0;
  const std::string_view bytes = text.substr(0, decode_utf8(text, code));
  text.remove_prefix(bytes.empty() ? 1 : bytes.size());
  if (bytes.empty() || code == 0xFFFE || code == 0xFFFF) return {};
  return {code, bytes};
}

}  // namespace

std::string plain_line(std::string_view text) {
  std::string line;
  while (!text.empty()) {
    const ExportedCharacter character = take_exported_character(text);
    line += character.is_control() ? " " : character.utf8;
  }
  return line;
}

std::string json_string_literal(std::string_view text) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  std::string literal;
  literal.reserve(text.size() + 2);
  literal += '"';
  while (true) {
    const auto plain =
        static_cast<size_t>(std::find_if_not(text.begin(), text.end(), is_plain) - text.begin());
    literal += text.substr(0, plain);
    text.remove_prefix(plain);
    if (text.empty()) break;
    const ExportedCharacter character = take_exported_character(text);
    if (character.code == '"' || character.code == '\\') literal += '\\';
    if (character.code == '\n')
      literal += "\\n";
    else if (character.is_control())
      literal += "\\u" + to_hex(character.code, 4);
    else
      literal += character.utf8;
  }
  literal += '"';
  return literal;
}

}  // namespace paxoscope
