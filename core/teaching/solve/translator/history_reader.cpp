#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/titled_names.h"
#include "solve/translator/history_translator.h"

namespace paxoscope::solve::history {
namespace {

using notation::Line;

/// Returns whether operations begin at the cursor, perhaps after names and times. If `accepts_bare_name`, a
/// name with nothing after it also counts.
bool begins_operations(Cursor cursor, bool accepts_bare_name) {
  for (int labels = 0; labels < 4;) {
    if (take_operation(cursor)) return true;
    if (cursor.done()) return accepts_bare_name && labels == 1;
    if (take_time(cursor, labels > 0))
      accepts_bare_name = false;
    else if (take_label(cursor))
      ++labels;
    else if (is_separator(cursor.peek()) || cursor.peek().is(":"))
      ++cursor.at;
    else
      break;
  }
  return false;
}

/// Counts the bars to the left of a token, or the tabs if its line has no bars.
uint32_t cell_of(const Line& line, size_t at) {
  uint32_t cell = 0;
  for (size_t i = 0; i < at; ++i) cell += line[i].is("| ||") ? static_cast<uint32_t>(line[i].text.size()) : 0;
  if (line.text().find('|') != std::string::npos) return cell;
  for (const uint32_t tab : line.tabs) cell += tab < line[at].begin ? 1 : 0;
  return cell;
}

/// Below a heading such as "Client | Operation", turns the 1 in the first of these columns into C1.
void name_numbered_processes(std::vector<Line>& lines) {
  constexpr std::string_view kOperationNouns = "operation op call request";
  char initial = 0;
  uint32_t column = 0;
  for (Line& line : lines) {
    bool is_heading = false;
    for (const notation::Token& token : line.tokens) is_heading = is_heading || token.is(kOperationNouns);
    for (size_t at = 0; at < line.tokens.size(); ++at) {
      notation::Token& token = line.tokens[at];
      if (is_heading ? !token.is(notation::kProcessTitles) : initial == 0 || !is_number(token)) continue;
      const uint32_t cell = cell_of(line, at);
      const bool begins_cell = at == 0 || cell_of(line, at - 1) != cell;
      const notation::Token& next = line[at + 1];
      if (is_heading && begins_cell &&
          (next.text.empty() || next.is("| id") || next.is(kOperationNouns) ||
           cell_of(line, at + 1) != cell)) {
        initial = static_cast<char>(ascii_lower(token.text[0]) - 'a' + 'A');
        column = cell;
      } else if (!is_heading && begins_cell && cell == column && (next.is("|") || is_word(next))) {
        token.kind = notation::TokenKind::word;
        token.text.insert(0, 1, initial);
      }
      if (is_heading || cell >= column) break;
    }
  }
}

/// Collects the operations of each line, in the order of the text.
class LineReader {
 public:
  History history;
  std::vector<Remark> remarks;

  Result<void> read(const Line& line) {
    // Some web pages put a blank line after every line.
    if (line.number > previous_line_ + 1 && (has_adjacent_lines_ || previous_count_ > 1))
      earlier_processes_ = history.processes.size();
    has_adjacent_lines_ = has_adjacent_lines_ || (line.number == previous_line_ + 1 && previous_count_ > 0);
    previous_line_ = line.number;
    if (read_table_heading(line)) return {};
    Cursor cursor{&line};
    const std::optional<uint32_t> number = take_line_number(cursor);
    // "Question: P2: R(x)1" asks whether that can happen, unless it introduces the whole history.
    if (!history.operations.empty() && line[0].is(notation::kQuestionLabels) &&
        begins_operations(cursor, false))
      return line.refuse(
          "this could be a question or a part of the history; remove its label, or put # before it");
    if (!begins_operations(cursor, true) || is_legend({&line, 0, line.tokens.size()})) {
      for (cursor.at = 0; !cursor.done(); ++cursor.at) {
        Cursor next = cursor;
        const std::optional<LabelPhrase> label = take_label(next);
        if (label && label->has_colon && (label->is_plain || label->name.empty()) &&
            begins_operations(next, false))
          break;
      }
      // Below the names of the processes, "x = 1" is no longer an initial value.
      if (history.is_table && line[1].is("=")) return refuse_phrase(line, 0);
      add_remark({&line, 0, cursor.at});
      if (cursor.done()) return {};
    } else if (number && columns_.empty() &&
               (!line_number_ || *number < *line_number_ || previous_count_ > 1)) {
      begin_section();
    }
    line_number_ = number;
    const size_t first = history.operations.size();
    Result<void> result = read_operations(cursor);
    previous_count_ = history.operations.size() - first;
    return result;
  }

  /// Reports the latest label, unless an operation has taken it as its process.
  void skip_unused_label() {
    add_skipped(history.skipped, unused_label_.line, std::exchange(unused_label_.text, {}));
  }

