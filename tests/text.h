// Searching and editing text, for all test programs.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

inline bool includes(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

/// Counts the occurrences of `part`, including those that overlap.
inline size_t occurrences(std::string_view text, std::string_view part) {
  size_t count = 0;
  for (size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

inline std::string replace_all(std::string text, std::string_view from, std::string_view to) {
  for (size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size())
    text.replace(at, from.size(), to);
  return text;
}

/// Counts the code points in UTF-8 text.
inline size_t character_count(std::string_view text) {
  const auto starts_character = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80; };
  return static_cast<size_t>(std::count_if(text.begin(), text.end(), starts_character));
}
