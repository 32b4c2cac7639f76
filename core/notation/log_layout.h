// The second stage of reading initial logs: it finds the logs among titles, bullets, tables and wrapped
// lines. The third stage is log_parser.h.
#pragma once

#include <vector>

#include "notation/log_words.h"

namespace paxoscope::log_syntax {

/// The ways to read an entry such as "3.2". A user chooses one by typing its name before the logs.
enum class EntryNumbering : uint8_t { index_term, term_index, term_nth };
inline constexpr std::string_view kNumberingNames[] = {"index.term", "term.index", "term.nth"};
std::optional<EntryNumbering> numbering_named(std::string_view word);

struct Layout {
  /// The lines that hold logs. Each begins with a server or a numbering, unless it is wrong or has an error.
  std::vector<Line> logs = {};
  std::vector<uint32_t> framing_words =
      {};  ///< The Token::id of each list marker and each word of a heading.
  uint32_t first_index = 1;
};

/// A line is dropped only if it cannot be a log. See LogDialect for `is_new_text`.
Layout find_logs(std::vector<Line> lines, bool is_new_text);

}  // namespace paxoscope::log_syntax
