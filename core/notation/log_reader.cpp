#include "notation/log_reader.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "notation/log_layout.h"
#include "notation/log_parser.h"
#include "notation/log_settings.h"
#include "notation/log_tuples.h"

namespace paxoscope {
namespace log_syntax {
namespace {

std::vector<std::string_view> rewritten(std::span<const std::string_view> lines, TextPool& pool,
                                        std::string (*rewrite)(std::string_view)) {
  std::vector<std::string_view> result(lines.begin(), lines.end());
  for (std::string_view& line : result) line = pool.emplace_front(rewrite(line));
  return result;
}

/// Returns what `lines` have besides the `understood` words, comments and empty cells.
std::vector<notation::SkippedText> other_text(std::span<const Line> lines,
                                              const std::set<uint32_t>& understood) {
  std::vector<notation::SkippedText> skipped;
  for (const Line& line : lines) {
    std::string words;
    bool is_whole_line = true;
    for (const Token& token : line.tokens) {
      if (understood.contains(token.id))
        is_whole_line = false;
      else if (!is_rule(token.text) && token.keyword != Keyword::nothing && token.text != "NA")
        append_item(words, " ", token.text);
    }
    if (words.empty() || line.is_comment) continue;
    if (is_whole_line) words = line.text;
    std::replace(words.begin(), words.end(), '\t', ' ');
    skipped.push_back({static_cast<uint32_t>(line.place.text + std::max<size_t>(line.place.line, 1)), words});
  }
  return skipped;
}

/// Returns a command without what may differ between two ways of typing it.
std::string comparable_command(std::string_view command) {
  std::string plain;
  for (command = command.substr(0, command.find_last_not_of('.') + 1); !command.empty();
       command.remove_prefix(1)) {
    if (command.starts_with("<-")) {
      command.remove_prefix(1);
      plain += '=';
    } else if (command[0] != ' ' || (!plain.empty() && is_ascii_alphanumeric(plain.back()) &&
                                     command.size() > 1 && is_ascii_alphanumeric(command[1]))) {
      plain += command[0];
    }
  }
  return plain;
}

ParsedLogs parse_in_dialect(std::span<const std::string_view> texts, LogDialect dialect, TextPool& pool,
                            LogReading& reading) {
  const auto statements_in = [](std::vector<Line> lines) {
    std::erase_if(lines, is_question);
    return lines;
  };
  std::vector<Line> lines;
  Layout layout;
  if (dialect.single_value) {
    lines = tokenize(rewritten(texts, pool, with_empty_tuples), pool);
    layout = name_acceptors(statements_in(lines));
  }
  if (layout.logs.empty()) {
    lines = tokenize(texts, pool);
    layout = find_logs(statements_in(lines), dialect.is_new_text);
  }
  std::set<uint32_t> understood(layout.framing_words.begin(), layout.framing_words.end());
  for (const Line& log : layout.logs)
    for (const Token& token : log.tokens) understood.insert(token.id);
  std::optional<ClusterSize> size;
  if (dialect.is_new_text && !dialect.single_value) size = take_cluster_size(layout.logs);

  reading = {.first_index = layout.first_index};
  ParsedLogs parsed = parse_logs(layout.logs, dialect, reading, understood);
  reading.skipped = other_text(lines, understood);
  if (size && parsed.error.empty() && size->servers != parsed.logs.size()) {
    parsed.error = concat("the text gives ", quantity(size->servers, "server"), ", but ",
                          quantity(parsed.logs.size(), "log"),
                          "; give every server a line, such as 'E:' if its log is empty");
    parsed.error_line = size->place.text;
  }
  return parsed;
}

}  // namespace
}  // namespace log_syntax

ParsedLogs parse_initial_lines(std::span<const std::string_view> lines, LogDialect dialect,
                               LogReading& reading) {
  using namespace log_syntax;
  TextPool pool;
  ParsedLogs parsed = parse_in_dialect(lines, dialect, pool, reading);
  if (parsed.error.empty() || !dialect.single_value) return parsed;
  ParsedLogs again = parse_in_dialect(rewritten(lines, pool, with_usual_keywords), dialect, pool, reading);
  // An earlier line's error can appear only after all lines have been read.
  const bool got_further =
      again.error_line > parsed.error_line || (again.error_line < parsed.error_line && !again.lines.empty() &&
                                               again.lines.back() >= parsed.error_line);
  return again.error.empty() || got_further ? again : parsed;
}

ParsedLogs parse_initial_lines(std::span<const std::string_view> lines, LogDialect dialect) {
  LogReading unused;
  return parse_initial_lines(lines, dialect, unused);
}

ParsedLogs parse_initial_lines(std::span<const std::string_view> lines) {
  return parse_initial_lines(lines, {});
}

Result<void> parse_initial_logs(std::string_view line, std::vector<InitialLog>& logs) {
  std::vector<std::string> earlier;
  earlier.reserve(logs.size());
  for (const InitialLog& log : logs) earlier.push_back(format_initial_log(log, logs));
  std::vector<std::string_view> lines(earlier.begin(), earlier.end());
  lines.push_back(line);
  ParsedLogs parsed = parse_initial_lines(lines);
  if (!parsed.error.empty()) return fail(parsed.error);
  logs = std::move(parsed.logs);
  return {};
}

std::optional<CommandConflict> find_command_conflict(std::span<const InitialLog> logs,
                                                     std::span<const TypedCommand> commands,
                                                     std::string_view epoch) {
  for (size_t later = 0; later < commands.size(); ++later)
    for (const TypedCommand& a : commands.first(later)) {
      const TypedCommand& b = commands[later];
      const uint32_t term = logs[a.log].terms[a.index - 1];
      if (a.index != b.index || logs[b.log].terms[b.index - 1] != term ||
          log_syntax::comparable_command(a.text) == log_syntax::comparable_command(b.text))
        continue;
      return CommandConflict{logs[b.log].server,
                             concat("Log Matching: a leader creates one entry for an index in its ", epoch,
                                    ", but the entry of ", epoch, " ", term, " at index ", a.index, " is ",
                                    a.text, " at ", typed_name(logs, logs[a.log].server), " and ", b.text,
                                    " at ", typed_name(logs, logs[b.log].server))};
    }
  return std::nullopt;
}

}  // namespace paxoscope
