#include "ui/cli/reports/terminal.h"

#include <algorithm>

#include "base/hex.h"
#include "base/utf8.h"

namespace paxoscope::command {

namespace {

bool controls_terminal(uint32_t code) {
  return code < 0x20 || (code >= 0x7f && code <= 0x9f) || (code >= 0x2028 && code <= 0x202e) ||
         (code >= 0x2066 && code <= 0x2069);
}

}  // namespace

std::string escape_controls(std::string_view text) {
  std::string safe;
  while (!text.empty()) {
    uint32_t code = 0;
    const size_t length = decode_utf8(text, code);
    if (length == 0) {
      safe += "\\ufffd";
    } else if (controls_terminal(code)) {
      safe += "\\u" + to_hex(code, 4);
    } else {
      safe += text.substr(0, length);
    }
    text.remove_prefix(std::max<size_t>(length, 1));
  }
  return safe;
}

void print_safe_line(std::FILE* stream, std::string_view text) {
  const std::string line = escape_controls(text) + '\n';
  std::fwrite(line.data(), 1, line.size(), stream);
  std::fflush(stream);
}

}  // namespace paxoscope::command
