// Text matching that ignores case, punctuation, plurals, and British or American spelling.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::reference {

/// A half-open range of bytes in a text.
struct TextRange {
  size_t begin = 0;
  size_t end = 0;
};

/// A text reduced to its normalized words. They are stored without separators, so that "stop-sign",
/// "Stop sign" and "stopsigns" are all equal.
class NormalizedText {
 public:
  /// A phrase with fewer letters than this matches whole words only: "BLE" does not find "blend".
  static constexpr size_t kMinPrefixLength = 4;

  NormalizedText() = default;
  explicit NormalizedText(std::string_view text);

  [[nodiscard]] const std::string& letters() const { return letters_; }
  [[nodiscard]] bool empty() const { return letters_.empty(); }
  /// Returns the normalized form of the word at `index`, which must exist.
  [[nodiscard]] std::string_view word(size_t index) const;
  /// Returns where each word stands in the original text.
  [[nodiscard]] std::vector<TextRange> word_ranges() const;

  /// Returns the ranges of the original text at which `phrase` occurs. An occurrence starts at the start of a
  /// word. With `allow_prefix` it may end inside a word, and the range then covers that whole word.
  [[nodiscard]] std::vector<TextRange> find(const NormalizedText& phrase, bool allow_prefix) const;

 private:
  struct Word {
    TextRange letters;  ///< In `letters_`.
    TextRange source;   ///< In the original text.
  };

  std::string letters_;
  std::vector<Word> words_;
};

/// Returns the non-empty parts of `text` between separators, without their leading spaces.
std::vector<std::string_view> split_list(std::string_view text, char separator);

}  // namespace paxoscope::reference
