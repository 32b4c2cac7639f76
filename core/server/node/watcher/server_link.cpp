#include "node/watcher/server_link.h"

#include <algorithm>
#include <boost/asio/connect.hpp>

#include "node/platform/clock.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace {

constexpr int64_t kProbeIntervalUs = 50'000;
constexpr int64_t kReconnectUs = 50'000;
constexpr int64_t kReconnectAfterRefusalUs = 1'000'000;
constexpr int64_t kWelcomeTimeoutUs = 3'000'000;
constexpr unsigned kUnacknowledgedProbeMs = 3'000;
constexpr size_t kMaxEventRecordBytes = size_t{8} << 20;

/// A time outside this range would overflow when it is aligned.
bool is_plausible_time(int64_t time_us) {
  return time_us >= 0 && time_us < int64_t{1} << 60;
}

}  // namespace

void ServerLink::poll(bool paused) {
  if (stream_) stream_->set_paused(paused);
  const int64_t now = now_us();
  if (now < due_us_) return;
  if (!channel_) return connect();
  if (!connected_) return disconnect("it is not responding", kReconnectUs);
  due_us_ = now + kProbeIntervalUs;
  if (paused) heard_us_ = now;  // The silence is not the server's.
  if (paused || stream_->queued_bytes() != 0) return;
  ByteWriter probe;
  probe.value(now);
  stream_->send(RecordKind::probe, probe.bytes());
}

void ServerLink::close() {
  if (stream_) stream_->close();
  if (channel_) channel_->close();
  stream_ = nullptr;
  channel_ = nullptr;
  connected_ = false;
}

void ServerLink::connect() {
  using boost::asio::ip::tcp;
  using boost::system::error_code;
  due_us_ = now_us() + kWelcomeTimeoutUs;
  channel_ = std::make_shared<Channel>(tcp::socket(context_), tls_);
  // Each step checks that its attempt is still the present one.
  const auto greeted = [self = shared_from_this(), channel = channel_](error_code error) {
    if (channel != self->channel_) return;
    if (!error) return self->request_events();
    self->disconnect("the TLS handshake failed: " + channel->describe(error), kReconnectAfterRefusalUs);
  };
  const auto reached = [self = shared_from_this(), channel = channel_, greeted](error_code error,
                                                                                const tcp::endpoint&) {
    if (channel != self->channel_) return;
    if (!error) return channel->greet(self->address.host, greeted);
    self->disconnect(error == boost::asio::error::connection_refused ? "it is not running" : error.message(),
                     kReconnectUs);
  };
  resolver_.async_resolve(address.host, std::to_string(address.port), tcp::resolver::numeric_service,
                          [self = shared_from_this(), channel = channel_, reached](
                              error_code error, const tcp::resolver::results_type& found) {
                            if (channel != self->channel_) return;
                            if (error)
                              return self->disconnect("its host name does not resolve",
                                                      kReconnectAfterRefusalUs);
                            boost::asio::async_connect(channel->socket(), found, reached);
                          });
}

void ServerLink::request_events() {
  boost::system::error_code ignored;
  channel_->socket().set_option(boost::asio::ip::tcp::no_delay(true), ignored);
  platform::set_retransmission_timeout(channel_->socket().native_handle(), kUnacknowledgedProbeMs);
  const WatchRequest request{.seed = draw_seed(), .origin = origin_};
  ByteWriter bytes;
  bytes.value(request);
  std::string first_record;
  append_record(first_record, 0, {1, RecordKind::watch, bytes.bytes()});
  requested_us_ = heard_us_ = complete_us_ = now_us();
  const auto closed = [this](boost::system::error_code error) {
    if (connected_) return disconnect("the connection was lost", kReconnectUs);
    if (error.category() == boost::asio::error::get_ssl_category())
      return disconnect("the TLS handshake failed: " + channel_->describe(error), kReconnectAfterRefusalUs);
    disconnect(tls_ ? "it reports no events" : "it reports no events; it may require TLS",
               kReconnectAfterRefusalUs);
  };
  stream_ = std::make_shared<RecordStream>(channel_, request.seed, kMaxEventRecordBytes);
  stream_->start({.record = [this](const Record& record) { receive(record); }, .closed = closed},
                 std::move(first_record));
}

void ServerLink::receive(const Record& record) {
  if (record.kind == RecordKind::refusal)
    return disconnect(std::string(record.payload), kReconnectAfterRefusalUs);
  heard_us_ = now_us();
  if (connected_ && record.kind == RecordKind::gap) return handlers_.gap(*this);
  const bool understood = !connected_ ? record.kind == RecordKind::welcome && receive_welcome(record.payload)
                          : record.kind == RecordKind::probe
                              ? receive_probe(record.payload)
                              : record.kind == RecordKind::events && receive_events(record.payload);
  if (!understood) disconnect("its reports cannot be decoded", kReconnectAfterRefusalUs);
}

bool ServerLink::receive_welcome(std::string_view payload) {
  WatchWelcome welcome;
  Reader in(payload);
  in.value(welcome);
  if (!in.done() || welcome.id == 0 || !is_plausible_time(welcome.summary.time_us)) return false;
  clock_ = {};  // The server's machine may have restarted.
  clock_.add(requested_us_, welcome.summary.time_us, heard_us_);
  complete_us_ = clock_.aligned(welcome.summary.time_us);
  if (std::string problem = handlers_.welcomed(*this, welcome); !problem.empty()) {
    disconnect(std::move(problem), kReconnectAfterRefusalUs);
    return true;
  }
  summary_ = welcome.summary;
  welcome_ = std::move(welcome);
  connected_ = true;
  problem_.clear();
  due_us_ = 0;
  return true;
}

bool ServerLink::receive_events(std::string_view payload) {
  for (Reader in(payload); !in.done();) {
    ReportedEvent event;
    in.value(event);
    const bool one_line = std::ranges::none_of(event.members, [](unsigned char c) { return c < ' '; });
    if (!in.good() || !one_line || !is_plausible_time(event.time_us)) return false;
    complete_us_ = event.time_us = clock_.aligned(event.time_us);
    handlers_.event(*this, std::move(event));
  }
  return true;
}

bool ServerLink::receive_probe(std::string_view payload) {
  ProbeReply reply;
  Reader in(payload);
  in.value(reply);
  if (!in.done() || !is_plausible_time(reply.sent_us) || !is_plausible_time(reply.summary.time_us))
    return false;
  clock_.add(reply.sent_us, reply.summary.time_us, heard_us_);
  complete_us_ = clock_.aligned(reply.summary.time_us);
  summary_ = std::move(reply.summary);
  return true;
}

void ServerLink::disconnect(std::string problem, int64_t retry_after_us) {
  const bool was_connected = connected_;
  close();
  problem_ = std::move(problem);
  due_us_ = now_us() + retry_after_us;
  if (was_connected) handlers_.lost(*this);
}

}  // namespace paxoscope::native
