// The state that a leader's parts share (Figure 2, "volatile state on leaders").
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "raft/server/server_state.h"

namespace paxoscope::raft::detail {

/// Invariant: for each follower, matchIndex < nextIndex <= the log's length + 1.
template <class Server>
struct LeaderState {
  using T = typename Server::Entry;

  std::vector<Progress<T>> followers = {};  ///< Every other member, with its nextIndex and matchIndex.
  bool is_heartbeat_due = true;
  /// The server that is to take over, or 0. No proposal is appended meanwhile (R11).
  ServerId transfer_target = 0;
  bool is_timeout_now_due = false;

  [[nodiscard]] const Progress<T>* find(ServerId id) const { return find_follower(followers, id); }
  Progress<T>* find(ServerId id) { return const_cast<Progress<T>*>(find_follower(followers, id)); }

  /// Returns the highest value that a quorum has reached, given the leader's own and a member of Progress.
  [[nodiscard]] uint64_t reached_by_quorum(const Server& server, uint64_t own,
                                           uint64_t Progress<T>::*member) const {
    return quorum_reached(server.membership(), [&](ServerId id) -> uint64_t {
      if (id == server.config.id) return own;
      const Progress<T>* follower = find(id);
      return follower == nullptr ? 0 : follower->*member;
    });
  }

  /// Tracks exactly the members of the current configuration. A new one is first assumed to have the whole
  /// log.
  void track_members(const Server& server) {
    std::vector<Progress<T>> members;
    for (const ServerId id : server.membership().everybody()) {
      if (id == server.config.id) continue;
      if (const Progress<T>* known = find(id)) {
        members.push_back(*known);
        continue;
      }
      Progress<T>& added = members.emplace_back();
      added.id = id;
      added.next = server.log.length() + 1;
      added.round_end = server.log.length();
      added.round_began = server.now;
      is_heartbeat_due = true;
    }
    followers = std::move(members);
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(followers, is_heartbeat_due, transfer_target, is_timeout_now_due));
  }
};

/// Appends an entry of the current term. Only its leader does, which gives the Log Matching Property.
template <class Server>
void append_as_leader(Server& server, const typename Server::Entry& entry, const Mark& mark,
                      const Origin& origin = {}) {
  PAXO_ASSERT(server.role == Role::leader && mark.term == server.term());
  server.observer.report(StepTaken<Server>{server, Move::entry, &mark});
  server.log.append(entry, mark, origin);
}

template <class Server>
void append_no_op(Server& server) {
  append_as_leader(server, typename Server::Entry{}, Mark{server.term(), EntryKind::no_op, nullptr});
}

/// Returns how much of its own log a leader counts as stored (R4).
template <class Server>
LogIndex own_match_index(const Server& server) {
  return own_match_index(server.log.length(), server.log.durable_length(), server.rules);
}

}  // namespace paxoscope::raft::detail
