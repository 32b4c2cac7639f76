#include "node/live/event_feed.h"

#include <algorithm>

#include "base/text.h"
#include "node/socket/keepalive.h"

namespace paxoscope::native {

std::string EventFeed::refusal(const WatchRequest& request) const {
  if (request.version != WatchRequest::kVersion)
    return "the watcher and the server run incompatible versions";
  if (subscribers_.size() < kMaxWatchers) return {};
  return concat("the server already has ", kMaxWatchers, " watchers; close one of them");
}

void EventFeed::add(std::shared_ptr<Channel> channel, const WatchRequest& request,
                    const WatchWelcome& welcome) {
  constexpr size_t kMaxProbeBytes = 64;
  // Left to itself, the kernel would queue several more megabytes of stale events.
  constexpr int kSocketBufferBytes = 256 << 10;
  boost::system::error_code ignored;
  channel->socket().set_option(boost::asio::ip::tcp::no_delay(true), ignored);
  channel->socket().set_option(boost::asio::socket_base::send_buffer_size(kSocketBufferBytes), ignored);
  // Frees the place of a watcher whose machine has gone.
  keep_incoming_alive(channel->socket().native_handle());
  flush();
  const auto added = subscribers_.insert(
      subscribers_.end(), {std::make_shared<RecordStream>(std::move(channel), request.seed, kMaxProbeBytes)});
  added->stream->start({.record = [this, added](const Record& probe) { answer_probe(*added, probe); },
                        .closed =
                            [this, added](boost::system::error_code) {
                              subscribers_.erase(added);
                              host_.readers_changed();
                            },
                        .drained = [this, added] { catch_up(*added); }});
  ByteWriter bytes;
  bytes.value(welcome);
  added->stream->send(RecordKind::welcome, bytes.bytes());
  host_.readers_changed();
  host_.wants_state();
}

bool EventFeed::has_readers() const {
  return std::ranges::any_of(subscribers_, [](const Subscriber& one) { return !one.lagging; });
}

void EventFeed::publish(const ReportedEvent& event) {
  if (subscribers_.empty()) return;
  batch_.value(event);
  if (batch_.bytes().size() > kMaxQueuedBytes / 4) flush();
}

void EventFeed::flush() {
  if (batch_.bytes().empty()) return;
  for (Subscriber& subscriber : subscribers_) {
    subscriber.lagging = subscriber.lagging || subscriber.stream->queued_bytes() > kMaxQueuedBytes;
    if (!subscriber.lagging) subscriber.stream->send(RecordKind::events, batch_.bytes());
  }
  batch_ = {};
  host_.readers_changed();
}

void EventFeed::close() {
  for (Subscriber& subscriber : subscribers_) subscriber.stream->close();
  subscribers_.clear();
}

void EventFeed::answer_probe(Subscriber& subscriber, const Record& probe) {
  flush();
  if (subscriber.lagging || subscriber.stream->queued_bytes() > kMaxQueuedBytes) return;
  ProbeReply reply{0, host_.summary()};
  Reader(probe.payload).value(reply.sent_us);
  ByteWriter bytes;
  bytes.value(reply);
  subscriber.stream->send(RecordKind::probe, bytes.bytes());
}

void EventFeed::catch_up(Subscriber& subscriber) {
  if (!subscriber.lagging) return;
  flush();
  subscriber.lagging = false;
  subscriber.stream->send(RecordKind::gap, {});
  host_.readers_changed();
  host_.wants_state();
}

}  // namespace paxoscope::native
