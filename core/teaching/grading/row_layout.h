// Divides text that contains codes into rows, and decides which rows stand for a student.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "grading/pasted_codes.h"

namespace paxoscope::grading {

enum class RowRole : uint8_t {
  text,     ///< A line outside any table, such as a greeting. It need not have a code.
  heading,  ///< A table's column headings, a title above them, or a row of averages.
  student,  ///< A row of a table, which should have a code, or a line of a list of codes.
};

/// A range of the text. It covers several lines if a cell does, or if its code is wrapped.
struct TextRow {
  size_t begin = 0;
  size_t end = 0;
  RowRole role = RowRole::text;
  std::vector<std::string_view> cells = {};
};

struct RowLayout {
  std::vector<TextRow> rows;  ///< In order. Every code begins in one of them.
  bool is_json = false;
};

/// Recognizes JSON, JSON Lines, HTML tables, tables with tabs, commas, semicolons or vertical bars, and lists
/// with a code on most lines. Whatever remains is divided into lines. `is_table` says that the text is known
/// to be a table, even if it has a single column. `codes` is the result of find_codes().
RowLayout find_row_layout(std::string_view text, std::span<const PastedCode> codes, bool is_table);

/// Returns the rows of a table that are not blank. A cell keeps its quotation marks.
std::vector<TextRow> split_table(std::string_view text, char separator);

/// Returns those of `codes` that begin in the range.
std::span<const PastedCode> codes_between(std::span<const PastedCode> codes, size_t begin, size_t end);
/// Returns the index of the cell that holds `character`, which points into the row's text.
size_t column_at(const TextRow& row, const char* character);
/// Returns whether `text` has a letter, a digit or a character beyond ASCII.
bool has_content(std::string_view text);

}  // namespace paxoscope::grading
