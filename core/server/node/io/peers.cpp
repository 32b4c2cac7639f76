// The sockets, timers and TLS of the links between servers. What the links decide is in node/links.
#include "node/io/peers.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <netinet/tcp.h>

#include <algorithm>
#include <chrono>

#include "node/socket/admission.h"
#include "node/socket/keepalive.h"
#include "node/socket/listen.h"
#include "node/links/peer_links.h"
#include "node/platform/clock.h"
#include "node/platform/system_calls.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr size_t kReadBytes = 256u << 10;
constexpr unsigned kDeadLinkMs = 3'000;  ///< nobody has taken what was sent
constexpr int kKeepaliveSeconds = 1;

/// A hello starts with a checksum over a random seed. About one in 10^8 looks like "GET /"; its sender then tries again with another.
bool starts_like_http(std::string_view bytes) {
  const size_t method = bytes.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
  return method >= 3 && method <= 7 && (bytes.substr(method).starts_with(" /") || bytes.substr(method).starts_with(" http"));
}

LinkContext link_context_of(LinkContext context) {
  context.now_ms = now_ms;
  context.draw_seed = draw_seed;
  context.max_queued_bytes = Peers::kMostQueuedBytes;
  return context;
}

}  // namespace

/// To one other server, again and again.
class Peers::Sender final : public OutgoingLink, public std::enable_shared_from_this<Sender> {
 public:
  Sender(asio::io_context& context, Tls tls, const LinkContext& links, const Hello& own, const ServerAddress& to)
      : OutgoingLink(links, own, to), context_(context), retry_(context), resolver_(context), tls_(std::move(tls)) {}

 private:
  void dial() override {
    socket_ = std::make_shared<Channel>(tcp::socket(context_), tls_);
    error_code no_number;
    const auto number = asio::ip::make_address(to().host, no_number);
    if (!no_number) return connect(*socket_, std::vector{tcp::endpoint(number, to().port)});
    resolver_.async_resolve(to().host, std::to_string(to().port), [self = shared_from_this(), socket = socket_](error_code error, auto found) {
      if (socket != self->socket_) return;
      if (error) return self->on_broken();
      self->connect(*socket, std::vector<tcp::endpoint>(found.begin(), found.end()));
    });
  }
  void dial_after(int64_t delay_ms) override {
    waiting_ = true;
    retry_.expires_after(std::chrono::milliseconds(delay_ms));
    retry_.async_wait([self = shared_from_this()](error_code error) {
      if (!error && std::exchange(self->waiting_, false)) self->dial();
    });
  }
  bool transmit(std::string bytes) override {
    const size_t taken = socket_->try_write(bytes);
    if (taken == bytes.size()) return true;
    const auto sent = std::make_shared<std::string>(std::move(bytes));
    asio::async_write(*socket_, asio::buffer(*sent) + taken, [self = shared_from_this(), used = socket_, sent](error_code error, size_t) {
      if (used == self->socket_) error ? self->on_broken() : self->on_writable();
    });
    return false;
  }
  void disconnect() override {
    if (socket_) socket_->close();
    socket_ = nullptr;
    waiting_ = false;
    retry_.cancel();
  }

  void connect(Channel& channel, const std::vector<tcp::endpoint>& endpoints) {
    asio::async_connect(channel.socket(), endpoints, [self = shared_from_this(), used = socket_](error_code error, const tcp::endpoint&) {
      if (used != self->socket_) return;
      if (error) return self->on_unreachable();
      error_code ignored;
      used->socket().set_option(tcp::no_delay(true), ignored);
      // Otherwise a connection over a link that was broken for long would sleep on for as long.
      platform::set_retransmission_timeout(used->socket().native_handle(), kDeadLinkMs);
      // A server with nothing to send would never notice that its peer has rebooted, and the peer waits for its hello.
      platform::enable_keepalive(used->socket().native_handle(), kKeepaliveSeconds);
      self->on_dialed();
      used->greet(self->to().host, [self, used](error_code failed) {
        if (used != self->socket_) return;
        if (failed) return self->on_broken("TLS handshake failed: " + used->describe(failed));
        self->on_connected();
        if (used == self->socket_) self->listen();
      });
    });
  }
  void listen() {
    const auto answer = std::make_shared<std::string>(kMaxHelloBytes, '\0');
    socket_->async_read_some(asio::buffer(*answer), [self = shared_from_this(), used = socket_, answer](error_code error, size_t bytes) {
      if (used != self->socket_) return;
      if (!error) {
        self->on_received(std::string_view(*answer).substr(0, bytes));
        if (used == self->socket_) self->listen();
      } else if (error.category() == asio::error::get_ssl_category()) {
        // In TLS 1.3 the client finishes its handshake before the server has checked its certificate.
        used->log_failed_handshake(error);
        self->on_broken("TLS handshake failed: " + used->describe(error));
      } else {
        self->on_broken();
      }
    });
  }

  asio::io_context& context_;
  asio::steady_timer retry_;
  bool waiting_ = false;  ///< For `retry_`. Cancelling a timer does not stop a handler that is already queued.
  tcp::resolver resolver_;
  Tls tls_;
  std::shared_ptr<Channel> socket_;  ///< what was asked of an earlier one has no effect
};

struct Peers::Parts {
  Parts(asio::io_context& io, Callbacks own, Tls keys)
      : context(io), host(std::move(own)), tls(std::move(keys)), acceptor(io),
        links(link_context_of(host), [this](const LinkContext& shared, const Hello& hello, const ServerAddress& to) {
          return std::make_shared<Sender>(context, tls, shared, hello, to);
        }) {}

  asio::io_context& context;
  Callbacks host;
  NodeCore::HttpHandler http;
  Tls tls;
  tcp::acceptor acceptor;
  size_t max_receivers = 0;
  PeerLinks links;
};

