// Writes text that a user has chosen into a CSV file, which a spreadsheet may open.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace paxoscope {

/// Returns whether a spreadsheet could evaluate a cell that begins with `text`.
inline bool begins_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \"\t\r\n"), text.size()));
  // East Asian spreadsheets also accept the full-width forms of these four characters.
  const bool full_width = text.starts_with("\xef\xbc") && text.find_first_of("\x9d\x8b\x8d\xa0", 2) == 2;
  return text.find_first_of("=+-@") == 0 || full_width;
}

/// Returns `text` as a quoted cell (RFC 4180), with an apostrophe wherever a formula could begin. A
/// spreadsheet that splits lines at semicolons or tabs does not see the quotes around a later column, so for
/// it a cell also begins after each of those characters, and after a line break.
inline std::string csv_cell(std::string_view text) {
  std::string cell = "\"";
  bool begins_cell = true;
  for (; !text.empty(); text.remove_prefix(1)) {
    if (begins_cell && begins_formula(text)) cell += '\'';
    const char letter = text.front();
    cell.append(letter == '"' ? 2 : 1, letter);
    begins_cell = letter == ';' || letter == '\t' || letter == '\r' || letter == '\n';
  }
  return cell + '"';
}

}  // namespace paxoscope
