#include "scenarios/work/line_archive.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope {

void LineWriter::text(std::string_view value) {
  for (const char character : value) {
    if (character == '\n' || character == '\r' || character == '\\') written += '\\';
    written += character == '\n' ? 'n' : character == '\r' ? 'r' : character;
  }
  written += '\n';
}

std::string LineReader::line() {
  const size_t end = rest_.find('\n');
  failed |= end == std::string_view::npos;
  std::string value;
  if (failed) return value;
  for (size_t i = 0; i < end; ++i) {
    const bool escaped = rest_[i] == '\\' && i + 1 < end;
    if (escaped) ++i;
    value += !escaped ? rest_[i] : rest_[i] == 'n' ? '\n' : rest_[i] == 'r' ? '\r' : rest_[i];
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
