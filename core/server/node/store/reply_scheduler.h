// Lets a connection put off building the reply to a read until it has the memory for it. A read that has been
// confirmed stays linearizable on any later state.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>

namespace paxoscope::native {

class ReplyScheduler {
 public:
  /// Builds the reply. If it has at most `room` bytes, answers the command and returns 0. Otherwise returns
  /// its size and changes nothing. Without a `room` the client has gone, and the command gets an error.
  using Builder = std::function<size_t(std::optional<size_t> room)>;

  virtual ~ReplyScheduler() = default;
  /// Calls `builder`, now or later, until it returns 0. The builders of one connection finish in the order of
  /// these calls.
  virtual void schedule(Builder builder) = 0;
};

}  // namespace paxoscope::native
