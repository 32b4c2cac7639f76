#include "engine/export/xml_text.h"

#include <cstdint>

#include "base/utf8.h"

namespace paxoscope {

std::string xml_escaped(std::string_view text) {
  constexpr std::string_view kReplacementCharacter = "\uFFFD";
  std::string escaped;
  while (!text.empty()) {
    uint32_t code_point = 0;
    const size_t length = decode_utf8(text, code_point);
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
