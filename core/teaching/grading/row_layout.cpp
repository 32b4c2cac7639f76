#include "grading/row_layout.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "grading/escaped_text.h"

namespace paxoscope::grading {
namespace {

constexpr std::string_view kRowWhitespace = " \t\r\n";
constexpr int kMaxJsonDepth = 16;
/// A JSON element with more codes than this is a group of students.
constexpr size_t kMaxCodesPerJsonRow = 2;
/// The few digits that complete a checksum may be a coincidence, such as the next row's number.
constexpr size_t kMaxCoincidentalDigits = 3;
/// The labels of the field that holds the code in a student's own form, as plain_cell() returns them.
constexpr std::string_view kCodeFields = " code handincode resultcode response answer submission ";
/// Moodle ends a report with these rows.
constexpr std::string_view kSummaryRows = " overallaverage groupaverage ";

using TextRows = std::vector<TextRow>;

size_t line_break_length(std::string_view rest) {
  return rest.starts_with("\r\n") ? 2 : rest.starts_with('\n') || rest.starts_with('\r') ? 1 : 0;
}

bool has_visible_content(std::string_view text) {
  return has_content(visible_text(text).text);
}

size_t filled_cells(const TextRow& row) {
  return static_cast<size_t>(std::count_if(row.cells.begin(), row.cells.end(), has_content));
}

/// Returns the cell's letters, digits and at signs in lower case.
std::string plain_cell(std::string_view cell) {
  std::string text = ascii_lowercase(visible_text(cell).text);
  std::erase_if(text, [](char c) { return c != '@' && !is_ascii_alphanumeric(c); });
  return text;
}

/// `words` has a space before and after each word.
bool is_one_of(std::string_view words, std::string_view cell) {
  return words.find(concat(" ", plain_cell(cell), " ")) != std::string_view::npos;
}

/// Returns what the values in a column of IDs, dates or addresses have in common, or nothing for other text.
std::string value_pattern(std::string_view cell) {
  std::string text = plain_cell(cell);
  if (text.find('@') != std::string::npos) return "@";
  if (!text.empty() && is_ascii_digit(text.front())) return "0";
  return std::erase_if(text, is_ascii_digit) > 0 ? text : std::string();
}

/// Returns whether the row has a separator that no sentence would have, because no space follows it.
bool is_tight(const TextRow& row, char separator) {
  return std::any_of(row.cells.begin() + 1, row.cells.end(), [&](std::string_view cell) {
    return separator == '\t' || separator == '|' || (!cell.empty() && cell.front() != ' ');
  });
}

bool has_text_in(const TextRow& row, size_t column) {
  return column < row.cells.size() && has_visible_content(row.cells[column]);
}

/// A string, number, array or object in JSON, with its key if it has one.
struct JsonSpan {
  size_t begin = 0;
  size_t end = 0;
  size_t bracket = std::string_view::npos;  ///< Opens the array or object.
};

class LayoutFinder {
 public:
  LayoutFinder(std::string_view text, std::span<const PastedCode> codes) : text_(text), codes_(codes) {}

  [[nodiscard]] RowLayout find(bool is_table) const {
    RowLayout layout;
    const std::vector<JsonSpan> json = is_table ? std::vector<JsonSpan>() : json_documents();
    layout.is_json = !json.empty();
    TextRows rows;
    if (layout.is_json) {
      add_json_rows(json, json.size() > 1, 0, rows);
    } else if (!codes_.empty()) {
      if (!is_table) rows = html_rows();
      if (rows.empty() && (is_table || !is_markup())) rows = best_delimited_rows(is_table);
    }
    for (TextRow& row : rows)
      if (!row.cells.empty() && codes_in(row).empty() && is_one_of(kSummaryRows, row.cells.front()))
        row.role = RowRole::heading;
    layout.rows = join_wrapped_rows(with_lines_between(rows));
    if (rows.empty() && !layout.is_json) recognize_list(layout.rows);
    return layout;
  }

  [[nodiscard]] TextRows delimited_rows(char separator) const {
    const char delimiters[] = {separator, '\r', '\n', '\0'};
    TextRows rows;
    for (size_t at = 0; at < text_.size();) {
      TextRow row{at, at, RowRole::student};
      do {
        row.end = cell_end(at, delimiters);
        row.cells.push_back(part(at, row.end));
        at = row.end + 1;
      } while (row.end < text_.size() && text_[row.end] == separator);
      at = row.end + line_break_length(text_.substr(row.end));
      if (has_content(part(row.begin, row.end))) rows.push_back(std::move(row));
    }
    return rows;
  }

