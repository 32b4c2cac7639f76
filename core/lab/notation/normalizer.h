// Removes the markup and typography that typed or pasted text brings along. Every reader of this directory
// and of Solve begins here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::notation {

/// What a list's bullet becomes, whichever character it was.
inline constexpr std::string_view kBullet = "•";
/// The characters that end a word in every notation.
inline constexpr std::string_view kPunctuation = " \t:,;|()[]{}<>\"'";

/// One line in plain characters. Arrows become "->" and "<-", "P₁" becomes "P1", "3₂" becomes "3_2", and "e²"
/// becomes "e^2". A control character or an invalid byte becomes U+FFFD.
struct NormalLine {
  std::string text;
  /// The typed column of each byte, and that of the line's end. A tab advances to a multiple of 8.
  std::vector<uint32_t> columns;
  /// For each byte, the typed character that begins there, or nothing. It may point into the typed line.
  std::vector<std::string_view> spellings;

  /// Returns the bytes from `first` up to `last` as they were typed, but without markup.
  [[nodiscard]] std::string as_typed(size_t first, size_t last) const;
};

NormalLine normalize(std::string_view typed);

/// Returns whether the line is a code fence such as "```csv", or Excel's "sep=;".
bool is_file_syntax(std::string_view typed);

}  // namespace paxoscope::notation