 private:
  /// A process's name above a column of operations.
  struct Column {
    std::string name;
    uint32_t cell = 0;
    uint32_t begin = 0;
    uint32_t end = 0;
  };

  /// A process that appears in two sections suggests that the text holds two histories.
  void begin_section() { earlier_processes_ = processes_above_heading_ = history.processes.size(); }

  void add_remark(const Remark& remark) {
    remarks.push_back(remark);
    for (size_t at = remark.first; at < remark.last; ++at)
      if (is_word((*remark.line)[at])) {
        begin_section();
        owner_.clear();
      }
  }

  /// Takes "3.", "(3)", or the "3" or "t3:" that begins a row.
  std::optional<uint32_t> take_line_number(Cursor& cursor) {
    Cursor next = cursor;
    next.take("| (");
    if (Cursor other = next; take_time(other, false) || take_operation(other)) return std::nullopt;
    const notation::Token& token = next.peek();
    const std::optional<uint64_t> number = read_number(number_in(token.text), UINT32_MAX);
    if (!number || (!is_number(token) && !token.is(concat("t", *number)))) return std::nullopt;
    ++next.at;
    const bool is_list_item = next.take(". )");
    if (!is_list_item) next.take(": |");
    if (Cursor other = next;
        is_word(token) && columns_.empty() && (take_operation(other) || !take_label(other)))
      return std::nullopt;
    if (begins_operations(next, false))
      history.warn("the numbers that begin the lines are not read as times");
    cursor = next;
    return static_cast<uint32_t>(*number);
  }

  bool read_table_heading(const Line& line) {
    std::vector<Column> columns;
    for (Cursor cursor{&line}; !cursor.done() && columns.size() <= kMaxProcesses;) {
      if (cursor.take(columns.empty() ? "| time t step" : "| ||")) continue;
      const size_t first = cursor.at;
      const std::optional<LabelPhrase> label = take_label(cursor);
      if (!label || !label->is_plain) return false;
      columns.push_back({label->name, cell_of(line, first), line[first].begin, line[cursor.at - 1].end});
    }
    if (columns.size() < 2 || begins_operations({&line}, false)) return false;
    columns_ = std::move(columns);
    history.is_table = true;
    begin_section();
    owner_.clear();
    return true;
  }

  /// Returns the name above the tokens from `first` up to `last`, or nothing if the layout leaves a doubt.
  [[nodiscard]] std::string name_above(const Line& line, size_t first, size_t last) const {
    if (columns_.empty()) return {};
    const bool has_cells = columns_[0].cell != columns_[1].cell;
    if (!has_cells && columns_[1].begin < columns_[0].end + 2) {
      // A PDF keeps no spacing, so only a full row says which operation is whose.
      size_t count = 0, position = 0;
      for (Cursor cursor{&line}; !cursor.done();) {
        if (cursor.at == first) position = count;
        if (take_operation(cursor))
          ++count;
        else
          ++cursor.at;
      }
      return count == columns_.size() ? columns_[position].name : "";
    }
    std::string name;
    const uint32_t cell = cell_of(line, first);
    for (const Column& column : columns_) {
      if (has_cells) {
        if (column.cell == cell) name = column.name;
      } else if (column.begin == line[first].begin) {
        return column.name;
      } else if (column.begin < line[last - 1].end && line[first].begin < column.end) {
        if (!name.empty()) return {};
        name = column.name;
      }
    }
    return name;
  }

  /// Matches the second label of "P1: e1: W(x)1" or "Bob: a: W(x)1", but not that of "H1: P1: W(x)1".
  [[nodiscard]] bool may_name_operation(const LabelPhrase& label) const {
    if (owner_.empty() || label.name.empty()) return false;
    const char initial = ascii_lower(owner_[0]);
    if (initial == ascii_lower(label.name[0])) return false;
    return (!label.is_plain && label.name[0] >= 'a') ||
           ((initial == 'p' || initial == 'c') && !number_in(owner_).empty());
  }

