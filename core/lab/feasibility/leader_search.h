// Searches for a sequence of leaders that leaves the typed logs, in protocols whose new leader starts from
// one whole log.
//
// A server acts only on messages of its current term, so every run can be reordered term by term. In each
// term a quorum may elect a leader, which appends entries and copies prefixes of its log to any servers.
// "Term" also stands for a ballot or a view.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "feasibility/log_feasibility.h"

namespace paxoscope::leader_search {

/// Identifies a log by a position in History::terms and a length. The term is that of the last entry, or the
/// one in which the log was accepted. A higher value is more up-to-date, and 0 is the initial, empty log.
using LogEnd = uint32_t;

constexpr LogEnd log_end(uint32_t position, uint32_t length) {
  return position << 16 | length;
}
constexpr uint32_t position_of(LogEnd end) {
  return end >> 16;
}
constexpr uint32_t length_of(LogEnd end) {
  return end & 0xffff;
}

/// One log for each server, by its ID.
using LogEnds = std::array<LogEnd, kMaxServers + 1>;

struct Term {
  uint32_t number = 0;
  bool has_leader = false;
  LogEnd base = 0;           ///< The log with which the leader starts, identified by its last entry.
  uint32_t length = 0;       ///< The length of the leader's log at the end of the term.
  ServerId witness = 0;      ///< The server whose typed log has the most of this term; 0 if none has any.
  ServerSet candidates = 0;  ///< The servers for which a typed vote was cast in this term.
  ServerSet final_for = 0;   ///< The servers whose typed current term this is.

  // The search fills in the rest.
  ServerId leader = 0;       ///< Without `has_leader`: the server that starts the term and loses, or 0.
  ServerId holder = 0;       ///< The server whose log the leader starts from.
  LogEnd source = 0;         ///< The holder's log. No log in the quorum is more up-to-date.
  ServerSet supporters = 0;  ///< The servers that could be in the quorum.
  ServerSet quorum = 0;      ///< Includes the leader and the holder.
  ServerSet abstainers = 0;  ///< The servers that must enter the term without seeing a request for a vote.
  LogEnds received = {};     ///< Each server's log at the end of the term; 0 if it keeps the one it had.
};

struct Server {
  LogEnd end = 0;                     ///< Its typed log.
  uint32_t last = 0;                  ///< The position of the highest term that it may have entered.
  std::optional<ServerId> vote = {};  ///< Its typed vote in that term, or 0 for none.
};

/// The typed state, and after a successful search also the terms that lead to it.
struct History {
  bool by_votes = false;     ///< Voters compare logs. Otherwise the leader adopts a quorum's most recent one.
  bool rotates = false;      ///< The voters lead in turn.
  bool omits_terms = false;  ///< `terms` lacks some of the terms that left no trace.
  ServerSet members = 0;
  ServerSet voters = 0;
  ServerSet unranked = 0;  ///< The servers that may have accepted their logs again in any later term.
  uint32_t quorum = 0;
  std::array<Server, kMaxServers + 1> servers = {};  ///< By ID.
  std::vector<Term> terms = {};                      ///< Ascending, starting with number 0.

  /// Returns the length of the longest common prefix of two logs.
  [[nodiscard]] uint32_t common_length(LogEnd one, LogEnd other) const;
  /// Returns whether the leader of the term at `position` ends it with a log that starts with `log`.
  [[nodiscard]] bool leader_holds(uint32_t position, LogEnd log) const;
  /// Returns whether the typed terms and votes allow that `server` supported `leader` in a term.
  [[nodiscard]] bool may_support(ServerId server, uint32_t position, ServerId leader) const;
  /// Returns whether the typed terms and votes, and the rotation, allow that `server` led a term.
  [[nodiscard]] bool may_lead(ServerId server, uint32_t position) const;
};

struct Outcome {
  LogVerdict::Kind kind = LogVerdict::Kind::unknown;
  uint32_t blocked = 0;  ///< If impossible: no leaders exist for the terms from this position on.
  ServerId voter = 0;    ///< If `blocked` is 0: a server whose typed vote no sequence of leaders explains.
  bool needs_delay = false;  ///< If possible: only with a delayed request, and the history is not completed.
};

/// Completes `history` if it can. The verdict is `unknown` if the search reaches its step limit.
Outcome find_leaders(History& history);

/// As judge_initial_logs(). If the state is possible, `history` says how.
LogVerdict judge_whole_logs(const WorldConfig& config, const ProtocolInfo& protocol, History& history);

}  // namespace paxoscope::leader_search
