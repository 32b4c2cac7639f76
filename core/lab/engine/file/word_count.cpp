#include "engine/file/word_count.h"

#include <algorithm>
#include <utility>

#include "base/utf8.h"

namespace paxoscope {
namespace {

bool is_ideograph_or_kana(char32_t code) {
  return (code >= 0x3040 && code <= 0x30FF) || (code >= 0x3400 && code <= 0x9FFF) ||
         (code >= 0xF900 && code <= 0xFAFF) || (code >= 0x20000 && code <= 0x3FFFF);
}

/// Full-width punctuation includes its own spacing.
bool separates_words(char32_t code) {
  return code <= ' ' || (code >= 0x3000 && code <= 0x303F) || (code >= 0xFF01 && code <= 0xFF0F) ||
         (code >= 0xFF1A && code <= 0xFF1F);
}

bool is_word_character(char32_t code) {
  if (code < 0x80) return (code >= '0' && code <= '9') || ((code | 0x20U) >= 'a' && (code | 0x20U) <= 'z');
  const bool symbol = code < 0xC0 || code == 0xD7 || code == 0xF7 || (code >= 0x2000 && code <= 0x2BFF);
  return !symbol;
}

}  // namespace

size_t count_text_words(std::string_view text) {
  size_t words = 0, ideographs = 0;
  bool in_word = false;
  while (!text.empty()) {
    uint32_t code = 0;
    const size_t length = decode_utf8(text, code);
    text.remove_prefix(std::max<size_t>(length, 1));
    if (length == 0) continue;
    if (is_ideograph_or_kana(code)) {
      ++ideographs;
      in_word = false;
    } else if (separates_words(code)) {
      in_word = false;
    } else if (is_word_character(code) && !std::exchange(in_word, true)) {
      ++words;
    }
  }
  return words + (ideographs + 1) / 2;
}

}  // namespace paxoscope
