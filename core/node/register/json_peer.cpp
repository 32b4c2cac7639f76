#include "node/register/json_peer.h"

// clang-format off
#include <utility>  // Boost 1.74 needs it first
// clang-format on

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <chrono>
#include <functional>

#include "base/text.h"
#include "node/platform/clock.h"
#include "node/register/json_format.h"

namespace paxoscope::native {

namespace {

constexpr size_t kMaxJsonQueueBytes = size_t{4} << 20;
/// One more message, at most six times the size of a value, still fits the receiver's limit of 1 MiB.
constexpr size_t kFullJsonBatchBytes = size_t{512} << 10;
constexpr size_t kMaxJsonResponseBytes = 4096;
constexpr std::chrono::milliseconds kJsonPeerTimeout{3'000};

}  // namespace

/// One request on a connection of its own.
struct JsonPeer::Exchange : std::enable_shared_from_this<Exchange> {
  using Error = boost::system::error_code;

  explicit Exchange(boost::asio::io_context& context) : resolver(context), stream(context) {}

  void start(const ServerAddress& to) {
    resolver.async_resolve(to.host, std::to_string(to.port),
                           [self = shared_from_this()](Error error, const auto& endpoints) {
                             error ? self->done(false) : self->connect(endpoints);
                           });
  }
  void connect(const boost::asio::ip::tcp::resolver::results_type& endpoints) {
    stream.expires_after(kJsonPeerTimeout);
    stream.async_connect(endpoints, [self = shared_from_this()](Error error, const auto&) {
      error ? self->done(false) : self->write();
    });
  }
  void write() {
    boost::asio::async_write(stream, boost::asio::buffer(request),
                             [self = shared_from_this()](Error error, size_t) {
                               error ? self->done(false) : self->read_to_end();
                             });
  }
  void read_to_end() {
    boost::asio::async_read(stream, boost::asio::dynamic_buffer(response, kMaxJsonResponseBytes),
                            [self = shared_from_this()](Error, size_t) {
                              self->done(self->response.starts_with("HTTP/1.1 200 "));
                            });
  }

  boost::asio::ip::tcp::resolver resolver;
  boost::beast::tcp_stream stream;
  std::string request;
  std::string response;
  std::function<void(bool accepted)> done;
};

void JsonPeer::send(const ServerAddress& to, std::string message) {
  if (queued_bytes_ > kMaxJsonQueueBytes) return;
  to_ = to;
  queued_bytes_ += message.size();
  queue_.push_back(std::move(message));
  if (!busy_) post_batch();
}

bool JsonPeer::reachable() const {
  return now_ms() < reachable_until_ms_;
}

void JsonPeer::post_batch() {
  std::string messages;
  size_t count = 0;
  for (; !queue_.empty() && messages.size() < kFullJsonBatchBytes; queue_.pop_front()) {
    messages.append(count++ == 0 ? "" : ",").append(queue_.front());
    queued_bytes_ -= queue_.front().size();
  }
  const std::string body = format_json_batch(from_, messages);
  const auto exchange = std::make_shared<Exchange>(context_);
  exchange->request =
      concat("POST /messages HTTP/1.1\r\nHost: ", native::text_of(to_),
             "\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: ", body.size(),
             "\r\n\r\n", body);
  exchange->done = [self = shared_from_this(), count](bool accepted) { self->finish_batch(count, accepted); };
  busy_ = true;
  exchange->start(to_);
}

void JsonPeer::finish_batch(size_t messages, bool accepted) {
  busy_ = false;
  if (accepted) delivered_ += messages;
  reachable_until_ms_ = accepted ? now_ms() + kJsonPeerTimeout.count() : 0;
  if (!queue_.empty()) post_batch();
}

}  // namespace paxoscope::native
