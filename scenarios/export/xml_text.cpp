#include "scenarios/export/xml_text.h"

#include <cstdint>

namespace paxoscope {
namespace {

struct DecodedCharacter {
  uint32_t code_point = 0;
  size_t length = 0;  ///< In bytes. 0 if the text does not start with a valid UTF-8 sequence.
};

/// Decodes the first character of non-empty `text`. Overlong forms and surrogates are invalid (RFC 3629).
DecodedCharacter decode_first_character(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text[0]);
  if (lead < 0x80) return {lead, 1};
  if (lead < 0xC0 || lead > 0xF4) return {};
  const size_t length = lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
  if (text.size() < length) return {};
  uint32_t code_point = lead & (0x7FU >> length);
  for (size_t i = 1; i < length; ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte & 0xC0) != 0x80) return {};
    code_point = code_point << 6 | (byte & 0x3FU);
  }
  const uint32_t smallest = length == 2 ? 0x80 : length == 3 ? 0x800 : 0x10000;
  const bool surrogate = code_point >= 0xD800 && code_point <= 0xDFFF;
  if (code_point < smallest || code_point > 0x10FFFF || surrogate) return {};
  return {code_point, length};
}

}  // namespace

std::string xml_escaped(std::string_view text) {
  constexpr std::string_view kReplacementCharacter = "\uFFFD";
  std::string escaped;
  while (!text.empty()) {
    const auto [code_point, length] = decode_first_character(text);
    const bool control = code_point < 0x20 || (code_point >= 0x7F && code_point <= 0x9F);
    if (length == 0 || code_point == 0xFFFE || code_point == 0xFFFF) {
      escaped += kReplacementCharacter;
    } else if (code_point == '<') {
      escaped += "&lt;";
    } else if (code_point == '>') {
      escaped += "&gt;";
    } else if (code_point == '&') {
      escaped += "&amp;";
    } else if (code_point == '"') {
      escaped += "&quot;";
    } else if (code_point == '\t' || code_point == '\n' || code_point == '\r') {
      escaped += ' ';
    } else if (!control) {
      escaped += text.substr(0, length);
    }
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return escaped;
}

}  // namespace paxoscope