 private:
  [[nodiscard]] std::string_view part(size_t begin, size_t end) const {
    return text_.substr(begin, end - begin);
  }
  [[nodiscard]] std::span<const PastedCode> codes_in(const TextRow& row) const {
    return codes_between(codes_, row.begin, row.end);
  }
  [[nodiscard]] size_t skip(std::string_view characters, size_t at) const {
    return std::min(text_.find_first_not_of(characters, at), text_.size());
  }
  [[nodiscard]] size_t offset_of(std::string_view cell) const {
    return static_cast<size_t>(cell.data() - text_.data());
  }
  /// Returns the index of the cell with the row's first code. The row must have cells and a code.
  [[nodiscard]] size_t code_column(const TextRow& row) const {
    return column_at(row, text_.data() + codes_in(row).front().begin);
  }
  [[nodiscard]] bool is_markup() const {
    return !html_tag_name(text_.substr(skip(kRowWhitespace, 0))).empty() &&
           text_[text_.find_last_not_of(kRowWhitespace)] == '>';
  }

  /// Returns whether the row is a comment, Excel's "sep=" line or a code fence.
  [[nodiscard]] bool is_comment(const TextRow& row) const {
    const std::string_view rest = text_.substr(row.begin);
    return rest.starts_with('#') || rest.starts_with("sep=") || rest.starts_with("```");
  }

  /// Returns the first row that is neither a comment nor a title. The last of `rows` is the first with a
  /// code, which is in `column`.
  [[nodiscard]] const TextRow* skip_preamble(std::span<const TextRow> rows, size_t column) const {
    const TextRow& student = rows.back();
    const bool students_fill_several_cells = filled_cells(student) > 2;
    const TextRow* row = rows.data();
    for (; row != &student; ++row) {
      const bool is_as_wide = row->cells.size() == student.cells.size();
      // The first heading may be "#".
      if (is_comment(*row) && !(is_as_wide && filled_cells(*row) > 1)) continue;
      if (row->cells.size() == 1 && !is_as_wide) continue;
      const bool precedes_code_heading =
          column < row[1].cells.size() && is_one_of(kCodeFields, row[1].cells[column]);
      if (filled_cells(*row) == 1 && precedes_code_heading) continue;
      // A spreadsheet pads a title with empty cells, so that it resembles a student's row without a code.
      const bool is_set_apart = row + 1 != &student && row[1].begin - row->end > row[2].begin - row[1].end;
      const bool is_padded = filled_cells(*row) == 1 && !has_text_in(*row, column);
      if (!is_padded || !(students_fill_several_cells || is_set_apart)) break;
    }
    return row;
  }

  /// The column headings are the first row after the preamble, if it has text in the codes' column and does
  /// not resemble a student's row. Returns whether there is such a row.
  bool mark_headings(std::span<TextRow> rows) const {
    size_t first = 0;
    while (first < rows.size() && codes_in(rows[first]).empty()) ++first;
    if (first == rows.size() || rows[first].cells.empty()) return false;
    const size_t column = code_column(rows[first]);
    const TextRow* headings = skip_preamble(rows.first(first + 1), column);
    if (headings == &rows[first] || !has_text_in(*headings, column)) return false;
    const size_t other = column == 0 ? 1 : 0;
    const auto pattern = [&](const TextRow& row) {
      return other < row.cells.size() ? value_pattern(row.cells[other]) : std::string();
    };
    const std::string student_pattern = pattern(rows[first]);
    if (!student_pattern.empty() && pattern(*headings) == student_pattern) return false;
    // Exports that were concatenated repeat their headings.
    for (TextRow& row : rows)
      if (&row <= headings || row.cells == headings->cells) row.role = RowRole::heading;
    return true;
  }

  /// A quotation mark counts only if its partner ends the cell. Otherwise, a stray one would swallow rows.
  [[nodiscard]] size_t cell_end(size_t begin, std::string_view delimiters) const {
    size_t at = skip(" ", begin);
    if (text_.substr(at).starts_with('"')) {
      at = text_.find('"', at + 1);
      while (at != std::string_view::npos && text_.substr(at).starts_with("\"\""))
        at = text_.find('"', at + 2);
      if (at != std::string_view::npos) {
        at = skip(" ", at + 1);
        if (at == text_.size() || delimiters.find(text_[at]) != std::string_view::npos) return at;
      }
    }
    return std::min(text_.find_first_of(delimiters, begin), text_.size());
  }