  Result<void> read_operations(Cursor cursor) {
    const Line& line = *cursor.line;
    std::vector<Operation>& operations = history.operations;
    const size_t first = operations.size();
    std::vector<TimePhrase> times;
    bool times_come_first = false, has_label = false;
    row_name_.clear();
    while (!cursor.done()) {
      const size_t at = cursor.at, count = operations.size() - first;
      if (std::optional<OperationPhrase> phrase = take_operation(cursor)) {
        if (count > 0 && line[at - 1].is("( [") && is_verb(line[at]) &&
            phrase->style != operations.back().phrase.style)
          return line.refuse(
              concat(quote(line.text(at - 1)), " may be a remark; put # before it, or remove the brackets"));
        if (Result<void> added = add_operation(std::move(*phrase), line, at, cursor.at); !added) return added;
      } else if (const std::optional<TimePhrase> time = take_time(cursor, has_label || count > 0)) {
        if (times.empty()) times_come_first = count == 0;
        if (times.size() + (times_come_first ? 0 : 1) != count)
          return line.refuse("give each operation one start and end, as in write(x,1) 0-2");
        times.push_back(*time);
      } else if (Cursor next = cursor; const std::optional<LabelPhrase> label = take_label(next)) {
        // A name without a colon could also be an operation, such as the L that takes a lock.
        if (!label->has_colon && next.at == at + 1 && (has_label || count > 0) &&
            (!label->is_plain || number_in(label->name).empty() || !begins_operations(next, false) ||
             (has_label && label->name[0] != label_initial_)))
          return refuse_phrase(line, at);
        if (has_label && !owner_is_unused_ && owner_ == label->name &&
            owner_count_ == operations.size() - first && !line[at - 1].is(", ; ->"))
          return line.refuse(
              concat(owner_, " is named twice, as if two histories stood side by side; type one"));
        if (owner_is_unused_ && may_name_operation(*label))
          return line.refuse(concat(label->name, " could be a process or the name of one of ", owner_,
                                    "'s operations; remove one of the two names"));
        if (owner_is_unused_ || label->name.empty()) begin_section();
        follows_unused_name_ = owner_is_unused_ && !owner_.empty();
        skip_unused_label();
        unused_label_ = {line.number, line.text(at, next.at)};
        owner_ = label->name;
        label_initial_ = owner_.empty() ? ' ' : owner_[0];
        owner_is_unused_ = has_label = true;
        owner_count_ = 0;
        cursor = next;
      } else if (is_separator(cursor.peek()) || cursor.peek().is(":")) {
        const bool ends_sentence = cursor.peek().is(".");
        if (cursor.peek().is("||") && count > 0 && operations.back().timing != Timing::drawn) owner_.clear();
        ++cursor.at;
        if (ends_sentence && is_word(cursor.peek()) && is_word(cursor.peek(1)) &&
            !begins_operations(cursor, false)) {
          add_remark({&line, cursor.at, line.tokens.size()});
          break;
        }
      } else {
        return refuse_phrase(line, at);
      }
    }
    const size_t count = operations.size() - first;
    if (has_label && count > 0 && !line.tokens.back().is(", ; ->")) owner_.clear();
    if (count == 0 && follows_unused_name_) owner_.clear();
    if (!times.empty() && times.size() != count)
      return line.refuse("give each operation one start and end, as in write(x,1) 0-2");
    for (size_t i = 0; i < times.size(); ++i) {
      if (times[i].end < times[i].start)
        return line.refuse("an operation ends before it starts; swap its times");
      if (unit_.empty()) unit_ = times[i].unit;
      if (!times[i].unit.empty() && times[i].unit != unit_)
        return line.refuse("give all times in the same unit");
      Operation& operation = operations[first + i];
      operation.timing = Timing::numbers;
      operation.start = times[i].start;
      operation.end = times[i].end;
    }
    if (times.empty() && !returning_process_.empty())
      return line.refuse(concat(returning_process_,
                                " appears again, as if a second history began; type one history, with no "
                                "text or blank line inside it"));
    const bool follows_heading =
        std::any_of(operations.begin() + static_cast<ptrdiff_t>(first), operations.end(),
                    [&](const Operation& one) { return one.process < processes_above_heading_; });
    if (follows_heading && !has_second_part_)
      history.doubts.push_back(
          {line.number, concat(returning_process_, " appears again, as if a second history began; type one ",
                               "history, with no heading or other text inside it")});
    else if (!returning_process_.empty() && !has_second_part_)
      history.warn("the parts above and below a blank line were read as one history");
    has_second_part_ = has_second_part_ || follows_heading;
    returning_process_.clear();
    return {};
  }

  /// The width of a tab does not matter if every line of the timeline has the same tabs before its drawing.
  void check_tabs(const Line& line) {
    if (timeline_ == nullptr) timeline_ = &line;
    const auto drawing = std::find_if(line.tokens.begin(), line.tokens.end(),
                                      [](const notation::Token& token) { return token.is("| || < [ <-"); });
    const bool is_before =
        line.tabs.empty() || drawing == line.tokens.end() || line.tabs.back() < drawing->begin;
    if ((line.tabs == timeline_->tabs && is_before) || std::exchange(has_uneven_tabs_, true)) return;
    history.doubts.push_back({line.number,
                              "the timeline depends on the width of a tab; align it with spaces, or give "
                              "times as in P1: write(x,1) 0-2"});
  }

