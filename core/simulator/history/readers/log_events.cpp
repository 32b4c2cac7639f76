// Jepsen's history.txt, and the same lines inside a log such as jepsen.log.
#include <algorithm>
#include <charconv>
#include <optional>

#include "base/ascii.h"
#include "base/words.h"
#include "history/readers/edn_parser.h"
#include "history/readers/event.h"
#include "history/readers/workload.h"

namespace paxoscope::histories {

namespace {

/// The columns of a line that describes a client's event, or a nemesis event.
struct LogColumns {
  std::string_view prefix;  ///< What a logger wrote before the process.
  std::string_view process, type, f;
  std::string_view rest;  ///< The value, and possibly an error after it.
};

bool is_process_column(std::string_view column) {
  return column == ":nemesis" || (!column.empty() && column.size() < 19 &&
                                  column.find_first_not_of("0123456789") == std::string_view::npos);
}

std::optional<LogColumns> find_columns(std::string_view line) {
  LogColumns columns;
  const char* const start = line.data();
  for (columns.process = take_field(line, " \t"); !line.empty(); columns.process = columns.type) {
    columns.type = take_field(line, " \t");
    const std::string_view type = columns.type;
    if (type == ":invoke" || type == ":ok" || type == ":fail" || type == ":info") {
      columns.rest = line;
      columns.f = take_field(columns.rest, " \t");
      // An event with a damaged process column is not skipped: losing a completion could hide a violation.
      if (columns.f.starts_with(':') &&
          (is_process_column(columns.process) || find_operation_type(columns.f.substr(1)) != nullptr))
        return columns;
    }
    columns.prefix = {start, static_cast<size_t>(columns.process.data() - start) + columns.process.size()};
  }
  return std::nullopt;
}

/// Returns `prefix` from its time of day on, or from the date before that. It is empty if there is no time.
std::string_view logged_time(std::string_view prefix) {
  const auto has_shape = [prefix](size_t at, std::string_view shape) {
    const std::string_view text = prefix.substr(at, shape.size());
    return std::equal(shape.begin(), shape.end(), text.begin(), text.end(),
                      [](char wanted, char c) { return wanted == '0' ? is_ascii_digit(c) : wanted == c; });
  };
  for (size_t at = 0; at < prefix.size(); ++at)
    if (has_shape(at, "0000-00-00") || has_shape(at, "00:00:00")) return prefix.substr(at);
  return {};
}

Result<Event> event_of_columns(const LogColumns& columns, uint32_t line) {
  if (!is_process_column(columns.process))
    return fail_at(
        line, concat("expected a process number before ", columns.type, ", found ", quote(columns.process)));
  Event event{Value::object(), line};
  event.fields["type"] = columns.type;
  event.fields["f"] = columns.f;
  if (const std::string_view time = logged_time(columns.prefix); !time.empty()) event.fields["time"] = time;
  if (columns.process == ":nemesis") {
    event.fields["process"] = columns.process;
    return event;
  }
  int64_t process = 0;
  std::from_chars(columns.process.data(), columns.process.data() + columns.process.size(), process);
  event.fields["process"] = process;
  // The value of a failed or indeterminate operation is not used, and is often free text.
  if (columns.type == ":fail" || columns.type == ":info") return event;
  if (columns.rest.find_first_not_of(" \t") == std::string_view::npos) return event;
  TextInput rest(columns.rest);
  Result<Value> value = EdnParser(rest).parse();
  if (!value) return fail_at(line, value.error().text);
  event.fields["value"] = std::move(*value);
  return event;
}

/// Reads one line, keeping at most one byte more than an event may have.
void read_log_line(TextInput& input, std::string& text) {
  text.clear();
  for (int c = input.get(); c != '\n' && c != TextInput::kEnd; c = input.get())
    if (text.size() <= kMaxEventBytes) text += static_cast<char>(c);
}

/// Removes the colour codes that a logger adds when it writes to a terminal.
void strip_colour_codes(std::string& text) {
  size_t kept = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    const bool escape = text[at] == '\x1b' && text[at + 1] == '[';
    const size_t end = escape ? text.find_first_not_of("0123456789;", at + 2) : std::string::npos;
    if (end != std::string::npos && text[end] == 'm')
      at = end;
    else
      text[kept++] = text[at];
  }
  text.resize(kept);
}

/// Turns the no-break spaces of text copied from a web page into spaces, up to the first quoted string. Its
/// event would otherwise be skipped as an unrelated line.
void replace_no_break_spaces(std::string& text) {
  constexpr std::string_view kNoBreakSpace = "\xC2\xA0";
  const size_t end = text.find('"');
  for (size_t at = text.find(kNoBreakSpace); at < end; at = text.find(kNoBreakSpace, at))
    text[at] = text[at + 1] = ' ';
}

/// Whether Jepsen's analysis starts at this line. Its report repeats events, without the logger's prefix.
bool starts_analysis(std::string_view line) {
  return line.find("Run complete, writing") != std::string_view::npos ||
         line.find("Linearizable prefix was") != std::string_view::npos;
}

}  // namespace

Result<void> read_log_events(TextInput& input, const EventSink& sink) {
  std::string text;
  bool any_event = false;
  bool in_analysis = false;
  while (input.peek() != TextInput::kEnd) {
    const uint32_t line = input.line();
    read_log_line(input, text);
    const bool too_large = text.size() > kMaxEventBytes;
    strip_colour_codes(text);
    replace_no_break_spaces(text);
    const std::optional<LogColumns> columns = find_columns(text);
    if (!columns) {
      in_analysis = in_analysis || (any_event && starts_analysis(text));
      continue;
    }
    if (in_analysis && columns->prefix.empty()) continue;
    if (in_analysis)
      return fail_at(line, "a second test run starts here; split the log into one file per run");
    if (too_large) return fail_at(line, event_too_large_message());
    Result<Event> event = event_of_columns(*columns, line);
    if (!event) return tl::unexpected<Error>(event.error());
    if (auto taken = sink(std::move(*event)); !taken) return taken;
    any_event = true;
  }
  return {};
}

}  // namespace paxoscope::histories
