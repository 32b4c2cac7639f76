#include "node/io/clients.h"

#include <unistd.h>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <vector>

#include "node/socket/admission.h"
#include "node/socket/keepalive.h"
#include "node/socket/listen.h"
#include "node/platform/clock.h"
#include "node/store/client_connection.h"

namespace paxoscope::native {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

static_assert(Clients::kMostWaiting == ClientLimits().max_waiting_commands);
static_assert(Clients::kMostAnswerBytes == ClientLimits().max_reply_bytes);
static_assert(Clients::kPatienceMs == ClientConnection::kPatienceMs);

struct Clients::Parts {
  Parts(asio::io_context& io, Commands& carry_out, Tls keys)
      : context(io), commands(carry_out), tls(std::move(keys)), acceptor(context), timer(context) {}

  asio::io_context& context;
  Commands& commands;
  Tls tls;
  tcp::acceptor acceptor;
  asio::steady_timer timer;
  std::vector<std::shared_ptr<Connection>> connections;
  /// The connections that have new replies, and those that are being served. One handler serves all of a round.
  std::vector<std::shared_ptr<Connection>> ready, advancing;
  uint64_t met = 0;  ///< clients so far
  std::shared_ptr<ClientCounts> counts = std::make_shared<ClientCounts>();
  std::shared_ptr<ClientMemory> memory = std::make_shared<ClientMemory>();
};

/// Moves bytes between a socket and a ClientConnection, which makes all the decisions.
class Clients::Connection final : public ClientTransport, public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, const std::shared_ptr<Parts>& parts)
      : socket_(std::move(socket), parts->tls), parts_(parts),
        client_(parts->commands, *this, ++parts->met, parts->counts, {}, parts->memory) {
    error_code error;
    socket_.socket().set_option(tcp::no_delay(true), error);
    keep_incoming_alive(socket_.socket().native_handle());
    if (!parts->tls) socket_.socket().non_blocking(true, error);
    writes_directly_ = !parts->tls && !error;
  }

  /// If `refusal` is not empty, the client gets that error line after the TLS handshake and is disconnected.
  void start(std::string_view refusal = {}) {
    handshake_began_ms_ = now_ms();
    socket_.greet("", [self = shared_from_this(), refusal](error_code error) {
      if (error || !self->socket_.is_open()) return self->end();
      self->handshake_began_ms_.reset();
      if (!refusal.empty()) self->client_.disconnect_with(refusal);
      self->transfer(now_ms());
    });
  }

  void check_timeouts(int64_t now) {
    if (handshake_began_ms_) {
      if (now - *handshake_began_ms_ > kPatienceMs) end();
      return;
    }
    client_.check_timeouts(now);
    transfer(now);
  }

  void close() {
    client_.close();
    socket_.close();
    poll_timer_.cancel();
    if (client_.commands_in_flight() == 0 || awaits_replies_) return;
    // Commands in flight refer to this object. The context owns it until they end, or until it is destroyed itself.
    awaits_replies_.emplace(socket_.get_executor(), asio::steady_timer::time_point::max());
    awaits_replies_->async_wait([self = shared_from_this()](error_code) {});
  }

  void request_advance() override {
    if (!socket_.is_open()) return asio::post(socket_.get_executor(), [self = shared_from_this()] { self->advance(now_ms()); });
    const auto parts = parts_.lock();
    parts->ready.push_back(shared_from_this());
    if (parts->ready.size() == 1) asio::post(parts->context, [weak = parts_] { advance_ready(weak.lock()); });
  }

 private:
  using State = ClientConnection::State;

  bool has_unread_input() override {
    error_code ignored;
    return socket_.socket().available(ignored) != 0;
  }
  size_t unacknowledged_bytes() override { return platform::unacknowledged_bytes(socket_.socket().native_handle()); }
  void request_advance_after(int64_t delay_ms) override {
    poll_timer_.expires_after(std::chrono::milliseconds(delay_ms));
    poll_timer_.async_wait([self = shared_from_this()](error_code error) {
      if (!error) self->advance(now_ms());
    });
  }

  static void advance_ready(const std::shared_ptr<Parts>& parts) {
    if (!parts) return;
    parts->advancing.swap(parts->ready);
    const int64_t now = now_ms();
    for (const auto& connection : parts->advancing) connection->advance(now);
    parts->advancing.clear();
  }
  void advance(int64_t now) {
    client_.advance(now);
    transfer(now);
    if (awaits_replies_ && client_.commands_in_flight() == 0) awaits_replies_->cancel();
  }

  /// Does what the connection asks for after an input.
  void transfer(int64_t now) {
    write(now);
    if (client_.state() == State::closed) return end();
    if (client_.state() == State::lingering && !std::exchange(shut_down_, true)) {
      error_code ignored;
      socket_.socket().shutdown(tcp::socket::shutdown_send, ignored);
    }
    read();
  }

  void read() {
    if (reading_ || !client_.wants_input()) return;
    reading_ = true;
    const std::span<char> space = client_.input_space();
    socket_.async_read_some(asio::buffer(space.data(), space.size()), [self = shared_from_this()](error_code error, size_t bytes) {
      self->reading_ = false;
      const bool input_ended = error == asio::error::eof || error == asio::ssl::error::stream_truncated;
      if (error && !input_ended) return self->end();
      const int64_t now = now_ms();
      self->client_.received(bytes, now);
      if (input_ended) self->client_.end_input(now);
      self->transfer(now);
    });
  }

  /// The socket usually takes all replies at once, which needs no handler. Any remainder is written asynchronously, so
  /// that one fast reader cannot occupy the thread.
  void write(int64_t now) {
    if (writing_ || client_.output().empty()) return;
    if (writes_directly_) {
      error_code reported_below;
      const size_t bytes = socket_.socket().write_some(asio::buffer(client_.output()), reported_below);
      if (bytes != 0) client_.sent(bytes, now);
      if (client_.output().empty()) return;
    }
    writing_ = true;
    asio::async_write(socket_, asio::buffer(client_.output()), [self = shared_from_this()](error_code error, size_t bytes) {
      self->writing_ = false;
      if (error) return self->end();
      const int64_t finished = now_ms();
      self->client_.sent(bytes, finished);
      self->transfer(finished);
    });
  }

  void end() {
    if (!socket_.is_open()) return;
    close();
    const auto parts = parts_.lock();
    std::erase(parts->connections, shared_from_this());
    parts->counts->connected = parts->connections.size();
  }

  Channel socket_;
  std::weak_ptr<Parts> parts_;  ///< It is alive while the socket is open.
  ClientConnection client_;
  std::optional<int64_t> handshake_began_ms_;  ///< Set until the TLS handshake has finished.
  std::optional<asio::steady_timer> awaits_replies_;
  asio::steady_timer poll_timer_{socket_.get_executor()};
  bool writes_directly_ = false;
  bool reading_ = false;
  bool writing_ = false;
  bool shut_down_ = false;
};

