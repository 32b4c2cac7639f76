// The requests that a server knows of and has not executed, oldest first.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "base/hash_members.h"
#include "pbft/messages.h"
#include "replica/codec.h"

namespace paxoscope::pbft {

class RequestQueue {
 public:
  std::span<const Request> requests() const { return requests_; }
  bool empty() const { return requests_.empty(); }
  /// Returns the oldest request's Command::identity(), or 0.
  uint64_t oldest() const { return empty() ? 0 : requests_.front().command.identity(); }

  bool contains(const Command& command) const {
    return std::any_of(requests_.begin(), requests_.end(),
                       [&](const Request& request) { return request.command == command; });
  }

  /// Keeps at most two requests per client: the first, which the timer may be waiting for, and the newest.
  void add(const Request& request) {
    Request* newest = nullptr;
    size_t count = 0;
    for (Request& queued : requests_) {
      if (queued.command.client != request.command.client) continue;
      if (queued.command.number >= request.command.number) return;
      newest = &queued;
      ++count;
    }
    if (count < 2)
      requests_.push_back(request);
    else
      *newest = request;
  }

  template <class Predicate>
  void remove_if(const Predicate& has_executed) {
    std::erase_if(requests_, [&](const Request& request) { return has_executed(request.command); });
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(requests_)); }

 private:
  std::vector<Request> requests_;
};

}  // namespace paxoscope::pbft
