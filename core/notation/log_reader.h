// Reads initial logs with what the caller knows about the text.
#pragma once

#include "notation/skipped_text.h"
#include "world/initial_logs.h"

namespace paxoscope {

struct LogDialect {
  /// The text describes acceptors of a single value. "(2, x)" is then an accepted proposal rather than an
  /// entry with a command, and the acceptors need no names.
  bool single_value = false;
  /// The text is being typed, and no saved file depends on its meaning. The remark in "S1 (down): 1" then
  /// counts, a heading that skips an index moves the entries, "N = 3" is no server, and a value such as
  /// "down" needs quotes.
  bool is_new_text = false;
};

/// A step of a typed history such as "p3 a3x p5". The log has only the state after the last one.
struct AcceptorStep {
  size_t log = 0;  ///< The position of the acceptor in ParsedLogs::logs.
  uint32_t ballot = 0;
  std::string value = {};    ///< Empty for a promise.
  bool is_rejected = false;  ///< It is a message that the acceptor's promise forbids, so it changed nothing.
};

/// The "x=1" of the entry "2:x=1".
struct TypedCommand {
  size_t log = 0;
  size_t index = 0;
  std::string text = {};
};

/// What the text says besides its ParsedLogs.
struct LogReading {
  std::vector<AcceptorStep> steps = {};  ///< In the order of the text.
  std::vector<TypedCommand> commands = {};
  std::vector<notation::SkippedText> skipped = {};
  /// The index at which the typed entries begin. Every log has entries of term 1 before it.
  uint32_t first_index = 1;
};

ParsedLogs parse_initial_lines(std::span<const std::string_view> lines, LogDialect dialect,
                               LogReading& reading);
ParsedLogs parse_initial_lines(std::span<const std::string_view> lines, LogDialect dialect);

struct CommandConflict {
  ServerId server = 0;  ///< The later of the two in the text.
  std::string text;     ///< "Log Matching: …", without a full stop.
};
/// Finds two entries that have the same index and term, but different commands. `epoch` is the protocol's
/// word for a term. The text must have been read without an error.
std::optional<CommandConflict> find_command_conflict(std::span<const InitialLog> logs,
                                                     std::span<const TypedCommand> commands,
                                                     std::string_view epoch);

}  // namespace paxoscope
