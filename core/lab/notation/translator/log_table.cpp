#include "notation/translator/log_table.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "world/action.h"
#include "world/initial_logs.h"

namespace paxoscope::log_syntax {
namespace {

using Cell = std::span<const Word>;
using Kind = Column::Kind;

constexpr size_t kSpaces = kDelimiters.size();
constexpr size_t kMaxColumns = 256;

/// A line that begins with one of these words is a heading, whatever follows.
constexpr std::string_view kHeadingWords = "index indexes indices slot";

bool is_index_word(std::string_view word) {
  return is_listed(word, kHeadingWords) || is_listed(word, "slots idx position pos entry #");
}

/// Without delimiters a cell is a word, a group in brackets, or a phrase such as "Slot 1" or "voted for".
bool continues_cell(const Word& previous, const Word& word, bool joins_names) {
  if (word.keyword != Keyword::none) return previous.keyword == Keyword::filler && is_state(word.keyword);
  if (previous.keyword == Keyword::server) return joins_names && !previous.has_colon;
  return (is_index_word(previous.text) && begins_with_digit(word.text)) || is_listed(word.text, "for");
}

std::vector<Cell> cells_of(const Row& line, size_t delimiter, bool joins_names = true) {
  std::vector<Cell> cells;
  bool is_in_brackets = false;
  for (const Word& word : line.words) {
    if (delimiter != kSpaces)
      cells.resize(word.cell[delimiter] + 1);
    else if (cells.empty() || !(is_in_brackets || continues_cell(cells.back().back(), word, joins_names)))
      cells.emplace_back();
    cells.back() = {cells.back().empty() ? &word : cells.back().data(), cells.back().size() + 1};
    is_in_brackets = (is_in_brackets || word.bracket != 0) && !word.closes;
  }
  return cells;
}

/// Returns the strongest delimiter that puts a word of `line` beyond the first cell. A tab that only indents
/// the line does not count.
size_t delimiter_of(const Row& line) {
  const Word &first = line.words.front(), &last = line.words.back();
  size_t delimiter = 0;
  while (delimiter < kSpaces && last.cell[delimiter] == (delimiter == kTab ? first.cell[kTab] : 0))
    ++delimiter;
  return delimiter;
}

/// A delimiter defines columns only if it separates all indexes, unlike those of "index: 1, 2, 3". After
/// "index:", tabs may only align the numbers.
size_t heading_delimiter(const Row& line) {
  const size_t delimiter = delimiter_of(line);
  const std::vector<Word>& words = line.words;
  if (delimiter == kSpaces || (delimiter == kTab && words[0].has_colon)) return kSpaces;
  for (size_t i = 2; i < words.size(); ++i) {
    if (!whole_number(words[i].text) || !whole_number(words[i - 1].text)) continue;
    const uint32_t cell = words[i - 1].cell[delimiter];
    if (cell == words[i].cell[delimiter] || cell == words[i - 2].cell[delimiter]) return kSpaces;
  }
  return delimiter;
}

Column column_of(Cell cell) {
  if (cell.empty()) return {};
  Column column{.kind = Kind::unknown, .label = cell[0].typed};
  std::string label;
  for (const Word& word : cell) {
    // "Log (terms)" ends with a remark.
    if (word.bracket != 0 && !label.empty() && !begins_with_digit(word.text)) break;
    column.words = cell.first(column.words.size() + 1);
    if (!is_listed(word.text, "current highest number") && (cell.size() == 1 || !is_listed(word.text, "log")))
      label += word.text;
  }
  std::erase_if(label, [](char c) { return c == '_' || c == '-'; });
  const auto numbered = numbered_name(label);
  const size_t slash = label.find_first_of("/\\");
  column.keyword = is_listed(label, "promisedballot promisedproposal epoch")         ? Keyword::term
                   : is_listed(label, "acceptedballot acceptedround lastnormalview") ? Keyword::accepted
                                                                                     : keyword_of(label);
  if (numbered && (cell.size() == 1 || !numbered->prefix.empty()) &&
      (numbered->prefix.empty() || is_index_word(numbered->prefix))) {
    column.kind = Kind::index;
    column.index = numbered->number;
  } else if (is_state(column.keyword)) {
    column.kind = Kind::state;
  } else if (keyword_of(label.substr(0, slash)) == Keyword::server || is_index_word(label.substr(0, slash)) ||
             is_listed(label, "servers nodes replicas acceptors name servername id serverid process peer")) {
    column.kind = Kind::name;
  } else if (is_listed(label, "log logs entries terms ballots history") ||
             (label.empty() && keyword_of(column.label) == Keyword::filler)) {
    column.kind = Kind::log;
  } else if (is_listed(label, "remark remarks note notes comment comments role")) {
    column.kind = Kind::remark;
  } else {
    column.words = {};
  }
  return column;
}

size_t count_columns(std::span<const Column> columns, Kind kind) {
  return static_cast<size_t>(std::count_if(columns.begin(), columns.end(),
                                           [&](const Column& column) { return column.kind == kind; }));
}

/// Returns whether `cell` is "A", "S1" or "Server 1", with or without a remark.
bool names_server(Cell cell) {
  if (cell.size() > 1 && cell[0].keyword == Keyword::server)
    return is_short_name(cell[1].text) || whole_number(cell[1].text);
  return !cell.empty() && is_short_name(cell[0].text) && column_of(cell).kind != Kind::index;
}

/// Returns whether the indexes are `first`, `first` + 1 and so on, in any order.
bool counts_from(std::span<const Column> columns, uint32_t first) {
  for (size_t step = count_columns(columns, Kind::index); step-- > 0;)
    if (std::none_of(columns.begin(), columns.end(), [&](const Column& column) {
          return column.kind == Kind::index && column.index == first + step;
        }))
      return false;
  return true;
}

/// Sets the heading's first index, or its error.
void check_indexes(Heading& heading) {
  uint32_t lowest = UINT32_MAX;
  for (const Column& column : heading.columns)
    if (column.kind == Kind::index) lowest = std::min(lowest, column.index);
  if (lowest == UINT32_MAX) return;
  if (lowest == 0 || !counts_from(heading.columns, lowest))
    heading.error =
        "the indexes must count up from 1 or a later index; renumber the logs, or add what is missing";
  else if (lowest > kMaxInitialEntries)
    heading.error = concat("a log can reach at most index ", kMaxInitialEntries, "; lower every index");
  else
    heading.first_index = lowest;
}

/// "Server 1 2 3" is a log if "Server 2 …" is one too, or if there is no other line. Without delimiters, it
/// is also a log beside "B" or "S2", unless another line is the first server's.
bool is_numbered_server(std::span<const Row> lines, const Row& line, bool has_delimiter) {
  const auto number_of = [](const Row& one) {
    const bool is_numbered = one.words.size() > 1 && one.words[0].keyword == Keyword::server;
    return is_numbered ? whole_number(one.words[1].text) : std::nullopt;
  };
  if (!number_of(line) || line.words[0].has_colon) return false;
  bool has_sibling = lines.size() == 1;
  bool has_first = false, has_later = false;
  for (const Row& other : lines) {
    if (&other == &line || other.words.empty()) continue;
    const bool has_title = other.words.size() > 1 && other.words[0].keyword == Keyword::server;
    const std::string_view name = other.words[has_title ? 1 : 0].text;
    const auto numbered = numbered_name(name);
    const uint32_t number = numbered ? numbered->number : lettered_server(name);
    has_first |= number == 1;
    has_later |= number > 1;
    if (!number_of(other) || other.words[1].cell != line.words[1].cell) continue;
    if (number_of(other) == number_of(line)) return false;
    has_sibling = true;
  }
  return has_sibling || (!has_delimiter && has_later && !has_first);
}

/// Returns whether `columns`, none of which names a server, can only be meant as a heading.
bool are_labels(std::span<const Column> columns, bool has_delimiter) {
  const size_t indexes = count_columns(columns, Kind::index), unknown = count_columns(columns, Kind::unknown);
  const bool has_name = count_columns(columns, Kind::name) > 0;
  const size_t others = count_columns(columns, Kind::state) + count_columns(columns, Kind::log);
  if (indexes == 0) return others > 0 && (has_name || (has_delimiter && columns[0].kind <= Kind::unknown));
  const Column& first = *std::find_if(columns.begin(), columns.end(),
                                      [](const Column& one) { return one.kind == Kind::index; });
  if (has_name && has_delimiter) return true;
  // Without delimiters, "Slots 1 2 3" begins with the cell "Slots 1".
  if (!has_delimiter && unknown == 0 && indexes > 1 && is_index_word(first.label))
    return counts_from(columns, first.index);
  // "Slot 1" is a label, but "Alice,1,2,3" and "term 1" are not.
  if (!begins_with_digit(first.label))
    return (has_delimiter || (unknown == 0 && indexes > 1)) &&
           std::none_of(columns.begin(), columns.end(),
                        [](const Column& one) { return begins_with_digit(one.label); });
  if (columns[0].kind == Kind::unknown || columns[0].kind == Kind::state) return false;
  return (indexes > 1 || columns[0].kind == Kind::unlabelled) && counts_from(columns, first.index) &&
         (has_name || first.index <= 1);
}

/// Finds the column of the names, and adds one if the heading begins directly with the data.
void find_name_column(Heading& heading) {
  std::vector<Column>& columns = heading.columns;
  size_t first = 0;
  while (columns[first].kind == Kind::unlabelled) ++first;
  const bool has_indexes = count_columns(columns, Kind::index) > 0;
  const auto named = std::find_if(columns.begin(), columns.end(), [&](const Column& column) {
    return column.kind == Kind::name && !is_index_word(column.label);
  });
  if (named != columns.end()) {
    first = static_cast<size_t>(named - columns.begin());
  } else if (columns[first].kind == Kind::index || columns[first].kind == Kind::state ||
             (columns[first].kind == Kind::log && !has_indexes)) {
    if (first == 0) columns.insert(columns.begin(), Column{});
    if (first > 0) --first;
  }
  heading.name_column = first;
  for (Column& column : columns)
    if (column.kind == Kind::name) column.kind = Kind::unknown;
  columns[first].kind = Kind::name;
}

/// Assembles one log from the cells that belong to a server.
class LogAssembler {
 public:
  LogAssembler(const Heading& heading, std::span<const Cell> cells, Place place)
      : heading_(heading), cells_(cells), log_{.place = place, .is_table_row = true} {}