  /// Rates how much `rows` look like a table. Returns 0 if they are more likely to be sentences, in which
  /// commas and semicolons are followed by a space.
  [[nodiscard]] size_t table_score(const TextRows& rows, char separator) const {
    size_t wide = 0, with_code = 0, tabular = 0, code_first = 0, width = 0;
    bool any_tight = false;
    for (const TextRow& row : rows) {
      wide += row.cells.size() > 1 ? 1 : 0;
      if (codes_in(row).empty()) continue;
      ++with_code;
      if (filled_cells(row) < 2) continue;
      const bool tight = is_tight(row, separator);
      const bool begins_cell = skip(" \"", offset_of(row.cells[code_column(row)])) == codes_in(row)[0].begin;
      if (!tight && !begins_cell) continue;
      if (++tabular == 1) width = row.cells.size();
      code_first += begins_cell ? 1 : 0;
      any_tight |= tight;
    }
    if (wide < 2 || 2 * wide < rows.size() || 2 * tabular <= with_code || (!any_tight && tabular < 2))
      return 0;
    size_t score = tabular + code_first;
    for (const TextRow& row : rows) score += row.cells.size() == width ? 1 : 0;
    return score;
  }

  /// Returns whether the rows are one student's fields and their values, with a single field for the code.
  [[nodiscard]] bool is_form(const TextRows& rows) const {
    size_t code_fields = 0;
    for (const TextRow& row : rows) {
      const bool is_code_field = is_one_of(kCodeFields, row.cells.front());
      if (is_code_field == codes_in(row).empty()) return false;
      code_fields += is_code_field ? 1 : 0;
    }
    return code_fields == 1;
  }

  [[nodiscard]] TextRows best_delimited_rows(bool is_table) const {
    char best = ',';
    size_t best_score = 0;
    for (const char separator : {'\t', ',', ';', '|'}) {
      if (text_.find(separator) == std::string_view::npos) continue;
      const size_t score = table_score(delimited_rows(separator), separator);
      if (score <= best_score) continue;
      best = separator;
      best_score = score;
    }
    if (best_score == 0 && !is_table) return {};
    TextRows rows = delimited_rows(best);
    if (is_form(rows)) return {};
    const bool has_headings = mark_headings(rows);
    if (is_table) return rows;
    // Text around a pasted table, such as "Thanks, and best wishes", has no cells or is spaced differently.
    const bool has_tight_codes = std::any_of(rows.begin(), rows.end(), [&](const TextRow& row) {
      return !codes_in(row).empty() && is_tight(row, best);
    });
    for (TextRow& row : rows) {
      const bool is_sentence = !is_tight(row, best) && has_content(row.cells.back()) &&
                               (row.cells.size() == 1 || has_tight_codes || !has_headings);
      if (is_sentence && row.role == RowRole::student && codes_in(row).empty()) row.role = RowRole::text;
    }
    return rows;
  }

  /// Returns whether a table's first row names all its columns. Two full columns may instead be a receipt's
  /// fields and their values.
  [[nodiscard]] static bool has_column_names(const TextRows& table) {
    const auto is_full = [](const TextRow& row) {
      return std::all_of(row.cells.begin(), row.cells.end(), has_visible_content);
    };
    const size_t columns = table.front().cells.size();
    return columns > 1 && is_full(table.front()) &&
           (columns > 2 || !std::all_of(table.begin(), table.end(), is_full));
  }

  /// Returns the rows of those HTML tables that list students. Pages and e-mails also use tables for their
  /// layout, so a table needs two rows with a code, or else evident headings above its one code.
  [[nodiscard]] TextRows html_rows() const {
    TextRows rows, table;
    bool has_header_cells = false;
    const auto end_row = [&](size_t at) {
      if (table.empty()) return;
      TextRow& row = table.back();
      row.end = at;
      if (!row.cells.empty()) row.cells.back() = part(offset_of(row.cells.back()), at);
    };
    const auto end_table = [&](size_t at) {
      end_row(at);
      size_t with_code = 0;
      for (const TextRow& row : table) with_code += codes_in(row).empty() ? 0 : 1;
      const bool has_headings = mark_headings(table);
      if (with_code > 1 || (has_headings && (has_header_cells || has_column_names(table))))
        for (TextRow& row : table) rows.push_back(std::move(row));
      table.clear();
      has_header_cells = false;
    };
    for (size_t at = text_.find('<'); at != std::string_view::npos; at = text_.find('<', at + 1)) {
      const std::string tag = html_tag_name(text_.substr(at));
      if (tag == "table" || tag == "/table") end_table(at);
      if (tag != "tr" && tag != "td" && tag != "th") continue;
      end_row(at);
      if (tag == "tr") table.push_back({at, at, RowRole::student});
      if (tag == "tr" || table.empty()) continue;
      has_header_cells |= tag == "th" && table.size() == 1 && !table[0].cells.empty();
      table.back().cells.push_back(part(at, at));
    }
    end_table(text_.size());
    return rows;
  }

