// Phase 1 at a candidate: it finds out what earlier leaders may have had chosen in each undecided slot, and
// proposes that again (Paxos Made Simple §3).
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "multipaxos/leader.h"
#include "multipaxos/safety_rules.h"
#include "replica/codec.h"

namespace paxoscope::multipaxos::detail {

template <class T>
class Recovery {
 public:
  [[nodiscard]] ServerSet promised_by() const { return promised_by_; }
  /// Returns the last slot in which an earlier ballot may have chosen a value. Valid for a leader.
  [[nodiscard]] LogIndex inherited() const { return inherited_; }

  void start(LogIndex first_undecided) {
    promised_by_ = 0;
    first_slot_ = first_undecided;
    highest_.clear();
  }

  /// Phase 1a: one Prepare covers every undecided slot. It goes to the acceptors that have not promised yet.
  void send_prepare(ServerState<T>& server) const {
    const Prepare prepare{server.own.ballot, first_slot_};
    const ServerSet recipients = server.config.members & ~promised_by_;
    server.observer.report(PrepareSent{prepare, recipients});
    server.send_to_each(recipients, prepare, server.ballot_write);
  }

  /// Counts a Promise, and keeps the entry with the highest ballot in each slot.
  void merge_promise(ServerState<T>& server, ServerId acceptor, const Report<T>& report) {
    for (uint32_t i = 0; i < report.slots.size(); ++i) {
      const LogIndex slot = report.from + i;
      // The limit drops nothing: an acceptor accepts at most that far after its own decided prefix, which
      // Learner::adopt_decided has just copied.
      if (slot < first_slot_ || slot > server.decided() + kMaxOpenSlots) continue;
      if (highest_.size() <= slot - first_slot_) highest_.resize(slot - first_slot_ + 1);
      Slot<T>& highest = highest_[slot - first_slot_];
      const bool is_highest = is_highest_report(report.slots[i].ballot, highest.ballot);
      server.observer.report(EntryCompared<T>{slot, report.slots[i], highest.ballot, is_highest});
      if (is_highest) highest = report.slots[i];
    }
    promised_by_ |= server_bit(acceptor);
    server.observer.report(PromiseCounted{promised_by_, server.config.promises});
  }

  /// Runs phase 2 for each undecided slot up to the last that a Promise has reported. Nothing is chosen after
  /// that one, so new proposals can follow it.
  void recover_slots(ServerState<T>& server, Leader<T>& leader) {
    PAXO_ASSERT(is_quorum(promised_by_, server.config.promises));
    const LogIndex decided = server.decided();
    inherited_ = std::max(decided, first_slot_ + highest_.size() - 1);
    server.observer.report(BecameLeader{server.own.ballot, promised_by_, decided, inherited_});
    for (LogIndex slot = decided + 1; slot <= inherited_; ++slot) {
      PAXO_ASSERT(slot == leader.next_slot(decided));
      const Slot<T>& highest = highest_[slot - first_slot_];
      const bool is_reported = static_cast<bool>(highest.ballot);
      server.observer.report(SlotRecovered{slot, is_reported});
      // A reported value may be chosen, so no other is safe (S3, the paper's P2c).
      if (is_reported)
        leader.propose(server, highest.origin, highest.value);
      else if (fills_gaps(server.rules))
        leader.propose(server, Origin{}, T{});
      else
        leader.skip_slot();
    }
    highest_.clear();
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(promised_by_, first_slot_, highest_, inherited_));
  }

 private:
  ServerSet promised_by_ = 0;
  LogIndex first_slot_ = 1;
  std::vector<Slot<T>> highest_;  ///< From `first_slot_` on. A slot that no Promise reports is empty.
  LogIndex inherited_ = 0;
};

}  // namespace paxoscope::multipaxos::detail
