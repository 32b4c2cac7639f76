// The strict parser of histories. It reads the plain notation of notation.md, and nothing else.
#include "base/text.h"
#include "base/words.h"
#include "notation/tokens.h"
#include "solve/plain/typed_history.h"

namespace paxoscope::solve::history {
namespace {

/// Reads "write(x,1)", "append(x,1)" or "read(x)=1", and its times. The unnamed register has no x.
Result<void> parse_operation(notation::Cursor& cursor, Operation& operation) {
  OperationPhrase& phrase = operation.phrase;
  phrase = {.is_write = !cursor.peek().is("read"), .is_append = cursor.peek().is("append")};
  if (!cursor.take("write append read") || !cursor.take("(")) return cursor.expected("an operation");
  phrase.variable = cursor.take_word(", )");
  if (phrase.is_write && cursor.take(",")) phrase.value = cursor.take_word(")");
  if (phrase.is_write && phrase.value.empty()) phrase.value.swap(phrase.variable);
  if (!cursor.take(")")) return cursor.expected("a closing bracket");
  if (!phrase.is_write && cursor.take("=")) phrase.value = cursor.take_word("");
  if (phrase.value.empty()) return cursor.expected("a value");
  if (cursor.peek().kind != notation::TokenKind::number) return {};
  const std::optional<uint64_t> start = parse_time(cursor.take_word("-"));
  if (!cursor.take("-")) return cursor.expected("a start and an end");
  const std::optional<uint64_t> end = cursor.take("?") ? kUnknownEnd : parse_time(cursor.take_word());
  if (!start || !end || *end < *start) return cursor.expected("a start and an end");
  operation.timing = Timing::numbers;
  operation.start = *start;
  operation.end = *end;
  return {};
}

}  // namespace

std::optional<uint64_t> parse_time(std::string_view text) {
  const std::optional<uint64_t> whole = read_number(take_until(text, '.'), 999'999'999'999);
  const std::optional<uint64_t> fraction = read_number(concat(text, "000000").substr(0, 6), kTimeUnit);
  return whole && fraction && text.size() <= 6 ? std::optional(*whole * kTimeUnit + *fraction) : std::nullopt;
}

Result<History> parse_plain_history(std::span<const std::string> lines) {
  History history;
  std::vector<std::string> initialized, initial_values;
  for (const std::string& text : lines) {
    const notation::Line line = notation::tokenize_line(text);
    notation::Cursor cursor{&line};
    if (cursor.take("initially")) {
      initialized.push_back(cursor.take_word("="));
      initial_values.push_back(cursor.take("=") ? cursor.take_word("") : "");
      if (initial_values.back().empty() || !cursor.done()) return cursor.expected("KEY = VALUE");
      continue;
    }
    const std::string process = cursor.take_word(":");
    if (process.empty() || !cursor.take(":")) return cursor.expected("a process and a colon");
    while (!cursor.done()) {
      Operation& operation =
          history.operations.emplace_back(Operation{.process = intern(history.processes, process)});
      if (const Result<void> parsed = parse_operation(cursor, operation); !parsed)
        return fail(parsed.error().text);
      const std::string& variable = operation.phrase.variable;
      operation.variable = intern(history.variables, variable);
      const uint32_t given = intern(initialized, variable.empty() ? "value" : variable);
      initial_values.resize(initialized.size(), "0");
      history.initial_values.resize(history.variables.size(), initial_values[given]);
      operation.has_initial_value = operation.phrase.value == initial_values[given];
    }
  }
  return history;
}

}  // namespace paxoscope::solve::history