  Result<void> add_operation(OperationPhrase phrase, const Line& line, size_t first, size_t last) {
    const std::string typed = quote(line.text(first, last));
    Operation operation{.start = line[first].begin, .end = line[last - 1].end, .line = line.number};
    if (const std::optional<TimePhrase> drawn = drawn_time(line, first, last)) {
      operation = {.timing = Timing::drawn,
                   .start = drawn->start * kTimeUnit,
                   .end = drawn->end * kTimeUnit,
                   .line = line.number};
      check_tabs(line);
    }
    std::string name = owner_.empty() ? name_above(line, first, last) : owner_;
    // In "H1: w1(x)a r2(x)a", the label names the history.
    const bool names_history =
        name == "S" || name == "E" || (name.starts_with('H') && number_in(name).size() + 1 == name.size());
    if (!phrase.process.empty() && phrase.process != name && phrase.process != number_in(name)) {
      if (!name.empty() && !names_history)
        return line.refuse(
            concat(typed, " names a process other than ", name, "; remove one of the two names"));
      name.clear();
    }
    if (!phrase.process.empty() && (name.empty() || names_history)) {
      if (owner_is_unused_) begin_section();
      name = concat(is_ascii_digit(phrase.process[0]) ? "P" : "", phrase.process);
    }
    const bool is_unnamed_row = name.empty() && operation.timing == Timing::drawn;
    if (is_unnamed_row && (has_unnamed_rows_ || history.processes.empty())) {
      if (earlier_processes_ > 0) returning_process_ = "a timeline";
      if (row_name_.empty()) row_name_ = concat("C", history.processes.size() + 1);
      name = row_name_;
      has_unnamed_rows_ = true;
      history.warn("each line of the timeline is read as one client");
    }
    if (name.empty())
      return line.refuse(concat(typed, " has no process; put its name first, as in P1: W(x)1"));
    if (name == owner_) unused_label_.text.clear();
    if (has_unnamed_rows_ && !is_unnamed_row) {
      // The names that were made up must not collide with the typed ones below them.
      for (std::string& made_up : history.processes) made_up.replace(0, 1, "Row");
      if (earlier_processes_ > 0) returning_process_ = "a timeline";
      has_unnamed_rows_ = false;
    }
    for (const std::string& known : history.processes)
      if (ascii_lowercase(known) == ascii_lowercase(name)) name = known;
    if (std::max({name.size(), phrase.variable.size(), phrase.value.size()}) > kMaxNameBytes)
      return line.refuse(concat("shorten each name and value to at most ", kMaxNameBytes, " characters"));
    operation.process = intern(history.processes, name);
    if (operation.process < earlier_processes_) returning_process_ = name;
    if (history.processes.size() > kMaxProcesses || history.operations.size() == kMaxOperations)
      return line.refuse(concat("a history can have at most ", kMaxProcesses, " processes and ",
                                kMaxOperations, " operations; remove some"));
    operation.phrase = std::move(phrase);
    history.operations.push_back(std::move(operation));
    owner_is_unused_ = false;
    ++owner_count_;
    return {};
  }

  std::string owner_;  ///< The latest label, for as long as it applies.
  notation::SkippedText unused_label_;
  char label_initial_ = ' ';
  size_t owner_count_ = 0;  ///< The operations since that label.
  bool owner_is_unused_ = false;
  /// A PDF may list all names before all operations, which then do not belong to the last name.
  bool follows_unused_name_ = false;
  std::vector<Column> columns_;
  std::string row_name_;  ///< The name that was made up for this line of a timeline.
  bool has_unnamed_rows_ = false;
  std::string unit_;
  size_t earlier_processes_ = 0;        ///< The number of processes before this section.
  std::string returning_process_;       ///< One of them that this line mentions.
  size_t processes_above_heading_ = 0;  ///< As `earlier_processes_`, but a blank line begins no section.
  bool has_second_part_ = false;
  const Line* timeline_ = nullptr;  ///< The first line that draws an operation.
  bool has_uneven_tabs_ = false;
  uint32_t previous_line_ = 0;
  size_t previous_count_ = 0;  ///< The operations on the latest line that was not a remark.
  std::optional<uint32_t> line_number_;
  bool has_adjacent_lines_ = false;
};

}  // namespace

Result<History> translate_history(std::string_view text) {
  std::vector<Line> lines = notation::tokenize(text);
  separate_titled_names(lines, short_name);
  name_numbered_processes(lines);
  LineReader reader;
  for (const Line& line : lines)
    if (const Result<void> read = reader.read(line); !read) return tl::unexpected<Error>(read.error());
  reader.skip_unused_label();
  return resolve_values(reader.remarks, reader.history).map([&] { return std::move(reader.history); });
}

}  // namespace paxoscope::solve::history
