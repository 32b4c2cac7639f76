#include "testing/storage/byte_difference.h"

#include <algorithm>

#include "base/hex.h"
#include "base/quantity.h"
#include "base/text.h"

namespace paxoscope::storage_model {
namespace {

constexpr size_t kShownBytes = 32;

std::string excerpt(std::string_view bytes, size_t first) {
  std::string text = first == 0 ? "\"" : "...\"";
  for (const char character : bytes.substr(first, kShownBytes)) {
    const auto byte = static_cast<unsigned char>(character);
    if (byte >= ' ' && byte <= '~' && byte != '"' && byte != '\\')
      text += character;
    else
      text += "\\x" + to_hex(byte, 2);
  }
  text += first + kShownBytes < bytes.size() ? "\"..." : "\"";
  return concat(text, " (", quantity(bytes.size(), "byte"), ")");
}

}  // namespace

std::string describe_difference(std::string_view found, std::string_view expected) {
  const auto same = static_cast<size_t>(std::ranges::mismatch(found, expected).in1 - found.begin());
  const size_t first = same < kShownBytes ? 0 : same - kShownBytes / 4;
  return concat(excerpt(found, first), " instead of ", excerpt(expected, first));
}

}  // namespace paxoscope::storage_model
