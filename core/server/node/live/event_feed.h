// Sends a server's events to its watchers, without ever waiting for one.
#pragma once

#include <functional>
#include <list>
#include <memory>

#include "node/live/record_stream.h"
#include "node/live/watch_protocol.h"
#include "replica/codec.h"

namespace paxoscope::native {

/// A watcher that falls behind misses events until it has caught up. It is then told of the gap.
class EventFeed {
 public:
  static constexpr size_t kMaxWatchers = 4;
  static constexpr size_t kMaxQueuedBytes = size_t{1} << 20;  ///< Per watcher, plus one batch.

  struct Host {
    std::function<ServerSummary()> summary;
    /// A watcher has come or caught up. The host must publish its full state.
    std::function<void()> wants_state;
    /// has_readers() may have changed.
    std::function<void()> readers_changed;
  };

  explicit EventFeed(Host host) : host_(std::move(host)) {}
  EventFeed(const EventFeed&) = delete;
  EventFeed& operator=(const EventFeed&) = delete;
  ~EventFeed() { close(); }

  /// Returns why `request` cannot be accepted, or an empty string.
  [[nodiscard]] std::string refusal(const WatchRequest& request) const;
  /// Takes over a connection whose request was accepted.
  void add(std::shared_ptr<Channel> channel, const WatchRequest& request, const WatchWelcome& welcome);
  /// Returns whether any watcher would receive an event that is published now.
  [[nodiscard]] bool has_readers() const;

  /// Adds an event to the batch that flush() sends.
  void publish(const ReportedEvent& event);
  void flush();
  void close();

 private:
  struct Subscriber {
    std::shared_ptr<RecordStream> stream;
    bool lagging = false;
  };

  void answer_probe(Subscriber& subscriber, const Record& probe);
  void catch_up(Subscriber& subscriber);

  Host host_;
  std::list<Subscriber> subscribers_;
  ByteWriter batch_;
};

}  // namespace paxoscope::native
