// Reads typed logs, and describes the result in one line.
#pragma once

#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "notation/translator/log_reader.h"
#include "view/observation.h"
#include "world/initial_logs.h"

namespace paxoscope::test::read_logs {

/// Returns the logs as "A=S1: 1 1; …", or the error. It also checks that they can be written and read again.
inline std::string read_texts(const std::vector<std::string_view>& texts) {
  const ParsedLogs parsed = parse_initial_lines(texts);
  if (!parsed.error.empty()) return concat("line ", parsed.error_line + 1, ": ", parsed.error);
  std::string result;
  std::vector<std::string> written;
  for (const InitialLog& log : parsed.logs) {
    written.push_back(format_initial_log(log, parsed.logs));
    result += concat(result.empty() ? "" : "; ", log.name.empty() ? "" : server_label(log.server) + "=",
                     format_initial_log(log, parsed.logs));
  }
  const ParsedLogs again = parse_initial_lines(std::vector<std::string_view>(written.begin(), written.end()));
  CHECK_MESSAGE((again.error.empty() && again.logs == parsed.logs), result);
  return result;
}

/// Reads `text` line by line, as the Setup panel does.
inline std::string read(std::string_view text) {
  std::vector<std::string_view> lines;
  for (size_t begin = 0; begin <= text.size(); begin += lines.back().size() + 1)
    lines.push_back(text.substr(begin, text.find('\n', begin) - begin));
  return read_texts(lines);
}

}  // namespace paxoscope::test::read_logs
