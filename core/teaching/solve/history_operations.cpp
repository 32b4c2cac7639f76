// Checks, sorts, names and draws the operations of a typed history.
#include <algorithm>
#include <tuple>

#include "base/ascii.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "solve/solution.h"
#include "solve/translator/history_translator.h"

namespace paxoscope::solve::history {
namespace {

/// More operations than this are too wide for a column each.
constexpr size_t kMaxStaircase = 12;
/// Whole times that span at most this much are drawn to scale.
constexpr uint64_t kMaxScale = 24;

tl::unexpected<Error> refuse_operation(const Operation& operation, std::string_view cause) {
  return notation::Line{operation.line}.refuse(cause);
}

/// Replaces the typed positions of operations without times by columns. If each process has a line of its
/// own, they follow the horizontal positions, and otherwise the order of the text.
void assign_columns(std::vector<Operation>& operations, bool is_table) {
  bool has_rows = !is_table;
  for (const Operation& a : operations)
    for (const Operation& b : operations)
      has_rows = has_rows && (a.line == b.line) == (a.process == b.process);
  const size_t size = operations.size();
  std::vector<uint32_t> columns(size);
  for (bool moved = true; moved;) {
    moved = false;
    for (size_t later = 0; later < size; ++later)
      for (size_t earlier = 0; earlier < size; ++earlier) {
        const Operation &a = operations[earlier], &b = operations[later];
        const bool precedes = a.process == b.process ? earlier < later
                              : has_rows             ? a.end <= b.start
                              : is_table             ? a.line < b.line
                                                     : earlier < later && size <= kMaxStaircase;
        if (!precedes || columns[later] > columns[earlier]) continue;
        columns[later] = columns[earlier] + 1;
        moved = true;
      }
  }
  for (size_t i = 0; i < size; ++i) {
    operations[i].start = columns[i];
    operations[i].end = columns[i] + 1;
  }
}

/// Puts "P1" above "P2", even if the text mentions "P2" first.
void sort_processes(History& history) {
  const std::vector<std::string> names = history.processes;
  for (const std::string& name : names)
    if (number_in(name).size() + 1 != name.size() || name[0] != names[0][0]) return;
  for (Operation& operation : history.operations) {
    const std::string& own = names[operation.process];
    operation.process = 0;
    for (const std::string& name : names)
      if (name.size() != own.size() ? name.size() < own.size() : name < own) ++operation.process;
    history.processes[operation.process] = own;
  }
}

std::string time_text(uint64_t time) {
  std::string text = concat(time / kTimeUnit, ".", concat(kTimeUnit + time % kTimeUnit).substr(1));
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

/// Adds `edge` to the ascending `edges` unless it is there, and returns its position.
uint32_t place_edge(std::vector<uint64_t>& edges, uint64_t edge) {
  const auto at = static_cast<uint32_t>(std::lower_bound(edges.begin(), edges.end(), edge) - edges.begin());
  if (at == edges.size() || edges[at] != edge) edges.insert(edges.begin() + at, edge);
  return at;
}

/// Lets each write that timed out end after every other operation.
Result<void> end_timed_out_writes(History& history) {
  uint64_t last = 0;
  for (const Operation& operation : history.operations)
    last = std::max(last, operation.end == kUnknownEnd ? operation.start : operation.end);
  for (Operation& operation : history.operations) {
    if (operation.end != kUnknownEnd) continue;
    if (!operation.phrase.is_write)
      return refuse_operation(operation,
                              "a read that timed out has no result and constrains nothing; leave it out");
    for (const Operation& other : history.operations)
      if (other.process == operation.process && other.start > operation.start)
        return refuse_operation(other,
                                concat(history.processes[other.process],
                                       " continues after a write that timed out, and that may still take "
                                       "effect; give its later operations to a new process"));
    operation.has_timed_out = true;
    operation.end = (last / kTimeUnit + 1) * kTimeUnit;
    history.warn(
        "a write that timed out may take effect at any later time, or never; placing it last is the same as "
        "never");
  }
  return {};
}

/// Checks the times, and sorts the operations.
Result<void> order_operations(History& history, bool is_table) {
  std::vector<Operation>& operations = history.operations;
  if (operations.empty())
    return fail("there are no operations; type them like P1: write(x,1) 0-2 or P1: W(x)a");
  history.timing = operations[0].timing;
  for (const Operation& operation : operations)
    if (operation.timing != history.timing)
      return refuse_operation(operation,
                              "only some operations have a start and an end, or they are given in two ways; "
                              "give them for all, as in 0-2 or |--Wx1--|, or for none");
  if (Result<void> ended = end_timed_out_writes(history); !ended) return ended;
  if (history.timing == Timing::none) assign_columns(operations, is_table);
  sort_processes(history);
  sort_items(operations, [](const Operation& a, const Operation& b) {
    return a.process != b.process ? a.process < b.process : a.invoked() < b.invoked();
  });
  for (size_t i = 0; i < operations.size(); ++i) {
    const Operation& operation = operations[i];
    if (i > 0 && operations[i - 1].process == operation.process &&
        operations[i - 1].returned() >= operation.invoked())
      return refuse_operation(operation, concat(history.name(i), " overlaps its ", history.label(i - 1),
                                                "; change the times, or give one to another process"));
    for (const Operation& other : operations) {
      if (history.timing == Timing::none || other.process == operation.process) continue;
      if (other.end == operation.start && other.returned() < operation.invoked())
        history.warn("an operation that ends exactly when another starts comes before it");
    }
  }
  return {};
}

}  // namespace

uint32_t intern(std::vector<std::string>& names, const std::string& name) {
  uint32_t at = 0;
  while (at < names.size() && names[at] != name) ++at;
  if (at == names.size()) names.push_back(name);
  return at;
}

std::string History::label(size_t operation) const {
  const auto& [is_write, style, variable, value, process, is_append] = operations[operation].phrase;
  if (is_append) return concat("append(", variable, variable.empty() ? "" : ",", value, ")");
  if (variable.empty()) return is_write ? concat("write(", value, ")") : concat("read()=", value);
  if (style == Style::compact && is_ascii_digit(value[0]))
    return concat(is_write ? "W" : "R", variable, value);
  if (style == Style::compact || style == Style::letter)
    return concat(is_write ? "W(" : "R(", variable, ")", value);
  return is_write ? concat("write(", variable, ",", value, ")") : concat("read(", variable, ")=", value);
}

std::string History::name(size_t operation) const {
  return concat(processes[operations[operation].process], "'s ", label(operation));
}

std::string History::variable_name(size_t variable) const {
  return variables[variable].empty() ? "the register" : variables[variable];
}

bool History::have_same_value(size_t a, size_t b) const {
  const Operation &first = operations[a], &second = operations[b];
  return first.variable == second.variable && first.phrase.value == second.phrase.value;
}

bool History::has_appends() const {
  return std::any_of(operations.begin(), operations.end(),
                     [](const Operation& one) { return one.phrase.is_append; });
}

void History::warn(std::string_view text) {
  if (warning.find(text) == std::string::npos) append_item(warning, "; ", text);
}

Result<History> read_history(std::string_view text) {
  Result<History> draft = translate_history(text);
  if (!draft) return draft;
  Result<History> history = parse_plain_history(plain_lines(*draft));
  if (!history) return history;
  // The answers depend only on the plain notation. The draft says how to draw it, and where it was typed.
  for (size_t i = 0; i < draft->operations.size(); ++i) {
    const Operation& typed = draft->operations[i];
    Operation& operation = history->operations[i];
    operation.phrase.style = typed.phrase.style;
    operation.line = typed.line;
    operation.timing = typed.timing;
    if (typed.timing == Timing::none)
      std::tie(operation.start, operation.end) = std::tie(typed.start, typed.end);
  }
  history->warning = draft->warning;
  history->skipped = draft->skipped;
  history->doubts = draft->doubts;
  return order_operations(*history, draft->is_table).map([&] { return std::move(*history); });
}

std::vector<std::string> plain_lines(const History& history) {
  // A word may look like the beginning of an operation.
  const auto in_quotes_if_needed = [](const std::string& value) {
    const notation::Line line = notation::tokenize(value).at(0);
    Cursor cursor{&line};
    return take_value(cursor, true) == value ? value : concat("\"", value, "\"");
  };
  std::vector<std::string> lines;
  lines.reserve(history.variables.size());
  for (size_t i = 0; i < history.variables.size(); ++i)
    lines.push_back(concat("initially ", history.variables[i].empty() ? "value" : history.variables[i], " = ",
                           in_quotes_if_needed(history.initial_values[i])));
  std::sort(lines.begin(), lines.end());
  for (size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& operation = history.operations[i];
    const OperationPhrase& phrase = operation.phrase;
    const std::string value = in_quotes_if_needed(phrase.value);
    if (i == 0 || history.operations[i - 1].process != operation.process)
      lines.push_back(history.processes[operation.process] + ":");
    const std::string variable = phrase.variable.empty() ? "" : in_quotes_if_needed(phrase.variable);
    lines.back() += phrase.is_write ? concat(phrase.is_append ? " append(" : " write(", variable,
                                             variable.empty() ? "" : ",", value, ")")
                                    : concat(" read(", variable, ")=", value);
    if (operation.timing != Timing::none)
      lines.back() +=
          concat(" ", time_text(operation.start), "-",
                 operation.has_timed_out || operation.end == kUnknownEnd ? "?" : time_text(operation.end));
  }
  return lines;
}

Diagram draw_history(const History& history) {
  Diagram diagram;
  for (const std::string& name : history.processes) diagram.rows.push_back({name});
  // An edge is twice a time. An operation that takes no time ends at the odd edge after its start.
  std::vector<uint64_t> edges;
  bool is_whole = history.timing == Timing::numbers;
  for (const Operation& operation : history.operations) {
    place_edge(edges, operation.start * 2);
    place_edge(edges, operation.end * 2 + (operation.start == operation.end ? 1 : 0));
  }
  for (const uint64_t edge : edges) is_whole = is_whole && edge % (2 * kTimeUnit) == 0;
  if (is_whole && edges.back() - edges[0] <= kMaxScale * 2 * kTimeUnit)
    for (uint64_t edge = edges[0]; edge < edges.back(); edge += 2 * kTimeUnit) place_edge(edges, edge);
  std::vector<std::string> values;
  for (const Operation& operation : history.operations)
    if (operation.phrase.is_write && !operation.has_initial_value) intern(values, operation.phrase.value);
  for (const Operation& operation : history.operations) {
    const bool is_instant = operation.start == operation.end;
    uint32_t begin = place_edge(edges, operation.start * 2);
    if (!is_instant && edges[begin + 1] == edges[begin] + 1) ++begin;
    diagram.items.push_back({operation.process, begin,
                             place_edge(edges, operation.end * 2 + (is_instant ? 1 : 0)),
                             history.label(diagram.items.size()),
                             operation.has_initial_value ? 0 : intern(values, operation.phrase.value) + 1});
  }
  if (history.timing == Timing::none) return diagram;
  diagram.axis_title = "time";
  for (const uint64_t edge : edges)
    diagram.axis.push_back(history.timing == Timing::numbers && edge % 2 == 0 ? time_text(edge / 2) : "");
  if (std::any_of(history.operations.begin(), history.operations.end(),
                  [](const Operation& one) { return one.has_timed_out; }))
    diagram.axis.back() = "?";
  return diagram;
}

}  // namespace paxoscope::solve::history
