#include "trace/text_pool.h"

#include <algorithm>

#include "base/plain_line.h"

namespace paxoscope::traces {

TextId TextPool::intern(std::string_view text) {
  if (text.empty()) return 0;
  if (const auto found = ids_.find(text); found != ids_.end()) return found->second;
  const auto id = static_cast<TextId>(texts_.size());
  ids_.emplace(texts_.emplace_back(text), id);
  return id;
}

void TextPool::clear() {
  ids_.clear();
  texts_.resize(1);
}

std::string TextPool::shown(TextId id, size_t max_bytes) const {
  const std::string_view text = texts_[id];
  if (text.size() <= max_bytes) {
    const bool printable = std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; });
    return printable ? std::string(text) : plain_line(text);
  }
  size_t end = max_bytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80) --end;
  return plain_line(text.substr(0, end)) + "…";
}

std::string without_markup(std::string_view text) {
  std::string plain;
  for (const char character : text) {
    if (character == '*' && plain.ends_with('*')) plain += ' ';
    plain += character == '`' ? '\'' : character;
  }
  return plain;
}

}  // namespace paxoscope::traces
