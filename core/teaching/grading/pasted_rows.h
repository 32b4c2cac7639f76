// Reads a paste or a file as rows, each with its codes and with the text that says whose row it is.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "grading/row_layout.h"

namespace paxoscope::grading {

struct PastedRow {
  size_t line = 0;  ///< Where the row begins, counted from 1.
  RowRole role = RowRole::text;
  std::string_view text;  ///< The row as it is in the source.
  /// The row without its codes, markup and separators, as clean_name() returns it. A long one loses its
  /// middle. It may be empty.
  std::string label;
  /// The label without the student's response, so it stays the same when a code replaces a remark.
  std::string key;
  bool label_is_name = false;  ///< The label is the row's other cells, and not a sentence around a code.
  /// A code that the row has twice, as a link's target and as its text for example, is listed once.
  std::vector<PastedCode> codes;
};

/// Returns every row that has a code or any other text. `file_name` may be empty; its extension can say that
/// the text is a table. The result points into `text`.
std::vector<PastedRow> read_rows(std::string_view text, std::string_view file_name, CodeCheck is_intact);

}  // namespace paxoscope::grading
