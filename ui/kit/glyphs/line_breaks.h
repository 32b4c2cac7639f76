// Where a line may end in scripts that put no spaces between words.
#pragma once

#include <string_view>

namespace paxoscope::ui {

/// Whether a line may end before byte `at` of the UTF-8 `text` although no space is there. That is so beside
/// a Chinese or Japanese character, except before closing and after opening punctuation.
bool breaks_without_space(std::string_view text, size_t at);

}  // namespace paxoscope::ui
