// The wrapping that assignments and hand-in codes share: "<mark>1.<lines in base64url>.<checksum>".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope::assignment {

/// The checksum catches damage in transit. Anybody can recompute it, so no verdict may rely on it.
inline constexpr size_t kPackedChecksumDigits = 8;

struct PackedFormat {
  std::string_view mark;
  std::string_view noun;  ///< Names the text in errors.
  size_t max_bytes = 0;
};

/// No line may contain a line break.
std::string pack_lines(const PackedFormat& format, const std::vector<std::string>& lines);
Result<std::vector<std::string>> unpack_lines(const PackedFormat& format, std::string_view text);
/// Returns the error for a text whose checksum or content is wrong.
tl::unexpected<Error> damaged_text(const PackedFormat& format);

/// Returns the offset of the next mark with a version and a dot, or npos.
size_t find_packed(std::string_view mark, std::string_view text, size_t from = 0);
/// Returns the packed text at the start of `text`, without the line breaks and quoting that e-mail adds.
std::string unwrap_packed(std::string_view text);

}  // namespace paxoscope::assignment
