// The last stage of reading initial logs: it reads the name, the entries and the state in each line.
#pragma once

#include <set>

#include "notation/log_reader.h"
#include "notation/log_words.h"

namespace paxoscope::log_syntax {

/// Fills in the steps and commands of `reading`, whose first index must be set. It removes the Token::id of
/// each word of a remark from `understood`.
ParsedLogs parse_logs(std::span<const Line> lines, LogDialect dialect, LogReading& reading,
                      std::set<uint32_t>& understood);

}  // namespace paxoscope::log_syntax