/// From one other server, until it or the connection ends.
class Peers::Receiver final : public IncomingLink {
 public:
  Receiver(tcp::socket socket, Parts& parts) : socket_(std::move(socket), parts.tls), patience_(parts.context), parts_(parts) {}

  void start() {
    patience_.expires_after(std::chrono::milliseconds(kHelloTimeoutMs));
    patience_.async_wait([self = shared()](error_code error) {
      if (!error) self->on_hello_timeout();
    });
    socket_.greet("", [self = shared()](error_code error) { error ? self->close() : self->read(); });
  }

 private:
  std::shared_ptr<Receiver> shared() { return std::static_pointer_cast<Receiver>(shared_from_this()); }

  void transmit(std::string bytes) override {
    const auto record = std::make_shared<std::string>(std::move(bytes));
    asio::async_write(socket_, asio::buffer(*record), [self = shared(), record](error_code, size_t) {});
  }
  void disconnect() override {
    socket_.close();
    patience_.cancel();
  }
  std::string check_certificate(const Hello& hello) override {
    const Callbacks& host = parts_.host;
    const Result<void> entitled = socket_.check_server(host.host_of ? host.host_of(hello) : hello.address.host);
    if (entitled) return {};
    if (host.rejected) host.rejected(hello.id, entitled.error().text);
    return entitled.error().text;
  }
  /// Any certificate of the authority may watch, because it may also read every key.
  void take_watcher(std::string_view payload) override {
    WatchRequest request;
    Reader in(payload);
    in.value(request);
    if (!parts_.host.watch || !in.good()) return close();
    const std::string reason = parts_.host.watch(std::shared_ptr<Channel>(shared(), &socket_), request);
    if (!reason.empty()) return answer(request.seed, RecordKind::refusal, reason);
    patience_.cancel();
    release();
  }

  void read() {
    if (!is_open()) return;
    if (in_.size() < end_ + kReadBytes / 2) in_.resize(end_ + kReadBytes);
    socket_.async_read_some(asio::buffer(in_.data() + end_, in_.size() - end_), [self = shared()](error_code error, size_t bytes) {
      if (error || !self->is_open()) return self->close();
      self->end_ += bytes;
      if (!self->hand_over_http()) self->take_records();
      self->read();
    });
  }
  /// Returns true if the connection now belongs to the host.
  bool hand_over_http() {
    const std::string_view received(in_.data(), end_);
    if (!is_new() || parts_.tls || !parts_.http || !starts_like_http(received)) return false;
    error_code error;
    const int socket = socket_.socket().release(error);
    if (!error) parts_.http(socket, received);
    close();
    return true;
  }
  void take_records() {
    const size_t taken = on_received({in_.data(), end_});
    if (taken == 0) return;
    std::copy(in_.begin() + static_cast<std::ptrdiff_t>(taken), in_.begin() + static_cast<std::ptrdiff_t>(end_), in_.begin());
    end_ -= taken;
  }

  Channel socket_;
  asio::steady_timer patience_;
  Parts& parts_;  ///< Valid while is_open().
  std::string in_;
  size_t end_ = 0;  ///< of what was read
};

Peers::Peers(asio::io_context& context, Callbacks host, Tls tls)
    : parts_(std::make_shared<Parts>(context, std::move(host), std::move(tls))) {}
Peers::~Peers() { close(); }

Result<void> Peers::listen(const ServerAddress& own) {
  if (auto listens = native::listen(parts_->acceptor, own); !listens) return listens;
  // Even with few descriptors, every other member needs a connection, and one more is needed to replace a broken one.
  parts_->max_receivers = std::max<size_t>(connection_limits().peers, kMaxServers);
  accept(parts_);
  return {};
}

void Peers::serve_http(NodeCore::HttpHandler handler) { parts_->http = std::move(handler); }

void Peers::accept(const std::shared_ptr<Parts>& parts) {
  parts->acceptor.async_accept([weak = std::weak_ptr(parts)](error_code error, tcp::socket socket) {
    const auto parts = weak.lock();
    if (!parts || !parts->acceptor.is_open()) return;
    if (error)
      return back_off(parts->acceptor, [weak] {
        if (const auto later = weak.lock(); later && later->acceptor.is_open()) accept(later);
      });
    keep_incoming_alive(socket.native_handle());
    const auto receiver = std::make_shared<Receiver>(std::move(socket), *parts);
    if (parts->links.accept(receiver, parts->max_receivers)) receiver->start();
    accept(parts);
  });
}

void Peers::connect(const Hello& own, const std::vector<ServerAddress>& others) { parts_->links.connect(own, others); }
void Peers::send(ServerId to, std::string_view message) { parts_->links.send(to, message); }
void Peers::flush() { parts_->links.flush(); }
void Peers::send_apart(ServerId to, RecordKind kind, std::string_view payload) { parts_->links.send_apart(to, kind, payload); }
PeerTraffic Peers::traffic(ServerId to) const { return parts_->links.traffic(to); }
void Peers::hang_up(ServerId from) { parts_->links.hang_up(from); }
void Peers::turn_away(ServerId from, std::string_view reason) { parts_->links.turn_away(from, reason); }
ServerSet Peers::replace_silent() { return parts_->links.replace_silent(); }
bool Peers::connected(ServerId to) const { return parts_->links.connected(to); }
bool Peers::accepted(ServerId to) const { return parts_->links.accepted(to); }
std::string Peers::problem(ServerId to) const { return parts_->links.problem(to); }
bool Peers::hears(ServerId from) const { return parts_->links.hears(from); }

void Peers::close() {
  error_code ignored;
  parts_->acceptor.close(ignored);
  parts_->links.close();
}

}  // namespace paxoscope::native
