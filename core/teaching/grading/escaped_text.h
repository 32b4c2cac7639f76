// Undoes the escapes and markup that mail programs, editors and LMSs add to text.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::grading {

/// Text that was derived from a source, and knows where each of its bytes came from.
struct MappedText {
  MappedText() = default;
  explicit MappedText(std::string_view source);

  std::string text;
  /// For each byte of `text`, the offset in the source of the character, escape or tag that produced it. One
  /// more element holds the source's size.
  std::vector<uint32_t> offsets;
};

/// Decodes quoted-printable, the backslash escapes of JSON and Markdown, and HTML entities, also if they are
/// nested. It removes invisible characters, and replaces typographic look-alikes with their ASCII originals.
MappedText decode_escapes(MappedText input);
/// Removes HTML tags. A tag that breaks a line becomes a line feed, and one that delimits a cell a tab.
MappedText strip_tags(const MappedText& input);
/// Decodes one level of URL escapes. It is a separate step, because result codes contain such escapes.
MappedText decode_percent_escapes(const MappedText& input);

/// Returns `source` as its reader sees it, without escapes and tags.
MappedText visible_text(std::string_view source);

/// Returns the tag's name in lower case, after a slash if it is a closing tag, or nothing if `text` does not
/// begin with an HTML tag.
std::string html_tag_name(std::string_view text);

/// Reads the two upper-case hexadecimal digits at `offset`.
std::optional<uint32_t> hex_byte(std::string_view text, size_t offset);

}  // namespace paxoscope::grading
