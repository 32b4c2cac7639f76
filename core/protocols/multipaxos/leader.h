// Phase 2 at the leader: it gives each proposal a slot, and counts the acceptances.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "base/shared.h"
#include "multipaxos/acceptor.h"
#include "multipaxos/learner.h"
#include "multipaxos/progress_rules.h"
#include "replica/codec.h"

namespace paxoscope::multipaxos::detail {

/// Only a leader has proposals. A candidate already queues proposals.
template <class T>
class Leader {
 public:
  [[nodiscard]] bool has_proposals() const { return !proposals_.empty(); }
  [[nodiscard]] LogIndex next_slot(LogIndex decided) const { return decided + proposals_.size() + 1; }
  [[nodiscard]] ServerSet accepted_by(LogIndex slot, LogIndex decided) const {
    return slot > decided && slot < next_slot(decided) ? proposals_[slot - decided - 1].accepted_by : 0;
  }
  void abandon_slots() { proposals_.clear(); }
  void drop_queue() { queue_.own().clear(); }

  void handle_forward(ServerState<T>& server, const Forward<T>& forward) {
    const auto is_same = [&](const auto& other) { return other.origin == forward.origin; };
    const std::vector<Slot<T>>& open = server.storage.open;
    const bool is_duplicate = std::any_of(queue_->begin(), queue_->end(), is_same) ||
                              (server.own.leads() && std::any_of(open.begin(), open.end(), is_same));
    const bool has_room = proposals_.size() < kMaxOpenSlots && queue_->empty();
    const ForwardOutcome outcome = check_forward(server.own.role, is_duplicate, has_room);
    server.observer.report(ForwardChecked<T>{forward, outcome});
    if (outcome == ForwardOutcome::queue) enqueue(forward);
    if (outcome == ForwardOutcome::propose) propose(server, forward.origin, forward.value);
  }

  /// Handles the proposals that arrived during phase 1.
  void handle_queue(ServerState<T>& server) {
    for (const Forward<T>& forward : std::exchange(queue_.own(), {})) handle_forward(server, forward);
  }

  /// Phase 2a, in the next slot.
  void propose(ServerState<T>& server, const Origin& origin, const T& value) {
    PAXO_ASSERT(server.own.leads());
    const Accept<T> accept{{server.own.ballot, origin, value}, next_slot(server.decided()), server.decided()};
    server.observer.report(Proposed<T>{accept});
    proposals_.push_back({.sent_at = server.now});
    server.start_resend_timer();
    if (!refuse_if_outdated(server, server.config.id, accept)) accept_entry(server, server.config.id, accept);
    server.send_to_each(server.others(), accept);
  }
  /// Leaves the next slot without a proposal. Only a disabled rule does that.
  void skip_slot() { proposals_.emplace_back(); }

  void handle_accepted(ServerState<T>& server, Requests<T>& requests, ServerId from,
                       const Accepted& accepted) {
    const Leadership& own = server.own;
    const LogIndex before = server.decided();
    const bool is_stale = !own.leads() || accepted.ballot != own.ballot || accepted.slot <= before;
    server.observer.report(AcceptedChecked{accepted, own, before, is_stale});
    if (is_stale || accepted.slot >= next_slot(before)) return;

    ServerSet& acceptors = proposals_[accepted.slot - before - 1].accepted_by;
    acceptors |= server_bit(from);
    server.observer.report(AcceptanceCounted{acceptors});
    decide_chosen_slots(server, requests);
    server.observer.report(SlotsDecided{own.ballot, before, server.decided(), server.config.accepts});
    if (server.decided() == before) return;

    server.send_to_each(server.others(), Decide{own.ballot, server.decided()});
    while (!queue_->empty() && proposals_.size() < kMaxOpenSlots) {
      const Forward<T> next = queue_->front();
      std::vector<Forward<T>>& queue = queue_.own();
      queue.erase(queue.begin());
      propose(server, next.origin, next.value);
    }
  }

  void resend_overdue(ServerState<T>& server) {
    LogIndex slot = server.decided();
    for (OpenSlot& open : proposals_) {
      const Slot<T>* entry = server.storage.at(++slot);
      if (!server.is_overdue(open.sent_at) || entry == nullptr || entry->ballot != server.own.ballot)
        continue;
      open.sent_at = server.now;
      const ServerSet recipients = server.config.members & ~open.accepted_by;
      server.observer.report(AcceptResent{slot, recipients});
      server.send_to_each(recipients, Accept<T>{*entry, slot, server.decided()});
    }
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(proposals_), skip(queue_));
    hasher.add(*queue_);
  }

 private:
  struct OpenSlot {
    ServerSet accepted_by = 0;
    uint64_t sent_at = 0;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(accepted_by, sent_at)); }
  };

  /// Slots are chosen in any order (S5), but decided in order (M3). The leader takes each value from its own
  /// acceptor, so it stops where that has no entry of its ballot.
  void decide_chosen_slots(ServerState<T>& server, Requests<T>& requests) {
    const std::vector<Slot<T>>& entries = server.storage.open;
    while (!proposals_.empty() && !entries.empty() && entries.front().ballot == server.own.ballot) {
      const ServerSet acceptors = proposals_.front().accepted_by;
      const bool is_chosen = is_quorum(acceptors, server.config.accepts);
      server.observer.report(
          QuorumChecked{server.decided() + 1, acceptors, server.config.accepts, is_chosen});
      if (!is_chosen) return;
      proposals_.erase(proposals_.begin());
      decide_next_slot(server, requests, Slot<T>(entries.front()));
    }
  }

  /// A server has at most kMaxRequests pending, so if that many of its proposals wait here, it has given up
  /// the oldest. Dropping the new one instead would leave it pending there, in the place of a later one.
  void enqueue(const Forward<T>& forward) {
    const auto is_same_server = [&](const Forward<T>& other) {
      return other.origin.server == forward.origin.server;
    };
    std::vector<Forward<T>>& queue = queue_.own();
    if (static_cast<size_t>(std::count_if(queue.begin(), queue.end(), is_same_server)) >= kMaxRequests)
      queue.erase(std::find_if(queue.begin(), queue.end(), is_same_server));
    queue.push_back(forward);
  }

  std::vector<OpenSlot> proposals_;        ///< The slots in use after the decided prefix.
  Shared<std::vector<Forward<T>>> queue_;  ///< Proposals that wait for the end of phase 1, or for a slot.
};

}  // namespace paxoscope::multipaxos::detail
