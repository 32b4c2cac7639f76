// What the clients of one server wait for.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <string>
#include <utility>

#include "node/node.h"

namespace paxoscope::native {

/// Calls end in any order, but time is up for the oldest first. Ends are told by the owner, never from here.
class Calls {
 public:
  struct Call {
    std::string entry;        ///< empty: a read
    NodeCore::Done done;      ///< empty: it has its end
    int64_t until_ms = 0;
    bool sent = false;        ///< the replica was asked, and has not said that it is without effect
    uint64_t number = 0;      ///< under which the replica knows it; 0: it does not, or has told its fate
    bool ordered = false;     ///< It must take effect after this server's earlier ordered calls.
    uint32_t copies = 0;      ///< How many proposals of it may still take effect.
    uint64_t stream = 0;      ///< See NodeCore::propose_in_order; 0 if it belongs to none.
    bool in_flight = false;   ///< It has been proposed at least once, and counts toward bytes_in_flight().
    bool reads() const { return entry.empty(); }
  };

  uint64_t add(Call call) {
    calls_.push_back(std::move(call));
    ++open_;
    return first_ + calls_.size() - 1;
  }
  /// Null: it has its end.
  Call* find(uint64_t id) {
    if (id < first_ || id >= first_ + calls_.size() || !calls_[id - first_].done) return nullptr;
    return &calls_[id - first_];
  }
  void asked(uint64_t id, uint64_t number) {
    calls_[id - first_].number = number;
    calls_[id - first_].sent = true;
    ++calls_[id - first_].copies;
    if (!std::exchange(calls_[id - first_].in_flight, true)) bytes_in_flight_ += calls_[id - first_].entry.size();
    // A replica's numbers rise, so this nearly always appends.
    if (by_number_.empty() || by_number_.back().number < number) return by_number_.push_back({number, id});
    const auto place = std::ranges::lower_bound(by_number_, number, {}, &Numbered::number);
    if (place->number == number)
      place->id = id;
    else
      by_number_.insert(place, {number, id});
  }
  /// The call that the replica knows by this number, which it will not name again; 0: nobody waits for that.
  uint64_t take_number(uint64_t number) {
    if (by_number_.empty() || number < by_number_.front().number) return 0;
    const auto found = number == by_number_.front().number ? by_number_.begin() : std::ranges::lower_bound(by_number_, number, {}, &Numbered::number);
    if (found == by_number_.end() || found->number != number || found->id == 0) return 0;
    const uint64_t id = std::exchange(found->id, 0);
    while (!by_number_.empty() && by_number_.front().id == 0) by_number_.pop_front();
    calls_[id - first_].number = 0;
    return id;
  }
  NodeCore::Done end(uint64_t id) {
    Call& call = calls_[id - first_];
    if (call.number != 0) take_number(call.number);
    NodeCore::Done done = std::exchange(call.done, nullptr);
    if (call.in_flight) bytes_in_flight_ -= call.entry.size();
    call.entry = {};
    --open_;
    for (; !calls_.empty() && !calls_.front().done; calls_.pop_front()) ++first_;
    return done;
  }
  const Call* find(uint64_t id) const { return const_cast<Calls*>(this)->find(id); }
  /// 0: nobody waits.
  uint64_t oldest() const { return calls_.empty() ? 0 : first_; }
  size_t open() const { return open_; }
  /// Returns the total size of the open calls that have been proposed.
  size_t bytes_in_flight() const { return bytes_in_flight_; }

 private:
  struct Numbered {
    uint64_t number;
    uint64_t id;  ///< 0 once the number has been taken.
  };

  std::deque<Call> calls_;  ///< the first one is open
  uint64_t first_ = 1;      ///< its id
  size_t open_ = 0;
  size_t bytes_in_flight_ = 0;
  std::deque<Numbered> by_number_;  ///< Ascending by number. The first one has not been taken.
};

}  // namespace paxoscope::native
