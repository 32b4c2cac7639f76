#include "scenarios/export/plain_line.h"

#include <array>
#include <cstdint>

#include "base/hash.h"
#include "base/text.h"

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
  const auto lead = static_cast<unsigned char>(text.front());
  const size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1;
  const std::string_view bytes = text.substr(0, length);
  bool valid = bytes.size() == length && (lead < 0x80 || (lead >= 0xC0 && lead < 0xF8));
  uint32_t code = length == 1 ? lead : lead & (0x7Fu >> length);
  for (const char next : bytes.substr(1)) {
    const auto byte = static_cast<unsigned char>(next);
    valid = valid && (byte & 0xC0u) == 0x80;
    code = code << 6u | (byte & 0x3Fu);
  }
  constexpr std::array<uint32_t, 5> kSmallestCode = {0, 0, 0x80, 0x800, 0x10000};
  valid = valid && code >= kSmallestCode[length] && code <= 0x10FFFF && (code < 0xD800 || code > 0xDFFF);
  text.remove_prefix(valid ? length : 1);
  if (!valid || code == 0xFFFE || code == 0xFFFF) return {};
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

std::string mermaid_text(std::string_view text) {
  // Statement ends, comments, directives, HTML, Markdown fences and math.
  constexpr std::string_view kSpecial = ";#:%<>&\"`$\\";
  std::string escaped;
  for (const char c : plain_line(text)) {
    if (kSpecial.find(c) == std::string_view::npos)
      escaped += c;
    else
      escaped += concat("#", static_cast<int>(c), ";");
  }
  // Mermaid rejects a note without text.
  return escaped.find_first_not_of(' ') == std::string::npos ? "#32;" : escaped;
}

std::string json_string_literal(std::string_view text) {
  std::string literal = "\"";
  while (!text.empty()) {
    const ExportedCharacter character = take_exported_character(text);
    if (character.code == '"' || character.code == '\\') literal += '\\';
    if (character.code == '\n')
      literal += "\\n";
    else if (character.is_control())
      literal += "\\u" + hex16(character.code).substr(12);
    else
      literal += character.utf8;
  }
  return literal + '"';
}

}  // namespace paxoscope
