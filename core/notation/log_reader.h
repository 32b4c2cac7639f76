// Reads initial logs with what the caller knows about the text.
#pragma once

#include "world/initial_logs.h"

namespace paxoscope {

struct LogDialect {
  /// The text describes acceptors of a single value. "(2, x)" is then an accepted proposal rather than an
  /// entry with a command, and the acceptors need no names.
  bool single_value = false;
  /// The text is being typed, and no saved file depends on its meaning. The remark in "S1 (down): 1" then
  /// counts, a heading that skips an index moves the entries, and there are warnings for ignored commands and
  /// renumbered ballots.
  bool is_new_text = false;
};

/// A step of a typed history such as "p3 a3x p5". The log has only the state after the last one.
struct AcceptorStep {
  size_t log = 0;  ///< The position of the acceptor in ParsedLogs::logs.
  uint32_t ballot = 0;
  std::string value = {};  ///< Empty for a promise.
};

/// If `steps` is not null, it receives the steps in the order of the text.
ParsedLogs parse_initial_lines(std::span<const std::string_view> lines, LogDialect dialect,
                               std::vector<AcceptorStep>* steps = nullptr);

}  // namespace paxoscope
