#include "grading/escaped_text.h"

#include <algorithm>
#include <numeric>
#include <optional>

#include "base/ascii.h"
#include "base/percent_decoding.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"

namespace paxoscope::grading {
namespace {

/// HTML in JSON in an e-mail has three levels of escapes.
constexpr int kMaxEscapeLevels = 3;

/// Appends the replacement for the start of `rest` to `out`, and returns how many bytes it replaces. It
/// returns 0 if `rest` begins with an ordinary character.
using RewriteRule = size_t (*)(std::string_view rest, std::string& out);

MappedText rewrite_text(const MappedText& input, RewriteRule rule) {
  MappedText result;
  const std::string_view text = input.text;
  for (size_t at = 0; at < text.size();) {
    const size_t replaced = rule(text.substr(at), result.text);
    if (replaced == 0) result.text += text[at];
    result.offsets.resize(result.text.size(), input.offsets[at]);
    at += std::max<size_t>(replaced, 1);
  }
  result.offsets.push_back(input.offsets.back());
  return result;
}

std::optional<uint32_t> escaped_number(std::string_view digits, int base) {
  return digits.size() > 7 ? std::nullopt : parse_integer<uint32_t>(digits, base);
}

void append_code_point(std::string& out, uint32_t code) {
  char bytes[4];
  out.append(bytes, encode_utf8(is_code_point(code) ? code : 0xfffd, bytes));
}

/// Appends the byte that an escape such as "%20" stands for, if it is valid.
template <class Byte>
size_t append_escaped_byte(std::optional<Byte> byte, std::string& out) {
  if (!byte) return 0;
  out += static_cast<char>(*byte);
  return 3;
}

size_t decode_quoted_printable(std::string_view rest, std::string& out) {
  const size_t end = std::min(rest.find_first_not_of(' ', 1), rest.size());
  if (rest.substr(end).starts_with("\r\n")) return end + 2;
  if (rest.substr(end).starts_with('\n')) return end + 1;
  // The digits are upper case, unlike the "ab" in "name=abel".
  return append_escaped_byte(hex_byte(rest, 1), out);
}

size_t decode_backslash(std::string_view rest, std::string& out) {
  if (rest.size() < 2) return 0;
  if (rest[1] == 'u' && rest.size() >= 6) {
    const auto unit = escaped_number(rest.substr(2, 4), 16);
    if (!unit) return 0;
    const bool paired = *unit >> 10 == 0xd800 >> 10 && rest.substr(6).starts_with("\\u");
    const uint32_t low = paired ? escaped_number(rest.substr(8, 4), 16).value_or(0) : 0;
    const bool has_low = low >> 10 == 0xdc00 >> 10;
    append_code_point(out, has_low ? 0x10000 + ((*unit & 0x3ff) << 10) + (low & 0x3ff) : *unit);
    return has_low ? 12 : 6;
  }
  const size_t control = std::string_view("nrt").find(rest[1]);
  if (control == std::string_view::npos && is_ascii_alphanumeric(rest[1])) return 0;
  out += control == std::string_view::npos ? rest[1] : "\n\r\t"[control];
  return 2;
}

size_t decode_entity(std::string_view rest, std::string& out) {
  constexpr struct {
    char name[7];
    uint16_t code;
  } kEntities[] = {{"amp", '&'},    {"lt", '<'},       {"gt", '>'},       {"quot", '"'},    {"apos", '\''},
                   {"nbsp", ' '},   {"period", '.'},   {"lowbar", '_'},   {"hyphen", '-'},  {"dash", '-'},
                   {"minus", '-'},  {"ndash", 0x2013}, {"mdash", 0x2014}, {"tilde", '~'},   {"plus", '+'},
                   {"percnt", '%'}, {"shy", 0xad},     {"zwj", 0x200d},   {"zwnj", 0x200c}, {"lrm", 0x200e},
                   {"rlm", 0x200f}, {"ensp", ' '},     {"emsp", ' '},     {"thinsp", ' '}};
  const size_t end = rest.substr(0, 16).find(';');
  if (end == std::string_view::npos) return 0;
  const std::string name = ascii_lowercase(rest.substr(1, end - 1));
  std::optional<uint32_t> code;
  if (name.starts_with('#'))
    code = name.starts_with("#x") ? escaped_number(name.substr(2), 16) : escaped_number(name.substr(1), 10);
  if (name == "zerowidthspace") code = 0x200b;
  for (const auto& entity : kEntities)
    if (name == entity.name) code = entity.code;
  if (!code) return 0;
  append_code_point(out, *code);
  return end + 1;
}

size_t decode_escape(std::string_view rest, std::string& out) {
  switch (rest.front()) {
    case '=':
      return decode_quoted_printable(rest, out);
    case '\\':
      return decode_backslash(rest, out);
    case '&':
      return decode_entity(rest, out);
    default:
      return 0;
  }
}

size_t replace_look_alike(std::string_view rest, std::string& out) {
  constexpr struct {
    uint16_t first, last;
    char ascii[4];
  } kLookAlikes[] = {
      {0xa0, 0xa0, " "},      {0xad, 0xad, ""},       {0x200b, 0x200b, ""},    {0x2060, 0x2060, ""},
      {0xfeff, 0xfeff, ""},   {0x2010, 0x2013, "-"},  {0x2014, 0x2014, "--"},  {0x2212, 0x2212, "-"},
      {0x2dc, 0x2dc, "~"},    {0x223c, 0x223c, "~"},  {0x301c, 0x301c, "~"},   {0xfb00, 0xfb00, "ff"},
      {0xfb01, 0xfb01, "fi"}, {0xfb02, 0xfb02, "fl"}, {0xfb03, 0xfb03, "ffi"}, {0xfb04, 0xfb04, "ffl"}};
  uint32_t code = 0;
  const size_t bytes = decode_utf8(rest, code);
  if (bytes < 2) return 0;
  if (code >= 0xff01 && code <= 0xff5e) {  // The full-width forms are in the order of ASCII.
    out += static_cast<char>(code - 0xff01 + '!');
    return bytes;
  }
  for (const auto& entry : kLookAlikes) {
    if (code < entry.first || code > entry.last) continue;
    out += entry.ascii;
    return bytes;
  }
  return 0;
}

size_t replace_tag(std::string_view rest, std::string& out) {
  std::string name = html_tag_name(rest);
  if (name.empty()) return 0;
  if (name.starts_with('/')) name.erase(0, 1);
  constexpr std::string_view kBreakingTags = " br p div li tr table pre blockquote title h1 h2 h3 h4 hr ";
  if (name == "td" || name == "th") out += '\t';
  if (kBreakingTags.find(concat(" ", name, " ")) != std::string_view::npos) out += '\n';
  return rest.find('>') + 1;
}

}  // namespace

MappedText::MappedText(std::string_view source) : text(source), offsets(source.size() + 1) {
  std::iota(offsets.begin(), offsets.end(), 0U);
}

MappedText decode_escapes(MappedText input) {
  // Every escape is longer than what it stands for, so an unchanged size means that none is left.
  size_t size = 0;
  for (int level = 0; level < kMaxEscapeLevels && size != input.text.size(); ++level) {
    size = input.text.size();
    input = rewrite_text(input, decode_escape);
  }
  return rewrite_text(input, replace_look_alike);
}

MappedText strip_tags(const MappedText& input) {
  return rewrite_text(input, replace_tag);
}

MappedText decode_percent_escapes(const MappedText& input) {
  return rewrite_text(input, [](std::string_view rest, std::string& out) -> size_t {
    return append_escaped_byte(leading_percent_escape(rest), out);
  });
}

MappedText visible_text(std::string_view source) {
  return strip_tags(decode_escapes(MappedText(source)));
}

std::string html_tag_name(std::string_view text) {
  if (!text.starts_with('<')) return {};
  const size_t end = text.find_first_of("<>", 1);
  if (end == std::string_view::npos || text[end] == '<') return {};
  const std::string_view tag = text.substr(1, end - 1);
  if (tag.starts_with('!') || tag.starts_with('?')) return "!";
  size_t length = tag.starts_with('/') ? 1 : 0;
  while (length < tag.size() && (is_ascii_alphanumeric(tag[length]) || tag[length] == ':')) ++length;
  // Angle brackets also enclose addresses, links and codes, and occur in sentences.
  const std::string_view attributes = tag.substr(length);
  const bool is_tag = attributes.find_first_not_of(" /") == std::string_view::npos ||
                      (attributes.front() <= ' ' && attributes.find('=') != std::string_view::npos);
  return is_tag ? ascii_lowercase(tag.substr(0, length)) : std::string();
}

std::optional<uint32_t> hex_byte(std::string_view text, size_t offset) {
  if (offset + 2 > text.size()) return {};
  const std::string_view digits = text.substr(offset, 2);
  return digits.find_first_of("abcdef") == std::string_view::npos ? escaped_number(digits, 16) : std::nullopt;
}

}  // namespace paxoscope::grading