// This constructor is defined here because the store's directory reads no clock.
Requests::Requests(Node<Request>& node, const KeyValues& machine) : Requests(node.core(), machine, unix_time_ms) {}

Clients::Clients(asio::io_context& context, Commands& commands, Tls tls)
    : parts_(std::make_shared<Parts>(context, commands, std::move(tls))) {
  parts_->counts->process_id = ::getpid();
}

Clients::~Clients() {
  error_code ignored;
  parts_->acceptor.close(ignored);
  for (const auto& connection : parts_->connections) connection->close();
  parts_->connections.clear();
  // The handler that would have served these finds no Parts any more.
  for (const auto& connection : std::exchange(parts_->ready, {})) connection->request_advance();
}

const ClientCounts& Clients::counts() const { return *parts_->counts; }

const std::shared_ptr<ClientMemory>& Clients::memory() const { return parts_->memory; }

Result<void> Clients::listen(const ServerAddress& at) {
  if (auto listens = native::listen(parts_->acceptor, at); !listens) return listens;
  parts_->counts->limit = std::min(kMostClients, connection_limits().clients);
  accept(parts_);
  look_for_idlers(parts_);
  return {};
}

void Clients::accept(const std::shared_ptr<Parts>& parts) {
  parts->acceptor.async_accept([weak = std::weak_ptr(parts)](error_code error, tcp::socket socket) {
    const auto parts = weak.lock();
    if (!parts || !parts->acceptor.is_open()) return;
    if (error) {
      return back_off(parts->acceptor, [weak] {
        if (const auto alive = weak.lock(); alive && alive->acceptor.is_open()) accept(alive);
      });
    }
    constexpr std::string_view kTooMany = "ERR max number of clients reached";
    // Under TLS the error can only follow a handshake, so a few connections beyond the limit are kept for that long.
    constexpr size_t kSpareForTls = 4;
    ClientCounts& counts = *parts->counts;
    const bool admitted = parts->connections.size() < counts.limit;
    ++(admitted ? counts.accepted : counts.rejected);
    if (admitted || (parts->tls && parts->connections.size() < counts.limit + kSpareForTls)) {
      parts->connections.push_back(std::make_shared<Connection>(std::move(socket), parts));
      counts.connected = parts->connections.size();
      parts->connections.back()->start(admitted ? std::string_view() : kTooMany);
    } else {
      reject_connection(std::move(socket), parts->tls ? std::string() : resp::error_reply(kTooMany));
    }
    accept(parts);
  });
}

void Clients::look_for_idlers(const std::shared_ptr<Parts>& parts) {
  parts->timer.expires_after(std::chrono::seconds(1));
  parts->timer.async_wait([weak = std::weak_ptr(parts)](error_code error) {
    const auto parts = weak.lock();
    if (error || !parts) return;
    const std::vector<std::shared_ptr<Connection>> all = parts->connections;
    for (const auto& connection : all) connection->check_timeouts(now_ms());
    look_for_idlers(parts);
  });
}

}  // namespace paxoscope::native
