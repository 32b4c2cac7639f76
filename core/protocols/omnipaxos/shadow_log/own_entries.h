// The container in which the shadow log keeps a server's own proposals. It holds no protocol rule.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/assert.h"
#include "base/hash_members.h"
#include "omnipaxos/shadow_log/shadow_entry.h"

namespace paxoscope::omnipaxos::detail {

/// A queue of shadow entries, indexed by counter from 1. Settled entries leave from its front only.
template <class T>
class OwnEntries {
 public:
  using Entry = OwnShadowEntry<T>;

  /// Returns the lowest counter that is kept. All lower ones are settled.
  [[nodiscard]] uint64_t first_counter() const { return first_counter_; }
  /// Returns the counter of the next entry to be added.
  [[nodiscard]] uint64_t end_counter() const { return first_counter_ + (entries_.size() - head_); }
  [[nodiscard]] uint64_t unsettled() const { return unsettled_; }

  /// Requires a counter in [first_counter(), end_counter()).
  Entry& at(uint64_t counter) { return entries_[head_ + (counter - first_counter_)]; }
  [[nodiscard]] const Entry& at(uint64_t counter) const {
    return entries_[head_ + (counter - first_counter_)];
  }
  [[nodiscard]] bool is_unsettled(uint64_t counter) const {
    return counter >= first_counter_ && counter < end_counter() && !at(counter).settled;
  }
  /// Returns whether these counters are the lowest, and nothing that is kept is settled.
  [[nodiscard]] bool are_oldest(uint64_t counter, uint64_t count) const {
    return counter == first_counter_ && count <= unsettled_ && unsettled_ == entries_.size() - head_;
  }

  /// Calls `visit(counter)` for each unsettled counter in [first, end). It may settle entries, and add
  /// others, which are not visited.
  template <class Visit>
  void for_each_unsettled(uint64_t first, uint64_t end, Visit&& visit) const {
    end = std::min(end, end_counter());
    for (uint64_t counter = std::max(first, first_counter_); counter < end; ++counter)
      if (!at(counter).settled) visit(counter);
  }
  template <class Visit>
  void for_each_unsettled(Visit&& visit) const {
    for_each_unsettled(first_counter_, end_counter(), visit);
  }

  Entry& add() {
    ++unsettled_;
    return entries_.emplace_back();
  }

  void settle(uint64_t counter) {
    PAXO_ASSERT(is_unsettled(counter));
    at(counter).settled = true;
    --unsettled_;
  }

  /// Settles and drops the first `count` entries. Requires are_oldest().
  void settle_oldest(uint64_t count) {
    unsettled_ -= count;
    drop_front(count);
  }

  void drop_settled() {
    size_t count = 0;
    while (head_ + count < entries_.size() && entries_[head_ + count].settled) ++count;
    drop_front(count);
  }

  /// Returns the previous counter with the same ballot, or 0. Settled ones count, because the leader saw
  /// them.
  [[nodiscard]] uint64_t previous_in_ballot(uint64_t counter) const {
    const Ballot& ballot = at(counter).tag;
    for (uint64_t before = counter; before-- > first_counter_;)
      if (at(before).tag == ballot) return before;
    return ballot == last_dropped_ballot_ ? first_counter_ - 1 : 0;
  }
  /// Ballots start again in each configuration.
  void forget_ballots() { last_dropped_ballot_ = {}; }

  void assert_invariants() const {
    PAXO_ASSERT(head_ <= entries_.size() && unsettled_ <= entries_.size() - head_);
    PAXO_ASSERT(head_ == entries_.size() || !entries_[head_].settled);
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(first_counter_, unsettled_, last_dropped_ballot_), skip(entries_, head_));
    hasher.add(end_counter());
    for (uint64_t counter = first_counter_; counter < end_counter(); ++counter) hasher.add(at(counter));
  }

 private:
  /// Dropped entries are erased in bulk, so that each takes constant time on average.
  static constexpr size_t kMinErased = 1024;

  void drop_front(size_t count) {
    if (count == 0) return;
    head_ += count;
    first_counter_ += count;
    last_dropped_ballot_ = entries_[head_ - 1].tag;
    if (head_ == entries_.size()) {
      entries_.clear();
      head_ = 0;
    } else if (head_ >= kMinErased && head_ * 2 >= entries_.size()) {
      entries_.erase(entries_.begin(), entries_.begin() + static_cast<std::ptrdiff_t>(head_));
      head_ = 0;
    }
  }

  std::vector<Entry> entries_;
  size_t head_ = 0;  ///< The position of `first_counter_`.
  uint64_t first_counter_ = 1;
  uint64_t unsettled_ = 0;
  Ballot last_dropped_ballot_;
};

}  // namespace paxoscope::omnipaxos::detail
