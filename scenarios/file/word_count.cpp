#include "scenarios/file/word_count.h"

#include <utility>

namespace paxoscope {
namespace {

/// Decodes the character at the start of `text`, which must not be empty, and removes it.
char32_t take_code_point(std::string_view& text) {
  const auto lead = static_cast<unsigned char>(text.front());
  text.remove_prefix(1);
  int more = lead >= 0xF0 ? 3 : lead >= 0xE0 ? 2 : lead >= 0xC0 ? 1 : 0;
  char32_t code = more == 0 ? lead : lead & (0x3FU >> more);
  for (; more > 0 && !text.empty(); --more, text.remove_prefix(1))
    code = (code << 6U) | (static_cast<unsigned char>(text.front()) & 0x3FU);
  return code;
}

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
    const char32_t code = take_code_point(text);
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
