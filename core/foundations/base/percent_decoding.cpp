#include "base/percent_decoding.h"

#include "base/words.h"

namespace paxoscope {

std::optional<char> leading_percent_escape(std::string_view text) {
  if (text.size() < 3 || text.front() != '%') return std::nullopt;
  const std::optional<uint8_t> byte = parse_integer<uint8_t>(text.substr(1, 2), 16);
  if (!byte) return std::nullopt;
  return static_cast<char>(*byte);
}

std::optional<std::string> decode_percent(std::string_view text, StrayPercent stray) {
  std::string bytes;
  while (!text.empty()) {
    const std::optional<char> escaped = leading_percent_escape(text);
    if (!escaped && text.front() == '%' && stray == StrayPercent::refuse) return std::nullopt;
    bytes += escaped.value_or(text.front());
    text.remove_prefix(escaped ? 3 : 1);
  }
  return bytes;
}

}  // namespace paxoscope
