#include "assignment/log_lines.h"

#include "base/plain_line.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/translator/log_reader.h"

namespace paxoscope::assignment {

ParsedLogs parse_log_lines(const std::vector<std::string>& lines) {
  return parse_initial_lines(std::vector<std::string_view>(lines.begin(), lines.end()));
}

std::vector<std::string> log_lines_for_link(std::string_view text) {
  std::vector<std::string> lines = split_at(text, '\n');
  const ParsedLogs typed = parse_log_lines(lines);
  if (!typed.error.empty()) return lines;
  // The text determines the assignment's ID, so it stays as typed if it keeps its meaning.
  for (std::string& line : lines) line = plain_line(WordReader(line).rest());
  std::erase(lines, "");
  const ParsedLogs stored = parse_log_lines(lines);
  if (lines.size() <= kMaxLogItems && stored.error.empty() && stored.logs == typed.logs) return lines;
  lines.clear();
  for (const InitialLog& log : typed.logs) lines.push_back(format_initial_log(log, typed.logs));
  return lines;
}

Result<void> check_logs_are_unambiguous(const std::vector<std::string>& lines) {
  const ParsedLogs parsed = parse_log_lines(lines);
  if (parsed.warning.empty()) return {};
  std::string plain;
  for (const InitialLog& log : parsed.logs)
    append_item(plain, ", ", "'", format_initial_log(log, parsed.logs), "'");
  return fail(concat("Initial logs: ", parsed.warning,
                     ". To confirm this reading, write one log on each line: ", plain, "."));
}

}  // namespace paxoscope::assignment
