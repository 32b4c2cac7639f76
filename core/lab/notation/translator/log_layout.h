// The second stage of translating logs: it finds the logs among titles, bullets, tables and wrapped
// lines. The third stage is log_translator.h.
#pragma once

#include <vector>

#include "notation/translator/log_words.h"

namespace paxoscope::log_syntax {

/// The ways to read an entry such as "3.2". A user chooses one by typing its name before the logs.
enum class EntryNumbering : uint8_t { index_term, term_index, term_nth };
inline constexpr std::string_view kNumberingNames[] = {"index.term", "term.index", "term.nth"};
std::optional<EntryNumbering> numbering_named(std::string_view word);

struct Layout {
  /// The lines that hold logs. Each begins with a server or a numbering, unless it is wrong or has an error.
  std::vector<Row> logs = {};
  std::vector<uint32_t> framing_words = {};  ///< The Word::id of each list marker and each word of a heading.
  uint32_t first_index = 1;
  std::optional<std::pair<uint32_t, Place>> size = {};  ///< The number of servers, if a line gives it.
};

/// A line is dropped only if it cannot be a log.
Layout find_logs(std::vector<Row> lines);

}  // namespace paxoscope::log_syntax
