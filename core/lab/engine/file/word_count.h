// The length of a lesson's text, as the editor and the checker count it.
#pragma once

#include <cstddef>
#include <string_view>

namespace paxoscope {

/// Counts the words of UTF-8 `text`. Punctuation alone is no word. Chinese and Japanese put no spaces between
/// words, so two of their characters count as one word.
size_t count_text_words(std::string_view text);

}  // namespace paxoscope
