// The clients' requests that wait at a proposer, and their results.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "replica/command.h"
#include "replica/replica.h"

namespace paxoscope::paxos {

/// A proposal of `value`, or a read of the chosen value.
struct QueuedRequest {
  uint64_t number = 0;
  bool reads = false;
  Command value;

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(number, reads, value)); }
};

namespace detail {

/// Only one value is ever chosen, so all waiting requests are answered together.
class RequestQueue {
 public:
  /// Adds a proposal, or a read if `value` is null. Returns its number, which is at least 1.
  uint64_t add(const Command* value, bool goes_first) {
    const QueuedRequest request{next_number_++, value == nullptr, value != nullptr ? *value : Command{}};
    waiting_.insert(goes_first ? waiting_.begin() : waiting_.end(), request);
    return request.number;
  }

  [[nodiscard]] const std::vector<QueuedRequest>& waiting() const { return waiting_; }
  [[nodiscard]] bool is_read_first() const { return !waiting_.empty() && waiting_.front().reads; }
  /// Returns the value of the first proposal, or null if there are only reads.
  [[nodiscard]] const Command* first_value() const {
    for (const QueuedRequest& request : waiting_)
      if (!request.reads) return &request.value;
    return nullptr;
  }

  void answer_with(const Command& chosen) {
    for (const QueuedRequest& request : std::exchange(waiting_, {}))
      results_.push_back(result_of(request, chosen));
  }
  /// Answers that no value is chosen yet. Only reads may be waiting.
  void answer_with_no_value() {
    for (const QueuedRequest& read : std::exchange(waiting_, {}))
      results_.push_back({.number = read.number, .fate = Fate::readable});
  }
  void move_results_to(std::vector<News<Command>>& out) {
    for (const News<Command>& result : std::exchange(results_, {})) out.push_back(result);
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(next_number_, waiting_), skip(results_));
  }

 private:
  /// The chosen value counts as index 1 of a log.
  static News<Command> result_of(const QueuedRequest& request, const Command& chosen) {
    News<Command> result{.number = request.number, .fate = Fate::readable, .index = 1};
    if (request.reads) return result;
    result.fate = request.value.identity() == chosen.identity() ? Fate::decided : Fate::never;
    if (result.fate == Fate::never) result.reason = "another value was chosen";
    return result;
  }

  uint64_t next_number_ = 1;
  std::vector<QueuedRequest> waiting_;
  std::vector<News<Command>> results_;
};

}  // namespace detail
}  // namespace paxoscope::paxos
