#include "notation/translator/log_reader.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/translator/log_translator.h"
#include "notation/translator/log_tuples.h"
#include "notation/translator/typed_spellings.h"

namespace paxoscope {
namespace log_syntax {
namespace {

std::vector<std::string_view> rewritten(std::span<const std::string_view> lines, TextPool& pool,
                                        std::string (*rewrite)(std::string_view)) {
  std::vector<std::string_view> result(lines.begin(), lines.end());
  for (std::string_view& line : result) line = pool.emplace_front(rewrite(line));
  return result;
}

/// Returns what `rows` have besides the `understood` words, comments and empty cells.
std::vector<notation::SkippedText> other_text(std::span<const Row> rows,
                                              const std::set<uint32_t>& understood) {
  std::vector<notation::SkippedText> skipped;
  for (const Row& row : rows) {
    std::string words;
    bool is_whole_line = true;
    for (const Word& word : row.words) {
      if (understood.contains(word.id))
        is_whole_line = false;
      else if (!is_rule(word.text) && word.keyword != Keyword::nothing && word.text != "NA")
        append_item(words, " ", word.text);
    }
    if (words.empty() || row.is_comment) continue;
    if (is_whole_line) words = row.text;
    skipped.push_back({static_cast<uint32_t>(row.place.text + std::max<size_t>(row.place.line, 1)), words});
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

Layout lay_out(std::span<const std::string_view> texts, StateSubject subject, TextPool& pool,
               std::vector<Row>& rows) {
  const auto statements_in = [&](std::span<const std::string_view> some) {
    std::vector<Row> statements = rows = split_into_rows(some, pool);
    std::erase_if(statements, is_question);
    return statements;
  };
  Layout layout;
  if (subject == StateSubject::acceptors)
    layout = name_acceptors(statements_in(rewritten(texts, pool, with_empty_tuples)));
  return layout.logs.empty() ? find_logs(statements_in(texts)) : layout;
}

void report(ParsedLogs& parsed, const Finding& finding) {
  parsed.error = concat(finding.place.line == 0 ? "" : concat("line ", finding.place.line, " of this text: "),
                        finding.text);
  parsed.error_line = finding.place.text;
}

struct Reading {
  ParsedLogs parsed;
  std::vector<Finding> doubts;
};

/// `prepare` may change the rows before they are translated.
Reading read_state(std::span<const std::string_view> texts, StateSubject subject, void (*prepare)(Layout&),
                   LogReading& reading) {
  TextPool pool;
  const auto read = [&](std::span<const std::string_view> spelled) {
    std::vector<Row> rows;
    Layout layout = lay_out(spelled, subject, pool, rows);
    std::set<uint32_t> understood(layout.framing_words.begin(), layout.framing_words.end());
    for (const Row& log : layout.logs)
      for (const Word& word : log.words) understood.insert(word.id);
    prepare(layout);
    LogTranslation translation = translate_logs(layout, subject, understood);
    reading.skipped = other_text(rows, understood);
    ParsedLogs parsed = parse_plain_state(translation.lines, reading);
    if (translation.error)
      report(parsed, *translation.error);
    else if (!parsed.error.empty())
      report(parsed, {translation.places[parsed.error_line], parsed.error});
    for (size_t& line : parsed.lines) line = translation.places[line].text;
    if (!translation.warning.empty()) append_item(parsed.warning, "; ", translation.warning);
    for (size_t i = 0; i < translation.doubts.size() && i < kMaxServers; ++i)
      append_item(parsed.warning, "; ", translation.doubts[i].text, " (the first is assumed)");
    reading.doubts.clear();
    for (const Finding& doubt : translation.doubts)
      reading.doubts.push_back({static_cast<uint32_t>(doubt.place.text + 1), doubt.text});
    return Reading{std::move(parsed), std::move(translation.doubts)};
  };
  Reading first = read(texts);
  if (first.parsed.error.empty() || subject == StateSubject::logs) return first;
  const LogReading first_reading = reading;
  Reading again = read(rewritten(texts, pool, with_usual_keywords));
  // An earlier line's error can appear only after all lines have been read.
  const ParsedLogs& second = again.parsed;
  const size_t line = first.parsed.error_line;
  const bool got_further = second.error_line > line ||
                           (second.error_line < line && !second.lines.empty() && second.lines.back() >= line);
  if (second.error.empty() || got_further) return again;
  reading = first_reading;
  return first;
}

}  // namespace
}  // namespace log_syntax

ParsedLogs read_typed_state(std::string_view text, StateSubject subject, LogReading& reading) {
  std::vector<std::string_view> lines;
  while (!text.empty()) lines.push_back(take_until(text, '\n'));
  auto [parsed, doubts] = log_syntax::read_state(lines, subject, log_syntax::apply_typed_spellings, reading);
  const auto misread =
      std::find_if(doubts.begin(), doubts.end(), [](const auto& one) { return !one.is_plausible; });
  if (misread != doubts.end() && (parsed.error.empty() || misread->place.text <= parsed.error_line))
    log_syntax::report(parsed, *misread);
  return parsed;
}

ParsedLogs read_stored_state(std::span<const std::string_view> texts, StateSubject subject,
                             LogReading& reading) {
  const auto unchanged = [](log_syntax::Layout&) {};
  ParsedLogs parsed = log_syntax::read_state(texts, subject, unchanged, reading).parsed;
  refuse_decided_indexes(parsed, reading);
  return parsed;
}

void doubt_repeated_commands(std::span<const InitialLog> logs, std::span<const size_t> lines,
                             LogReading& reading) {
  const auto ballot_of = [&](const TypedCommand& command) {
    return logs[command.log].terms[command.index - 1];
  };
  for (const TypedCommand& later : reading.commands)
    for (const TypedCommand& earlier : reading.commands) {
      if (earlier.index != later.index || ballot_of(earlier) >= ballot_of(later) ||
          log_syntax::comparable_command(earlier.text) != log_syntax::comparable_command(later.text))
        continue;
      reading.doubts.push_back({static_cast<uint32_t>(lines[later.log] + 1),
                                concat(quote(later.text), " has the ballots ", ballot_of(earlier), " and ",
                                       ballot_of(later), " at index ", later.index,
                                       ", which would count as different values; give one value the same ",
                                       "number in every log, and write a later acceptance as in '",
                                       typed_name(logs, logs[later.log].server), ": ", ballot_of(earlier),
                                       ":", later.text, " accepted ", ballot_of(later), "'")});
      return;
    }
}

void refuse_doubts(ParsedLogs& parsed, const LogReading& reading, std::span<const std::string_view> texts) {
  if (!parsed.error.empty()) return;
  std::vector<notation::Doubt> doubts = reading.doubts;
  std::vector<std::string> names;
  for (size_t i = 0; i < parsed.logs.size(); ++i) {
    names.push_back(typed_name(parsed.logs, parsed.logs[i].server));
    if (texts[parsed.lines[i]] == format_initial_log(parsed.logs[i], parsed.logs))
      std::erase_if(doubts, [&](const notation::Doubt& doubt) { return doubt.line == parsed.lines[i] + 1; });
  }
  notation::doubt_skipped_facts(reading.skipped, names, kStateAdvice, doubts);
  if (doubts.empty()) return;
  const notation::Doubt& first = notation::first_doubt(doubts);
  // Skipped text counts the lines within a text too.
  log_syntax::report(parsed, {{std::min<size_t>(first.line, texts.size()) - 1}, first.text});
}

void refuse_decided_indexes(ParsedLogs& parsed, const LogReading& reading) {
  for (size_t i = 0; i < parsed.logs.size() && parsed.error.empty(); ++i)
    if (reading.decided[i] != 0)
      log_syntax::report(
          parsed,
          {{parsed.lines[i]},
           "remove 'decidedIdx', which only Solve reads for OmniPaxos; a run starts with nothing decided"});
}

ParsedLogs parse_initial_lines(std::span<const std::string_view> lines) {
  LogReading unused;
  return read_stored_state(lines, StateSubject::logs, unused);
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
