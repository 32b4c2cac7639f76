// The strict parser of logs, acceptors and Paxos messages. It reads the plain notation of notation.md, and
// nothing else.
#pragma once

#include "notation/doubt.h"
#include "world/initial_logs.h"

namespace paxoscope {

/// A request that an acceptor has received. Its log has only the state after the last one.
struct AcceptorStep {
  size_t log = 0;  ///< The position of the acceptor in ParsedLogs::logs.
  uint32_t ballot = 0;
  std::string value = {};    ///< Empty for a Prepare.
  bool is_rejected = false;  ///< The acceptor's promise forbids it, so it changed nothing.
};

/// A Prepare or an Accept that reaches some acceptors, or an acceptor's crash.
struct PaxosMessage {
  std::string sender = {};             ///< Empty for a crash.
  std::vector<size_t> receivers = {};  ///< Positions in ParsedLogs::logs.
  uint32_t ballot = 0;
  std::string value = {};  ///< Empty for a Prepare.
  size_t steps_end = 0;  ///< The number of steps up to and including its own. A crashed receiver takes none.

  [[nodiscard]] bool is_crash() const { return sender.empty(); }
};

/// The "x=1" of the entry "2:x=1".
struct TypedCommand {
  size_t log = 0;
  size_t index = 0;
  std::string text = {};
};

/// What the text says besides its ParsedLogs.
struct LogReading {
  std::vector<AcceptorStep> steps = {};     ///< In the order of the text.
  std::vector<PaxosMessage> messages = {};  ///< If there are any, the steps are in their order.
  std::vector<TypedCommand> commands = {};
  std::vector<uint32_t> decided = {};  ///< Each log's decidedIdx, or 0.
  /// The index at which the typed entries begin. Every log has entries of term 1 before it.
  uint32_t first_index = 1;
  // The translator fills in the rest.
  std::vector<notation::SkippedText> skipped = {};
  std::vector<notation::Doubt> doubts = {};  ///< A doubt's line is the position of its text, from 1.
};

/// The result's lines are positions in `lines`.
ParsedLogs parse_plain_state(std::span<const std::string> lines, LogReading& reading);

/// Reads an entry's term. `entry` is all of the entry, if it has more than that.
Result<uint32_t> parse_entry_term(std::string_view text, std::string_view entry = {});
/// Reads "3" as 30, and round 3 of proposer 1, "3.1", as 31. An error names `keyword`.
Result<uint32_t> parse_ballot_in_tenths(std::string_view keyword, std::string_view text);

}  // namespace paxoscope
