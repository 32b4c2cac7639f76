#include "node/live/abbreviation.h"

#include "base/hash.h"
#include "base/text.h"
#include "base/utf8.h"

namespace paxoscope::native {

namespace {

constexpr size_t kMaxShownBytes = 23, kShownPrefixBytes = 12;

/// Returns the length of the printable character at the start of `text`, or 0 if there is none.
size_t printable_length(std::string_view text) {
  uint32_t code = 0;
  const size_t length = text.empty() ? 0 : decode_utf8(text, code);
  return code < 0x20 || (code >= 0x7f && code < 0xa0) ? 0 : length;
}

std::string_view printable_prefix(std::string_view bytes, size_t max_bytes) {
  size_t end = 0;
  for (size_t next = 0; (next = printable_length(bytes.substr(end))) != 0 && end + next <= max_bytes;)
    end += next;
  return bytes.substr(0, end);
}

bool is_shown_whole(std::string_view bytes) {
  return printable_prefix(bytes, kMaxShownBytes).size() == bytes.size();
}

}  // namespace

std::string abbreviated(std::string_view bytes) {
  return is_shown_whole(bytes) ? std::string(bytes) : concat(printable_prefix(bytes, kShownPrefixBytes), "…");
}

std::string fingerprinted(std::string_view bytes) {
  if (is_shown_whole(bytes)) return std::string(bytes);
  Hasher hasher;
  hasher.add(bytes);
  return abbreviated(bytes) + hex16(hasher.value());
}

}  // namespace paxoscope::native
