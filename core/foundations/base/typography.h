// The characters that text brings along when it is copied from a PDF, a slide or a word processor.
#pragma once

#include <cstdint>
#include <string_view>

namespace paxoscope {

/// Removes the first character of `text` and returns its bytes. An invalid byte has the code U+FFFD.
std::string_view take_character(std::string_view& text, uint32_t& code);
/// Removes the first line of `text`, with its line end, and returns it.
std::string_view take_line(std::string_view& text);

/// Returns the ASCII form of a typographic space, quote, bracket or table border; otherwise 0.
char plain_punctuation(uint32_t code);
/// Returns the ASCII form of a dash, a subscript, or a full-width or mathematical letter or digit; otherwise
/// 0.
uint32_t plain_character(uint32_t code);
/// Includes the private use area, where fonts such as Wingdings have their bullets.
bool is_bullet(uint32_t code);

}  // namespace paxoscope