  Row assemble() {
    add_name();
    for (size_t i = 0; i < cells_.size(); ++i)
      for (const Word& word : cell(i))
        if (column(i).kind == Kind::remark && is_down_word(word.text))
          log_.words.push_back({.text = word.text,
                                .place = word.place,
                                .remark_words = static_cast<uint32_t>(cell(i).size()),
                                .id = word.id});
    for (uint32_t index = heading_.first_index; index < heading_.first_index + heading_.columns.size();
         ++index)
      for (size_t i = 0; i < heading_.columns.size(); ++i)
        if (column(i).kind == Kind::index && column(i).index == index) add_entry(cell(i), index);
    add_other_cells();
    for (const Keyword keyword :
         {Keyword::term, Keyword::vote, Keyword::accepted, Keyword::value, Keyword::commit, Keyword::decided})
      for (size_t i = 0; i < cells_.size(); ++i)
        if (column(i).kind == Kind::state && column(i).keyword == keyword) add_state(cell(i), column(i));
    return std::move(log_);
  }

 private:
  [[nodiscard]] Column column(size_t i) const {
    return i < heading_.columns.size() ? heading_.columns[i] : Column{};
  }
  [[nodiscard]] Cell cell(size_t i) const { return i < cells_.size() ? cells_[i] : Cell(); }
  static bool is_empty(Cell cell) {
    return cell.empty() ||
           (cell.size() == 1 && (is_rule(cell[0].text) || cell[0].keyword == Keyword::nothing));
  }

