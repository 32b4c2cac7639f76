// Tables of initial logs: their headings, and their rows as logs.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "notation/translator/log_words.h"

namespace paxoscope::log_syntax {

/// What one column of a table holds. In a transposed table it is a row.
struct Column {
  enum class Kind : uint8_t { unlabelled, unknown, name, index, log, state, remark };

  Kind kind = Kind::unlabelled;
  Keyword keyword = Keyword::none;   ///< For Kind::state.
  uint32_t index = 0;                ///< For Kind::index.
  std::string_view label = {};       ///< The first word of its heading.
  std::span<const Word> words = {};  ///< The words of its heading that were understood.
};

struct Heading {
  std::vector<Column> columns = {};
  size_t delimiter = 0;  ///< A position in kDelimiters. Beyond them, only spaces separate the cells.
  size_t name_column = 0;
  bool begins_with_index = false;  ///< It begins like "index" or "log index", and any words may follow.
  std::string error = {};          ///< Why it cannot be used; empty if it can.
  uint32_t first_index = 1;
};

/// Returns the heading that `lines[at]` is, if it is one. `above` is the table's heading so far, or null.
std::optional<Heading> read_heading(std::span<const Row> lines, size_t at, const Heading* above,
                                    bool follows_logs);

/// Returns whether the columns are the name and then the entries in order, as in a log without a heading.
bool has_only_entries(const Heading& heading);

/// Returns `row` as one log, with its name first and each entry marked with its index. A row whose meaning
/// does not depend on the heading is returned unchanged.
Row read_table_row(const Heading& heading, const Row& row);

struct TransposedTable {
  std::vector<Row> logs = {};  ///< One for each server.
  Heading heading = {};        ///< Its columns are the rows' labels, and the corner.
};
/// Returns no logs unless `lines` begin with a table that has a column for each server. Such a table extends
/// to the last line.
TransposedTable read_transposed_table(std::span<const Row> lines);

/// Returns whether `line` has no content, like the row "|---|---|" or ",,".
bool is_blank(const Row& line);

}  // namespace paxoscope::log_syntax
