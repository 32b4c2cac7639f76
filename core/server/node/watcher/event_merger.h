// Merges the events of several servers into one trace.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include "node/live/watch_protocol.h"

namespace paxoscope::native {

/// Orders events by time, except that a message is sent before it is received, whatever the clocks say. Each
/// server's events keep their order, and the times in the result never decrease. A send that is
/// pushed after its receipt was taken becomes an event of the kind `late_send`, which draws no arrow.
class EventMerger {
 public:
  /// Queues a server's next event, whose time is on the watcher's clock.
  void push(ServerId server, ReportedEvent event);
  /// Appends the lines of events up to `until_us` to `out`, until that holds `max_bytes`.
  void take(int64_t until_us, size_t max_bytes, std::string& out);
  /// Returns the approximate size of the server's queued events.
  [[nodiscard]] size_t queued_bytes(ServerId server) const;

 private:
  struct Source {
    std::deque<ReportedEvent> events;
    size_t bytes = 0;
    std::deque<uint64_t> sends;     ///< The numbers of the messages that `events` send, ascending.
    uint64_t received_message = 0;  ///< The newest of this server's messages whose receipt has been taken.
  };
  using Sources = std::map<ServerId, Source>;

  /// Returns the source whose first event must precede that of `source`, which may be `source` itself.
  Sources::iterator first_cause(Sources::iterator source);

  Sources sources_;
  int64_t last_us_ = 0;
};

}  // namespace paxoscope::native
