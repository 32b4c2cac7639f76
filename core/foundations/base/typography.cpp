#include "base/typography.h"

#include <algorithm>
#include <utility>

#include "base/utf8.h"

namespace paxoscope {
namespace {

constexpr uint32_t kFullWidthOffset = 0xfee0;
constexpr std::string_view kNarrowForms = ":,;|()[]{}<>\"'";

}  // namespace

std::string_view take_character(std::string_view& text, uint32_t& code) {
  const size_t length = decode_utf8(text, code);
  if (length == 0) code = 0xfffd;
  const std::string_view bytes = text.substr(0, std::max<size_t>(length, 1));
  text.remove_prefix(bytes.size());
  return bytes;
}

std::string_view take_line(std::string_view& text) {
  const std::string_view whole = text;
  while (!text.empty()) {
    const size_t length = whole.size() - text.size();
    uint32_t code = 0;
    take_character(text, code);
    if (code == '\r' && text.starts_with('\n')) text.remove_prefix(1);
    // Slides break lines with a vertical tab, and PDF readers separate pages with a form feed.
    if ((code >= '\n' && code <= '\r') || code == 0x2028 || code == 0x2029) return whole.substr(0, length);
  }
  return whole;
}

char plain_punctuation(uint32_t code) {
  constexpr std::pair<std::u16string_view, char> kForms[] = {
      {u"\u00a0\u202f\u205f\u3000", ' '}, {u"“”„«»", '"'}, {u"‘’‚", '\''}, {u"⟨⟪‹\u2329\u3008", '<'},
      {u"⟩⟫›\u232a\u3009", '>'},          {u"│┃║", '|'},   {u"、", ','}};
  if (code < 0x80 || code > 0xffff) return 0;
  for (const auto& [forms, plain] : kForms)
    if (forms.find(static_cast<char16_t>(code)) != std::u16string_view::npos) return plain;
  if (code >= 0x2000 && code <= 0x200b) return ' ';
  if (code >= 0x2500 && code <= 0x257f) return '-';
  const auto narrow = static_cast<char>(code - kFullWidthOffset);
  return code > 0xff00 && code < 0xff5f && kNarrowForms.find(narrow) != std::string_view::npos ? narrow
                                                                                               : '\0';
}

uint32_t plain_character(uint32_t code) {
  if ((code >= 0x2010 && code <= 0x2015) || code == 0x2212) return '-';
  if (code >= 0x2080 && code <= 0x2089) return '0' + code - 0x2080;
  if (code == 0x2090) return 'a';
  if (code == 0x209a) return 'p';
  if (code > 0xff00 && code < 0xff5f) return code - kFullWidthOffset;
  if (code >= 0x1d7ce && code <= 0x1d7ff) return '0' + (code - 0x1d7ce) % 10;
  if (code < 0x1d400 || code > 0x1d6a3) return 0;
  const uint32_t letter = (code - 0x1d400) % 52;
  return letter < 26 ? 'A' + letter : 'a' + letter - 26;
}

bool is_bullet(uint32_t code) {
  return code == 0xb7 || code == 0x2022 || code == 0x2023 || code == 0x2043 || code == 0x2219 ||
         (code >= 0x25a0 && code <= 0x27bf) || (code >= 0xf000 && code <= 0xf0ff);
}

}  // namespace paxoscope