  /// Returns the top-level arrays and objects, or nothing unless the first code is in one. Lines above them,
  /// such as a comment, are skipped.
  [[nodiscard]] std::vector<JsonSpan> json_documents() const {
    const size_t code = codes_.empty() ? 0 : codes_.front().begin;
    for (size_t at = 0; at < code; at = text_.find('\n', at)) {
      at = skip(kRowWhitespace, at);
      if (text_[at] != '[' && text_[at] != '{') continue;
      if (text_.substr(skip(kRowWhitespace, at + 1), 1).find_first_of("\"[{") != 0) continue;
      std::vector<JsonSpan> values = json_values(at, text_.size(), true);
      std::erase_if(values, [](const JsonSpan& value) { return value.bracket != value.begin; });
      for (const JsonSpan& value : values)
        if (value.begin < code && code < value.end) return values;
      break;
    }
    return {};
  }

  /// Splits a range into values. It accepts damaged JSON: a string ends with its line, and in JSON Lines, so
  /// does an object.
  [[nodiscard]] std::vector<JsonSpan> json_values(size_t begin, size_t end, bool top_level) const {
    std::vector<JsonSpan> values;
    JsonSpan value{begin};
    size_t depth = 0;
    bool in_string = false;
    const auto finish = [&](size_t at) {
      value.begin = skip(",\t\r\n ", value.begin);
      value.end = at;
      if (value.begin < at && has_content(part(value.begin, at))) values.push_back(value);
      value = {at};
      depth = 0;
    };
    for (size_t at = begin; at < end; ++at) {
      const char c = text_[at];
      if (in_string) {
        in_string = c != '"' && c != '\n';
        at += c == '\\' ? 1 : 0;
      } else if (c == '"') {
        in_string = true;
      } else if (c == '[' || c == '{') {
        if (top_level && depth > 0 && text_[value.bracket] == '{' && text_.substr(at - 1, 2) == "\n{")
          finish(at);
        if (depth++ == 0) value.bracket = at;
      } else if (c == ']' || c == '}') {
        if (depth <= 1) finish(at + 1);
        if (depth > 1) --depth;
      } else if (c == ',' && depth == 0) {
        finish(at);
      }
    }
    finish(end);
    return values;
  }

  /// Descends to the collection of students: an array, or an object with codes under several keys.
  void add_json_rows(const std::vector<JsonSpan>& values, bool are_students, int depth,
                     TextRows& rows) const {
    const size_t first_row = rows.size();
    for (const JsonSpan& value : values) {
      const size_t codes = codes_between(codes_, value.begin, value.end).size();
      const bool nests = value.bracket != std::string_view::npos && depth < kMaxJsonDepth;
      const bool is_array = nests && text_[value.bracket] == '[';
      const auto children =
          nests ? json_values(value.bracket + 1, value.end, false) : std::vector<JsonSpan>();
      const bool holds_rows = is_array && !children.empty() && children[0].bracket != std::string_view::npos;
      if (nests && codes > 0 && (!are_students || holds_rows || codes > kMaxCodesPerJsonRow)) {
        size_t with_code = 0;
        for (const JsonSpan& child : children)
          with_code += codes_between(codes_, child.begin, child.end).empty() ? 0 : 1;
        add_json_rows(children, is_array ? children.size() > 1 : !are_students && with_code > 1, depth + 1,
                      rows);
      } else if (are_students) {
        rows.push_back({value.begin, value.end, RowRole::student});
        if (!is_array) continue;
        for (const JsonSpan& child : children) rows.back().cells.push_back(part(child.begin, child.end));
      }
    }
    if (are_students) mark_headings(std::span(rows).subspan(first_row));
  }

  /// Appends the range's lines, which also end at tags such as <br>.
  void add_lines(size_t begin, size_t end, TextRows& rows) const {
    const auto add = [&](size_t from, size_t to) {
      if (from < to && has_content(part(from, to))) rows.push_back({from, to});
    };
    // A line that happens to end in "=" must not absorb the next one, as it would in quoted-printable.
    std::string range(part(begin, end));
    for (size_t i = 1; i < range.size(); ++i)
      if (range[i - 1] == '=' && range[i] <= ' ') range[i - 1] = '-';
    const MappedText visible = visible_text(range);
    size_t line = begin;
    for (size_t i = 0; i < visible.text.size(); ++i) {
      if (visible.text[i] != '\n' && visible.text[i] != '\r') continue;
      const size_t at = begin + visible.offsets[i];
      add(line, at);
      line = at + line_break_length(text_.substr(at));
    }
    add(line, end);
  }

