// Reads logs or acceptors: the translator turns the text into the plain notation, and the parser reads that.
#pragma once

#include "notation/state_parser.h"

namespace paxoscope {

/// For acceptors, "(2, x)" is an accepted proposal rather than an entry with a command, and names are
/// optional.
enum class StateSubject : uint8_t { logs, acceptors };

/// Says how to type what a skipped sentence states about a cluster.
inline constexpr std::string_view kStateAdvice =
    "give every server a line, such as 'E: empty' or 'E: 1 1 down'";

inline StateSubject state_subject_of(const ProtocolInfo& protocol) {
  return protocol.supports.initial_acceptors ? StateSubject::acceptors : StateSubject::logs;
}

/// Reads logs such as "A: 1 1 2", "S1: [1.1, 2.1] term 3 voted S2" or "A: promised 5 accepted 3 x". The lines
/// are read together, because a name's letter depends on the other names. The manual's page on Setup has the
/// whole syntax.
ParsedLogs parse_initial_lines(std::span<const std::string_view> lines);
/// Appends the logs in `line` to `logs`. An error changes nothing.
Result<void> parse_initial_logs(std::string_view line, std::vector<InitialLog>& logs);

/// Reads what a user types into Solve or Setup. Of two readings, it keeps a plausible one, and reports it
/// both in LogReading::doubts and as a warning.
ParsedLogs read_typed_state(std::string_view text, StateSubject subject, LogReading& reading);
/// Reads the texts of a scenario or an assignment. Links and saved work must go on working, so a line with
/// two readings keeps the one that it has always had, and is reported in the same way.
ParsedLogs read_stored_state(std::span<const std::string_view> texts, StateSubject subject,
                             LogReading& reading);

/// Adds a doubt if a command has different ballots at one index, which Multi-Paxos would take for different
/// values. `lines` is as in ParsedLogs.
void doubt_repeated_commands(std::span<const InitialLog> logs, std::span<const size_t> lines,
                             LogReading& reading);
/// Makes the first doubt about a cluster's setup an error, including one about skipped text. A text that is
/// exactly what format_initial_log() writes is in no doubt, so that every saved setup can be read again.
void refuse_doubts(ParsedLogs& parsed, const LogReading& reading, std::span<const std::string_view> texts);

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
