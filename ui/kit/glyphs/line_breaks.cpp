#include "ui/kit/glyphs/line_breaks.h"

#include "imgui.h"
#include "imgui_internal.h"

namespace paxoscope::ui {
namespace {

constexpr std::u32string_view kNeverStartsLine = U" .,:;!?)]’”…、。，．：；！？）］」』】〉》ー々";
constexpr std::u32string_view kNeverEndsLine = U" ([‘“（［「『【〈《";

bool continues_character(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0) == 0x80;
}

char32_t character_at(std::string_view text, size_t at) {
  unsigned character = 0;
  ImTextCharFromUtf8(&character, text.data() + at, text.data() + text.size());
  return character;
}

/// Ideographs, kana, and their punctuation and full-width forms.
bool is_east_asian(char32_t character) {
  return (character >= 0x2E80 && character <= 0x9FFF) || (character >= 0xF900 && character <= 0xFAFF) ||
         (character >= 0xFF00 && character <= 0xFFEF) || (character >= 0x20000 && character <= 0x3FFFF);
}

}  // namespace

bool breaks_without_space(std::string_view text, size_t at) {
  if (at == 0 || at >= text.size() || continues_character(text[at])) return false;
  if (static_cast<unsigned char>(text[at - 1] | text[at]) < 0x80) return false;
  size_t previous = at - 1;
  while (previous > 0 && continues_character(text[previous])) --previous;
  const char32_t before = character_at(text, previous);
  const char32_t after = character_at(text, at);
  return (is_east_asian(before) || is_east_asian(after)) &&
         kNeverEndsLine.find(before) == std::u32string_view::npos &&
         kNeverStartsLine.find(after) == std::u32string_view::npos;
}

}  // namespace paxoscope::ui
