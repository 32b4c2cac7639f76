#include "grading/pasted_rows.h"

#include <algorithm>
#include <set>

#include "base/ascii.h"
#include "base/decode_text.h"
#include "base/text.h"
#include "grading/escaped_text.h"
#include "grading/submission.h"

namespace paxoscope::grading {
namespace {

/// With `keep_own_key`, a key at the very start stays, because an object may be keyed by the students' names.
std::string without_json_keys(std::string_view json, bool keep_own_key) {
  std::string values;
  size_t string_start = 0;
  bool in_string = false;
  for (size_t i = 0; i < json.size(); ++i) {
    const char c = json[i];
    if (c == ':' && !in_string) {
      if (string_start > 0 || !keep_own_key) values.resize(std::min(string_start, values.size()));
      continue;
    }
    if (c == '"' && !in_string) string_start = values.size();
    if (c == '"') in_string = !in_string;
    values += c;
    if (c == '\\' && i + 1 < json.size()) values += json[++i];
  }
  return values;
}

/// A long label keeps both ends, because the name may be in a late column.
std::string plain_label(std::string_view source) {
  constexpr std::string_view kGap = " ... ";
  constexpr size_t kEndBytes = (kMaxNameBytes - kGap.size()) / 2;
  std::string label;
  for (const char c : visible_text(source).text) {
    if (std::string_view(",;|\"{}[]<> \t\r\n").find(c) == std::string_view::npos)
      label += c;
    else if (!label.empty() && label.back() != ' ')
      label += ' ';
  }
  if (label.ends_with(' ')) label.pop_back();
  if (label.size() > kMaxNameBytes) {
    const auto continues_character = [&](size_t at) { return (label[at] & 0xc0) == 0x80; };
    size_t head = kEndBytes, tail = label.size() - kEndBytes;
    while (head > 0 && continues_character(head)) --head;
    while (continues_character(tail)) ++tail;
    label.replace(head, tail - head, kGap);
  }
  label = clean_name(label);
  return has_content(label) ? label : std::string();
}

std::string row_label(std::string_view text, const TextRow& row, std::span<const PastedCode> codes,
                      bool is_json) {
  std::string around;
  size_t at = row.begin;
  for (const PastedCode& code : codes) {
    around.append(text.substr(at, code.begin - at)) += ' ';
    at = std::min(code.end, row.end);
  }
  around += text.substr(at, row.end - at);
  if (is_json) around = without_json_keys(around, row.role == RowRole::student);
  return plain_label(around);
}

/// The response is the cell in `code_column`.
std::string row_key(const TextRow& row, size_t code_column, const std::string& label) {
  if (row.cells.size() < 2) return label;
  std::string others;
  for (size_t i = 0; i < row.cells.size(); ++i)
    if (i != code_column) others.append(row.cells[i]) += ' ';
  others = plain_label(others);
  return others.empty() ? label : others;
}

/// Returns whether the code fills a cell, in a row that was pasted without the rest of its table.
bool fills_cell(std::string_view text, const TextRow& row, const PastedCode& code) {
  constexpr std::string_view kSeparators = "\t,;";
  const std::string_view before = text.substr(row.begin, code.begin - row.begin);
  const std::string_view after = text.substr(0, row.end).substr(std::min(code.end, row.end));
  const size_t previous = before.find_last_not_of(" \""), next = after.find_first_not_of(" \"");
  return (previous == std::string_view::npos ||
          kSeparators.find(before[previous]) != std::string_view::npos) &&
         (next == std::string_view::npos || kSeparators.find(after[next]) != std::string_view::npos);
}

/// Leaves out repeats, and a damaged code that is the start of an intact one, such as a link's shortened
/// text.
std::vector<PastedCode> distinct_codes(std::span<const PastedCode> codes) {
  std::set<std::string> intact, seen;
  for (const PastedCode& code : codes)
    if (code.intact) intact.insert(code.text);
  std::vector<PastedCode> distinct;
  for (const PastedCode& code : codes) {
    const auto longer = intact.lower_bound(code.text);
    if (!code.intact && longer != intact.end() && longer->starts_with(code.text)) continue;
    if (seen.insert(code.text).second) distinct.push_back(code);
  }
  return distinct;
}

}  // namespace

std::vector<PastedRow> read_rows(std::string_view text, std::string_view file_name, CodeCheck is_intact) {
  text = without_byte_order_mark(text);
  const std::string name = ascii_lowercase(file_name);
  const std::vector<PastedCode> codes = find_codes(text, is_intact);
  const RowLayout layout = find_row_layout(text, codes, name.ends_with(".csv") || name.ends_with(".tsv"));
  std::vector<PastedRow> rows;
  size_t line = 1, counted = 0, code_column = 0;
  for (const TextRow& row : layout.rows)
    if (!codes.empty() && row.begin <= codes.front().begin)
      code_column = column_at(row, text.data() + codes.front().begin);
  for (const TextRow& row : layout.rows) {
    for (; counted < row.begin; ++counted)
      line += text[counted] == '\n' || (text[counted] == '\r' && text[counted + 1] != '\n') ? 1 : 0;
    const std::span<const PastedCode> own = codes_between(codes, row.begin, row.end);
    std::string label = row_label(text, row, own, layout.is_json);
    if (own.empty() && label.empty()) continue;
    if (!own.empty() && row.cells.size() > 1) code_column = column_at(row, text.data() + own.front().begin);
    std::string key = row_key(row, code_column, label);
    const bool in_table = row.role == RowRole::student && (layout.is_json || !row.cells.empty());
    rows.push_back({.line = line,
                    .role = row.role,
                    .text = text.substr(row.begin, row.end - row.begin),
                    .label = std::move(label),
                    .key = std::move(key),
                    .label_is_name = in_table || (!own.empty() && fills_cell(text, row, own.front())),
                    .codes = distinct_codes(own)});
  }
  return rows;
}

}  // namespace paxoscope::grading