  [[nodiscard]] TextRows with_lines_between(const TextRows& table_rows) const {
    TextRows rows;
    size_t covered = 0;
    for (const TextRow& row : table_rows) {
      if (has_content(part(covered, row.begin))) add_lines(covered, row.begin, rows);
      rows.push_back(row);
      covered = row.end;
    }
    add_lines(covered, text_.size(), rows);
    return rows;
  }

  /// In a table, only an intact code proves that the next row is its continuation.
  [[nodiscard]] TextRows join_wrapped_rows(TextRows rows) const {
    TextRows joined;
    size_t code_end = 0;
    for (TextRow& row : rows) {
      const bool continues = code_end > row.begin + (row.cells.size() > 1 ? kMaxCoincidentalDigits : 0);
      for (const PastedCode& code : codes_in(row))
        if (code.intact || row.role == RowRole::text) code_end = code.end;
      if (continues)
        joined.back().end = row.end;
      else
        joined.push_back(std::move(row));
    }
    return joined;
  }

  /// If most lines have a code, and the codes all end or all begin their lines, each of those lines is
  /// another student's. So is a line between them, and "Bo:" beside "Al: CODE".
  void recognize_list(TextRows& rows) const {
    const auto is_blank = [&](size_t begin, size_t end) {
      return begin >= end ||
             visible_text(part(begin, end)).text.find_first_not_of(kRowWhitespace) == std::string::npos;
    };
    const auto ends_with_colon = [&](size_t begin, size_t end) {
      const std::string visible = visible_text(part(begin, end)).text;
      return visible.substr(0, visible.find_last_not_of(kRowWhitespace) + 1).ends_with(':');
    };
    size_t filled = 0, with_code = 0, at_start = 0, at_end = 0, after_colon = 0, bare_labels = 0;
    for (const TextRow& row : rows) {
      const std::span<const PastedCode> codes = codes_in(row);
      filled += !codes.empty() || has_visible_content(part(row.begin, row.end)) ? 1 : 0;
      bare_labels += codes.empty() && ends_with_colon(row.begin, row.end) ? 1 : 0;
      if (codes.empty()) continue;
      ++with_code;
      at_start += is_blank(row.begin, codes.front().begin) ? 1 : 0;
      at_end += is_blank(codes.back().end, row.end) ? 1 : 0;
      after_colon += ends_with_colon(row.begin, codes.front().begin) ? 1 : 0;
    }
    const bool has_labels = after_colon == with_code;
    if (with_code < 2 || 2 * with_code + (has_labels ? bare_labels : 0) <= filled ||
        std::max(at_start, at_end) < with_code)
      return;
    // Where codes stand alone, a line between them may be the next one's name.
    const bool has_names = std::min(at_start, at_end) == 0;
    for (TextRow& row : rows) {
      const bool is_between =
          has_names && codes_.front().begin < row.begin && row.begin < codes_.back().begin;
      if (!codes_in(row).empty() ||
          (!is_comment(row) && (is_between || (has_labels && ends_with_colon(row.begin, row.end)))))
        row.role = RowRole::student;
    }
  }

  std::string_view text_;
  std::span<const PastedCode> codes_;
};

}  // namespace

RowLayout find_row_layout(std::string_view text, std::span<const PastedCode> codes, bool is_table) {
  return LayoutFinder(text, codes).find(is_table);
}

std::vector<TextRow> split_table(std::string_view text, char separator) {
  return LayoutFinder(text, {}).delimited_rows(separator);
}

std::span<const PastedCode> codes_between(std::span<const PastedCode> codes, size_t begin, size_t end) {
  const auto first_from = [&](size_t offset) {
    return std::partition_point(codes.begin(), codes.end(),
                                [offset](const PastedCode& code) { return code.begin < offset; });
  };
  return {first_from(begin), first_from(end)};
}

size_t column_at(const TextRow& row, const char* character) {
  size_t column = 0;
  while (column + 1 < row.cells.size() && row.cells[column + 1].data() <= character) ++column;
  return column;
}

bool has_content(std::string_view text) {
  return std::any_of(text.begin(), text.end(), [](char c) {
    return is_ascii_alphanumeric(c) || static_cast<unsigned char>(c) >= 0x80;
  });
}

}  // namespace paxoscope::grading
