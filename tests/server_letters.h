// Finds the servers' letters in text that should have only their names. It shares no code with the product.
#pragma once

#include <cctype>
#include <string_view>

namespace paxoscope::test {

/// Returns whether one of the letters A to `last` stands alone in `text`. An "A" counts as the article if it
/// begins a sentence, and a word follows that is not "and" and does not end in "s".
inline bool has_server_letter(std::string_view text, char last) {
  const auto is_in_word = [&](size_t at) {
    return at < text.size() && (std::isalnum(static_cast<unsigned char>(text[at])) != 0 || text[at] == '_');
  };
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] < 'A' || text[i] > last || is_in_word(i - 1) || is_in_word(i + 1)) continue;
    const std::string_view before = text.substr(0, i);
    const bool begins_sentence = i == 0 || before.ends_with(". ") || before.ends_with(": ");
    if (text[i] != 'A' || !begins_sentence || !text.substr(i).starts_with("A ")) return true;
    size_t end = i + 2;
    while (is_in_word(end)) ++end;
    const std::string_view next = text.substr(i + 2, end - i - 2);
    if (next.empty() || next == "and" || next.ends_with('s')) return true;
  }
  return false;
}

}  // namespace paxoscope::test