  /// Returns the copy of the cell's first word.
  Word& append(Cell cell) {
    log_.words.insert(log_.words.end(), cell.begin(), cell.end());
    Word& first = log_.words[log_.words.size() - cell.size()];
    first.empty_cells = 0;
    return first;
  }
  void refuse(Cell cell, std::string_view reason) {
    if (!log_.error.empty()) return;
    log_.place = cell[0].place;
    log_.error = concat(quote(cell[0].typed), reason);
  }

  void add_name() {
    const Cell name = cell(heading_.name_column);
    if (name.empty()) {
      log_.error = "this row of the table has no server; add its name, or remove the row";
      return;
    }
    // Under "Index", a number is more likely to be an index than a server.
    const std::string_view label = column(heading_.name_column).label;
    append(name).is_name = !begins_with_digit(name[0].text) || (!label.empty() && !is_index_word(label));
  }

  void add_entry(Cell entry, uint32_t index) {
    if (is_empty(entry) || (entry.size() == 1 && entry[0].text == "NA")) return;
    // The second word of "2 x=1" is a command.
    const bool has_command =
        entry.size() == 2 && entry[0].bracket == 0 && is_entry(entry[0].text) && is_plain_word(entry[1]);
    Word& first = append(entry);
    first.index = index;
    first.has_colon |= has_command;
  }

