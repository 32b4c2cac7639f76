// An assignment's initial logs as lines of text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "world/initial_logs.h"

namespace paxoscope::assignment {

/// The most lines of initial logs that a link holds.
inline constexpr size_t kMaxLogItems = 16;

ParsedLogs parse_log_lines(const std::vector<std::string>& lines);

/// Returns the lines that a link stores for the typed `text`. A link has no tabs and few lines, so a table
/// that depends on either becomes one plain line per log. Text with a mistake keeps its lines as typed.
std::vector<std::string> log_lines_for_link(std::string_view text);

/// Fails if the lines have a second reading, and shows the plain form of the first. Use it only on newly
/// typed logs, because a link or a saved assignment keeps the reading that its students had.
Result<void> check_logs_are_unambiguous(const std::vector<std::string>& lines);

}  // namespace paxoscope::assignment
