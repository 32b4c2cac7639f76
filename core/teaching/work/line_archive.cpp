#include "work/line_archive.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope {

namespace {

/// Each of the first characters is written as a backslash and the second at the same position.
constexpr std::string_view kEscapedCharacters("\n\r\\\0", 4);
constexpr std::string_view kEscapeLetters = "nr\\0";

}  // namespace

void LineWriter::text(std::string_view value) {
  for (const char character : value) {
    const size_t escape = kEscapedCharacters.find(character);
    if (escape != std::string_view::npos) written += '\\';
    written += escape != std::string_view::npos ? kEscapeLetters[escape] : character;
  }
  written += '\n';
}

std::string LineReader::line() {
  const size_t end = rest_.find('\n');
  failed |= end == std::string_view::npos;
  std::string value;
  if (failed) return value;
  for (size_t i = 0; i < end; ++i) {
    const size_t escape = rest_[i] == '\\' ? kEscapeLetters.find(rest_[i + 1]) : std::string_view::npos;
    value += escape != std::string_view::npos ? kEscapedCharacters[escape] : rest_[i];
    if (escape != std::string_view::npos) ++i;
  }
  rest_.remove_prefix(end + 1);
  return value;
}

uint64_t LineReader::number_up_to(uint64_t max) {
  const std::optional<uint64_t> read = read_number(line(), max);
  failed |= !read;
  return read.value_or(0);
}

size_t LineReader::list_length() {
  constexpr uint64_t kMaxLength = 4096;  // A damaged length must not allocate much.
  return static_cast<size_t>(number_up_to(std::min<uint64_t>(rest_.size(), kMaxLength)));
}

}  // namespace paxoscope