  /// A log continues under the empty cells to the right of "Log", and beyond the end of "index 1 2 3".
  void add_other_cells() {
    bool is_log = false;
    uint32_t empty_cells = 0;
    for (size_t i = 0; i < cells_.size(); ++i) {
      const Kind kind = column(i).kind;
      // A row that begins with a spare tab also runs beyond the end.
      const bool is_after_indexes = i == heading_.columns.size() && column(i - 1).kind == Kind::index &&
                                    !cell(heading_.name_column + 1).empty() &&
                                    is_index_word(column(heading_.name_column).label);
      if (kind != Kind::unlabelled || is_after_indexes) {
        is_log = kind == Kind::log || is_after_indexes;
        empty_cells = 0;
      }
      if (is_empty(cell(i))) {
        ++empty_cells;
      } else if (is_log || (kind == Kind::unlabelled && is_state(cell(i)[0].keyword))) {
        Word& first = append(cell(i));
        first.empty_cells = std::exchange(empty_cells, 0);
        if (is_after_indexes) first.index = column(i - 1).index + 1;
      } else if (kind == Kind::unlabelled) {
        refuse(cell(i), " has no heading in this table; add one, or remove it");
      } else if (kind == Kind::unknown) {
        refuse(cell(i), concat(" is under the unknown heading ", quote(column(i).label),
                               "; use an index, Log, Term, Voted for, Promised, Accepted, Value or Remarks"));
      }
    }
  }

  void add_state(Cell state, const Column& column) {
    if (state.empty()) return;
    if (!is_state(state[0].keyword)) {
      // "1 1 2" under "Term" must not become the term 1 and two entries.
      if (state.size() > (column.keyword == Keyword::term ? 1 : 2) && is_entry(state[0].text) &&
          is_entry(state[1].text) && !is_listed(column.label, "va v_a"))
        refuse(state, concat(" begins several numbers under ", quote(column.label),
                             "; if they are entries, use the heading Log"));
      log_.words.push_back({.text = column.label, .keyword = column.keyword, .place = state[0].place});
    }
    Word& first = append(state);
    if (is_rule(first.text)) first.keyword = Keyword::nothing;
  }

