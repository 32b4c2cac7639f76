// Writes typed logs, acceptors and Paxos messages in the plain notation.
#pragma once

#include "solve/typed_servers.h"

namespace paxoscope::solve::servers {

/// Returns Solution::plain. With `has_indexes`, each entry is written as index.term.
std::vector<std::string> plain_lines(const TypedServers& typed, bool has_indexes);
/// Returns "prepare(5)" or "accept(5, x)". `value` is empty for the former.
std::string request_text(uint32_t ballot, const std::string& value);
/// Returns "Q -> K, L: accept(5, x)" or "K is down".
std::string message_text(const TypedServers& typed, const PaxosMessage& message);

}  // namespace paxoscope::solve::servers
