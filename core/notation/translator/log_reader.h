// Reads logs or acceptors: the translator turns the text into the plain notation, and the parser reads that.
#pragma once

#include "notation/state_parser.h"

namespace paxoscope {

/// For acceptors, "(2, x)" is an accepted proposal rather than an entry with a command, and names are
/// optional.
enum class StateSubject : uint8_t { logs, acceptors };

inline StateSubject state_subject_of(const ProtocolInfo& protocol) {
  return protocol.supports.initial_acceptors ? StateSubject::acceptors : StateSubject::logs;
}

/// Reads what a user types into Solve or Setup. Of two readings, it keeps a plausible one, and warns.
ParsedLogs read_typed_state(std::string_view text, StateSubject subject, LogReading& reading);
/// Reads the texts of a scenario or an assignment. These must go on working, so a line with two readings
/// keeps the one that it has always had, and gets a warning.
ParsedLogs read_stored_state(std::span<const std::string_view> texts, StateSubject subject,
                             LogReading& reading);

/// Makes a decidedIdx an error. Only Solve reads it, because a run starts with nothing decided.
void refuse_decided_indexes(ParsedLogs& parsed, const LogReading& reading);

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