  const Heading& heading_;
  std::span<const Cell> cells_;
  Row log_;
};

/// Returns whether `row`, split at spaces into `cells` cells, may have a number that is not an entry.
bool has_other_columns(const Heading& heading, const Row& row, size_t cells) {
  const std::vector<Column>& columns = heading.columns;
  if (count_columns(columns, Kind::state) > 0) return true;
  const auto is_unknown = [](const Column& column) {
    return column.kind == Kind::unknown && begins_with_letter(column.label) && !is_index_word(column.label) &&
           !is_listed(column.label, "id name");
  };
  // Other words after "index" describe the line, unless they follow the indexes and the row reaches them.
  if (heading.begins_with_index)
    return cells == columns.size() && is_unknown(columns.back()) && columns[cells - 2].kind == Kind::index;
  // "Server logs after the crash" is a title.
  const auto is_title = [](const Column& column) { return is_listed(column.label, "logs"); };
  return std::any_of(columns.begin(), columns.end(), is_unknown) &&
         !(row.words[0].has_colon && std::any_of(columns.begin(), columns.end(), is_title));
}

Row unclear_columns(const Row& row) {
  return {.place = row.place,
          .error =
              "it is unclear which column each word of this row is in; separate the cells of all rows in "
              "the same way, with tabs or commas, and write '-' in an empty cell"};
}

/// Returns whether `row` can follow the names of a transposed table: "1,1,2", "Slot 1,1,2" or "term,3,3".
bool is_transposed_row(const Row& row) {
  const Word& first = row.words[0];
  return (is_entry(first.text) && !first.has_colon) || first.keyword == Keyword::nothing ||
         is_state(first.keyword) || (row.words.size() > 1 && is_index_word(first.text));
}

/// The columns of a transposed table.
struct ServerColumns {
  std::vector<size_t> servers = {};   ///< Empty if the table is not transposed.
  std::optional<size_t> labels = {};  ///< The column with each row's index, or with a label such as "term".
};

ServerColumns server_columns(std::span<const Cell> cells) {
  ServerColumns columns;
  bool has_corner = false;
  for (size_t i = 0; i < cells.size(); ++i) {
    const Cell cell = cells[i];
    const Kind kind = names_server(cell) ? Kind::unknown : column_of(cell).kind;
    const bool is_corner = kind == Kind::name || kind == Kind::log;
    if (!has_corner && (is_corner || (cell.empty() && columns.servers.empty()))) {
      columns.labels = i;
      has_corner = is_corner;
      continue;
    }
    if (kind == Kind::remark) continue;
    // Names such as "Leader" are recognized only after a corner such as "Index".
    if (kind != Kind::unknown || !(names_server(cell) || (has_corner && begins_with_letter(cell[0].text))))
      return {};
    const size_t words = cell[0].keyword == Keyword::server ? 2 : 1;
    // "A: 1", "A t1 t2" and "A p3" are logs.
    const bool is_item = !columns.servers.empty() &&
                         cell[0].text[0] != cells[columns.servers[0]][0].text[0] &&
                         (is_entry(cell[0].text) || is_acceptor_step(cell[0].text));
    if (cell[0].has_colon || is_item || (cell.size() > words && cell[words].bracket == 0)) return {};
    columns.servers.push_back(i);
  }
  return has_corner || columns.servers.size() > 1 ? columns : ServerColumns{};
}

}  // namespace

bool is_blank(const Row& line) {
  return line.error.empty() && std::all_of(line.words.begin(), line.words.end(),
                                           [](const Word& word) { return is_rule(word.text); });
}

std::optional<Heading> read_heading(std::span<const Row> lines, size_t at, const Heading* above,
                                    bool follows_logs) {
  const Row& line = lines[at];
  const std::vector<Word>& words = line.words;
  // A colon makes a server of any word that is not a label itself.
  if (words[0].has_colon && words[0].keyword == Keyword::none && !is_index_word(words[0].text))
    return std::nullopt;
  Heading heading{.delimiter = heading_delimiter(line)};
  const std::vector<Cell> cells = cells_of(line, heading.delimiter, false);
  if (cells.size() > kMaxColumns) return std::nullopt;
  for (const Cell cell : cells) heading.columns.push_back(column_of(cell));
  std::vector<Column>& columns = heading.columns;

  heading.begins_with_index =
      is_listed(words[words.size() > 1 && words[0].keyword == Keyword::filler ? 1 : 0].text, kHeadingWords);
  if (!heading.begins_with_index) {
    const bool is_row = above != nullptr && above->name_column < cells.size() &&
                        begins_with_digit(columns[above->name_column].label) && above->delimiter != kSpaces;
    const bool is_repeated = above != nullptr && above->columns[above->name_column].label == words[0].typed;
    if (is_row || (follows_logs && !is_repeated) || std::any_of(cells.begin(), cells.end(), names_server) ||
        std::any_of(words.begin() + 1, words.end(), [](const Word& word) { return word.has_colon; }) ||
        !are_labels(columns, heading.delimiter != kSpaces) ||
        is_numbered_server(lines, line, heading.delimiter != kSpaces))
      return std::nullopt;
  }
  // The second row of a heading refines the first, as ",,1,2,3" does "Server,Term,Log".
  if (above != nullptr && !follows_logs && above->delimiter == heading.delimiter) {
    columns.resize(std::max(columns.size(), above->columns.size()));
    for (size_t i = 0; i < above->columns.size(); ++i)
      if (columns[i].kind == Kind::unlabelled) columns[i] = above->columns[i];
  }
  // Beside "Value", a lone "Ballot" is the ballot in which that value was accepted.
  const auto column_for = [&](Keyword keyword) {
    return std::find_if(columns.begin(), columns.end(),
                        [&](const Column& one) { return one.keyword == keyword; });
  };
  if (const auto ballot = column_for(Keyword::term);
      ballot != columns.end() && is_listed(ballot->label, "ballot") &&
      column_for(Keyword::value) != columns.end() && column_for(Keyword::accepted) == columns.end())
    ballot->keyword = Keyword::accepted;
  find_name_column(heading);
  const auto first_number =
      std::find_if(words.begin(), words.end(), [](const Word& word) { return whole_number(word.text); });
  // Without delimiters, a heading that begins at 1 may skip indexes: "index 1 5 10".
  if (heading.delimiter != kSpaces || (first_number != words.end() && first_number->text != "1"))
    check_indexes(heading);
  if (heading.delimiter == kSpaces && heading.first_index != 1 &&
      std::none_of(words.begin(), first_number, [](const Word& word) { return is_index_word(word.text); }))
    heading.error =
        "this could be a heading or a log; begin a heading with 'index', or put a colon after a name";
  return heading;
}

bool has_only_entries(const Heading& heading) {
  uint32_t index = heading.first_index - 1;
  return std::all_of(heading.columns.begin(), heading.columns.end(), [&](const Column& column) {
    if (column.kind == Kind::index) return column.index == ++index;
    return column.kind == Kind::unlabelled || column.kind == Kind::name || column.kind == Kind::log;
  });
}

Row read_table_row(const Heading& heading, const Row& row) {
  const bool has_cells = heading.delimiter != kSpaces && (row.words.back().cell[heading.delimiter] > 0 ||
                                                          (row.words.size() == 1 && row.has_delimiter));
  if (has_cells) return LogAssembler(heading, cells_of(row, heading.delimiter), row.place).assemble();
  const std::vector<Cell> cells = cells_of(row, kSpaces);
  if (cells.size() == 1 || !has_other_columns(heading, row, cells.size()) ||
      std::any_of(row.words.begin(), row.words.end(),
                  [](const Word& word) { return is_state(word.keyword); }))
    return row;
  if (cells.size() != heading.columns.size()) return unclear_columns(row);
  return LogAssembler(heading, cells, row.place).assemble();
}

TransposedTable read_transposed_table(std::span<const Row> lines) {
  const size_t delimiter = delimiter_of(lines[0]);
  const std::vector<Cell> names = cells_of(lines[0], delimiter);
  const auto [servers, labels] = server_columns(names);
  const std::span<const Row> rows = lines.subspan(1);
  const auto next = std::find_if_not(rows.begin(), rows.end(), is_blank);
  if (servers.empty() || next == rows.end() || !next->error.empty() || !is_transposed_row(*next)) return {};

  // The transposed heading consists of the rows' labels. Rows without labels count from index 1.
  Heading heading{.columns = {{.kind = Kind::name}}};
  std::vector<std::vector<Cell>> table = {names};
  for (const Row& row : rows) {
    if (!row.error.empty()) return {{row}};
    const bool is_separator = std::any_of(row.words.begin(), row.words.end(),
                                          [](const Word& word) { return word.text.size() > 1; }) ||
                              (delimiter == 0 && &row == rows.data());
    // Without labels, a row of empty cells is an empty slot.
    if (is_blank(row) && (is_separator || labels)) continue;
    if (table.size() == kMaxColumns) return {{{.place = row.place, .error = "this table has too many rows"}}};
    const std::vector<Cell>& cells = table.emplace_back(cells_of(row, delimiter));
    if (cells.size() > names.size() || (delimiter == kSpaces && cells.size() != names.size()))
      return {{unclear_columns(row)}};
    Column column{.kind = Kind::index, .index = static_cast<uint32_t>(table.size() - 1)};
    if (labels && (*labels >= cells.size() || !cells[*labels].empty()))
      column = column_of(*labels < cells.size() ? cells[*labels] : Cell(row.words));
    if (column.kind <= Kind::name)
      return {
          {{.place = row.place,
            .error = concat("the row ", quote(column.label), " is neither an index nor a term; remove it")}}};
    heading.columns.push_back(column);
  }
  check_indexes(heading);
  if (!heading.error.empty()) return {{{.place = next->place, .error = heading.error}}};

  std::vector<Row> logs;
  for (const size_t server : servers) {
    if (logs.size() > kMaxServers) break;
    std::vector<Cell> cells(table.size());
    for (size_t i = 0; i < table.size(); ++i)
      if (server < table[i].size()) cells[i] = table[i][server];
    logs.push_back(LogAssembler(heading, cells, lines[0].place).assemble());
  }
  if (labels && *labels < names.size()) heading.columns[0].words = column_of(names[*labels]).words;
  return {std::move(logs), std::move(heading)};
}

}  // namespace paxoscope::log_syntax
