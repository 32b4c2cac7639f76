// The proposals that wait at a server, until it can append them or knows a leader to forward them to (R15).
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "raft/server/leader_state.h"

namespace paxoscope::raft::detail {

/// A forwarded proposal that finds no leader is dropped after this many hops.
inline constexpr uint32_t kMaxHops = 3;

/// Numbers this server's proposals, and keeps them and forwarded ones in order. A forwarded proposal may be
/// lost or duplicated, so its origin lets the state machine apply it once (R14).
template <class Server>
class ProposalQueue {
 public:
  using T = typename Server::Entry;

  [[nodiscard]] size_t size() const { return waiting_.size(); }
  /// Returns how many proposals this server has made since it started.
  [[nodiscard]] uint64_t proposed() const { return proposed_; }
  [[nodiscard]] static bool has_room_in_log(const Server& server) {
    return server.log.length() - server.log.commit_index() < server.config.max_uncommitted;
  }

  void add(const Server& server, const T& entry) { waiting_.push_back({entry, next_origin(server), 0}); }
  void add_forwarded(const Server& server, const Forward<T>& forward) {
    for (uint32_t i = 0; i < forward.entries.size() && size() < server.config.max_waiting; ++i)
      waiting_.push_back({forward.entries[i], forward.origin.after(i), forward.hops});
  }

  /// Figure 2: a leader appends a client's command. Requires that no earlier proposal waits.
  void append_now(Server& server, const T& entry) {
    append_as_leader(server, entry, Mark{server.term(), EntryKind::normal, nullptr}, next_origin(server));
    server.observer.report(
        ProposalsAppended{server.log.length(), writes_take_time(server.log.storage().state)});
  }

  void append_waiting(Server& server) {
    if (waiting_.empty() || !has_room_in_log(server)) return;
    const Mark mark{server.term(), EntryKind::normal, nullptr};
    auto next = waiting_.begin();
    for (; next != waiting_.end() && has_room_in_log(server); ++next)
      append_as_leader(server, next->entry, mark, next->origin);
    waiting_.erase(waiting_.begin(), next);
    server.observer.report(
        ProposalsAppended{server.log.length(), writes_take_time(server.log.storage().state)});
  }

  /// Sends the leader one Forward for each run of consecutive origins.
  void forward_waiting(Server& server) {
    // After a crash that lost the incarnation, other proposals would get the same origins.
    if (!server.log.is_durable(server.log.start_write())) return;
    for (auto next = waiting_.begin(); next != waiting_.end();) {
      const Proposal& first = *next;
      std::vector<T> run;
      while (next != waiting_.end() && next->hops == first.hops &&
             next->origin == first.origin.after(run.size()) && run.size() < server.config.max_message_entries)
        run.push_back(next++->entry);
      server.template send<Forward<T>>(server.leader, 0) = {Entries<T>::copy_of(run.begin(), run.end()),
                                                            first.origin, first.hops + 1};
    }
    waiting_.clear();
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(waiting_, proposed_)); }

 private:
  struct Proposal {
    T entry;
    Origin origin;
    uint32_t hops;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(entry, origin, hops)); }
  };

  Origin next_origin(const Server& server) {
    return {server.config.id, server.log.values().incarnation, ++proposed_};
  }

  std::vector<Proposal> waiting_;
  uint64_t proposed_ = 0;
};

}  // namespace paxoscope::raft::detail
