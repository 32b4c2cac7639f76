#include "assignment/packed_text.h"

#include <algorithm>

#include "base/assert.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "engine/link/url_text.h"

namespace paxoscope::assignment {
namespace {

constexpr std::string_view kPackedVersion = "1.";

std::string packed_checksum(std::string_view text) {
  return hex16(hash_of(text)).substr(0, kPackedChecksumDigits);
}

}  // namespace

std::string pack_lines(const PackedFormat& format, const std::vector<std::string>& lines) {
  std::string content;
  for (const std::string& line : lines) {
    PAXO_ASSERT(line.find('\n') == std::string::npos);
    content += concat(line, "\n");
  }
  const std::string text = concat(format.mark, kPackedVersion, to_base64url(content));
  return concat(text, ".", packed_checksum(text));
}

tl::unexpected<Error> damaged_text(const PackedFormat& format) {
  return fail(concat("The ", format.noun, " is incomplete or was altered. Copy all of it again."));
}

Result<std::vector<std::string>> unpack_lines(const PackedFormat& format, std::string_view text) {
  if (text.size() > format.max_bytes)
    return fail(concat("The ", format.noun, " is longer than the limit of ", format.max_bytes, " bytes."));
  if (find_packed(format.mark, text) != 0) return damaged_text(format);
  const std::string start = concat(format.mark, kPackedVersion);
  if (!text.starts_with(start))
    return fail(
        concat("The ", format.noun, " is in a format that this version of Paxoscope does not recognize."));
  const size_t dot = text.rfind('.');
  if (dot < start.size() || packed_checksum(text.substr(0, dot)) != text.substr(dot + 1))
    return damaged_text(format);
  bool cut_off = false;
  const auto content = from_base64url(text.substr(start.size(), dot - start.size()), &cut_off);
  if (!content || !is_utf8(*content)) return damaged_text(format);
  return split_at(*content, '\n');
}

size_t find_packed(std::string_view mark, std::string_view text, size_t from) {
  for (size_t at = text.find(mark, from); at != std::string_view::npos; at = text.find(mark, at + 1)) {
    const std::string_view version = text.substr(at + mark.size(), 2);
    if (version.size() == 2 && version[0] >= '0' && version[0] <= '9' && version[1] == '.') return at;
  }
  return std::string_view::npos;
}

std::string unwrap_packed(std::string_view text) {
  constexpr std::string_view kWrapping = " \t\r\n>=";
  std::string packed;
  size_t dots = 0, digits = 0;
  for (const char c : text) {
    if (kWrapping.find(c) != std::string_view::npos) continue;
    packed += c;
    if (dots < 2)
      dots += c == '.' ? 1 : 0;
    else if (++digits == kPackedChecksumDigits)
      break;
  }
  return packed;
}

}  // namespace paxoscope::assignment
