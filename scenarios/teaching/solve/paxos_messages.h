// Reads a Paxos question that lists the proposers' messages, as in "Q -> K, L: accept(5, oak)".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "notation/log_reader.h"

namespace paxoscope::solve::servers {

/// A Prepare or an Accept that reaches some acceptors, or an acceptor's crash.
struct PaxosMessage {
  std::string sender = {};             ///< Empty for a crash.
  std::vector<size_t> receivers = {};  ///< Positions in ParsedLogs::logs.
  uint32_t ballot = 0;
  std::string value = {};  ///< Empty for a Prepare.
  size_t steps_end = 0;  ///< The number of steps up to and including its own. A crashed receiver takes none.
  uint32_t line = 0;

  [[nodiscard]] bool is_crash() const { return sender.empty(); }
};

/// What a question about logs or acceptors says.
struct ServerText {
  ParsedLogs parsed = {};
  LogReading reading = {};
  std::vector<PaxosMessage> messages = {};
};

/// Returns whether any line has a sender, a receiver, and a Prepare or an Accept.
bool has_paxos_messages(std::string_view text);
/// Delivers the messages in the order of the text, and returns the acceptors' steps and final states.
Result<ServerText> read_paxos_messages(std::string_view text);

}  // namespace paxoscope::solve::servers
