#include "node/io/peers.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <netinet/tcp.h>

#include <algorithm>
#include <chrono>

#include "node/io/socket/admission.h"
#include "node/platform/clock.h"
#include "node/io/socket/listen.h"
#include "node/files/records.h"
#include "replica/codec.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr size_t kMostHelloBytes = 4096;
constexpr int64_t kRefusalWaitMs = 500;  ///< Older servers send no welcome; this much silence counts as one.
constexpr size_t kReadBytes = 256u << 10;
constexpr auto kFirstRetry = std::chrono::milliseconds(20);
constexpr auto kLastRetry = std::chrono::milliseconds(640);
constexpr unsigned kDeadLinkMs = 3'000;  ///< nobody has taken what was sent
constexpr auto kHelloPatience = std::chrono::seconds(10);
constexpr size_t kSizeBytes = 4;  ///< before each message of a record

std::string record_of(uint64_t seed, uint64_t number, RecordKind kind, std::string_view payload) {
  std::string record;
  append_record(record, seed, {number, kind, payload});
  return record;
}

/// A hello starts with a checksum over a random seed. About one in 10^8 looks like "GET /"; its sender then tries again with another.
bool starts_like_http(std::string_view bytes) {
  const size_t method = bytes.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
  return method >= 3 && method <= 7 && (bytes.substr(method).starts_with(" /") || bytes.substr(method).starts_with(" http"));
}

}  // namespace

/// To one other server, again and again.
class Peers::Sender : public std::enable_shared_from_this<Sender> {
 public:
  Sender(asio::io_context& context, const Host& host, const Tls& tls, Hello own, ServerAddress to)
      : context_(context), host_(host), own_(std::move(own)), to_(std::move(to)), retry_(context), resolver_(context), tls_(tls) {
    own_.to = to_.id;
  }

  const ServerAddress& to() const { return to_; }
  bool up() const { return up_; }
  bool welcomed() const { return welcomed_; }
  const PeerTraffic& traffic() const { return traffic_; }
  bool accepted() const { return up_ && (welcomed_ || now_ms() >= greeted_ms_ + kRefusalWaitMs); }
  std::string problem() const { return accepted() ? "" : problem_; }

  void connect() {
    socket_ = std::make_shared<Channel>(tcp::socket(context_), tls_);
    error_code no_number;
    const auto number = asio::ip::make_address(to_.host, no_number);
    if (!no_number) return connect(*socket_, std::vector{tcp::endpoint(number, to_.port)});
    resolver_.async_resolve(to_.host, std::to_string(to_.port), [self = shared_from_this(), socket = socket_](error_code error, auto found) {
      if (socket != self->socket_) return;
      if (error) return self->retry();
      self->connect(*socket, std::vector<tcp::endpoint>(found.begin(), found.end()));
    });
  }
  void close() {
    if (socket_) socket_->close();
    socket_ = nullptr;
    up_ = writing_ = welcomed_ = false;
    queued_.clear();
    round_.clear();
    retry_.cancel();
  }

  void send(std::string_view message) {
    if (!up_ || queued_.size() + round_.size() > kMostQueuedBytes) return (void)++traffic_.dropped;
    ++traffic_.sent;
    for (size_t i = 0; i < kSizeBytes; ++i) round_.push_back(static_cast<char>(message.size() >> 8 * i & 0xff));
    round_.append(message);
  }
  void send_apart(RecordKind kind, std::string_view payload) {
    flush();
    if (!up_ || queued_.size() > kMostQueuedBytes) return;
    append_record(queued_, own_.seed, {++records_, kind, payload});
    write();
  }
  void flush() {
    if (round_.empty()) return;
    append_record(queued_, own_.seed, {++records_, RecordKind::messages, round_});
    round_.clear();
    write();
  }

 private:
  void connect(Channel& channel, const std::vector<tcp::endpoint>& to) {
    asio::async_connect(channel.socket(), to, [self = shared_from_this(), used = socket_](error_code error, const tcp::endpoint&) {
      if (used != self->socket_) return;
      if (error) {
        self->problem_.clear();
        return self->retry();
      }
      error_code ignored;
      used->socket().set_option(tcp::no_delay(true), ignored);
      // Otherwise a connection over a link that was broken for long would sleep on for as long.
      platform::set_retransmission_timeout(used->socket().native_handle(), kDeadLinkMs);
      used->greet(self->to_.host, [self, used](error_code failed) {
        if (used != self->socket_) return;
        if (failed) self->problem_ = "TLS handshake failed: " + used->describe(failed);
        failed ? self->retry() : self->greet();
      });
    });
  }
  void greet() {
    own_.seed = draw_seed();
    if (host_.update_hello) host_.update_hello(own_);
    records_ = 1;
    ByteWriter hello;
    hello.value(own_);
    queued_ = record_of(0, 1, RecordKind::hello, hello.bytes());
    up_ = true;
    greeted_ms_ = now_ms();
    if (problem_.empty()) pause_ = kFirstRetry;
    write();
    listen();
    host_.connected(to_.id);
  }
  /// The other side sends only a welcome or a refusal.
  void listen() {
    const auto answer = std::make_shared<std::string>(kMostHelloBytes, '\0');
    socket_->async_read_some(asio::buffer(*answer), [self = shared_from_this(), used = socket_, answer](error_code error, size_t bytes) {
      if (used != self->socket_) return;
      const FoundRecord found = find_record(std::string_view(*answer).substr(0, bytes), self->own_.seed, kMostHelloBytes);
      const bool whole = !error && found.state == FoundRecord::State::whole;
      if (whole && found.record.kind == RecordKind::welcome) {
        self->welcomed_ = true;
        return self->listen();
      }
      if (whole && found.record.kind == RecordKind::refusal) {
        self->up_ = false;
        self->problem_ = found.record.payload;
        self->host_.refused(self->to_.id, self->problem_);
      } else if (error.category() == asio::error::get_ssl_category()) {
        // In TLS 1.3 the client finishes its handshake before the server has checked its certificate.
        self->up_ = false;
        self->problem_ = "TLS handshake failed: " + used->describe(error);
        used->log_failed_handshake(error);
      }
      if (used == self->socket_) self->retry();
    });
  }
  void write() {
    if (writing_ || queued_.empty()) return;
    writing_ = true;
    const auto sent = std::make_shared<std::string>(std::exchange(queued_, {}));
    asio::async_write(*socket_, asio::buffer(*sent), [self = shared_from_this(), used = socket_, sent](error_code error, size_t) {
      if (used != self->socket_) return;
      self->writing_ = false;
      if (error) return self->retry();
      self->write();
    });
  }
  void retry() {
    if (accepted()) {
      problem_.clear();
      pause_ = kFirstRetry;
    }
    close();
    retry_.expires_after(pause_);
    pause_ = std::min<std::chrono::milliseconds>(pause_ * 2, kLastRetry);
    retry_.async_wait([self = shared_from_this()](error_code error) {
      if (!error && !self->socket_) self->connect();
    });
  }

  asio::io_context& context_;
  const Host& host_;
  Hello own_;
  ServerAddress to_;
  asio::steady_timer retry_;
  tcp::resolver resolver_;
  Tls tls_;
  std::shared_ptr<Channel> socket_;  ///< what was asked of an earlier one has no effect
  std::chrono::milliseconds pause_ = kFirstRetry;
  bool up_ = false;
  bool welcomed_ = false;
  PeerTraffic traffic_;
  int64_t greeted_ms_ = 0;
  std::string problem_;  ///< Why the last attempt that reached the server failed.
  bool writing_ = false;
  uint64_t records_ = 0;
  std::string queued_;  ///< records
  std::string round_;   ///< messages that will be the next one
};

struct Peers::Parts {
  Parts(asio::io_context& io, Host own, Tls keys) : context(io), host(std::move(own)), tls(std::move(keys)), acceptor(io) {}

  asio::io_context& context;
  Host host;
  Tls tls;
  tcp::acceptor acceptor;
  size_t max_receivers = 0;
  std::vector<std::shared_ptr<Sender>> senders;
  std::vector<std::shared_ptr<Receiver>> receivers;
};

/// From one other server, until it or the connection ends.
class Peers::Receiver : public std::enable_shared_from_this<Receiver> {
 public:
  Receiver(tcp::socket socket, const std::shared_ptr<Parts>& parts)
      : socket_(std::move(socket), parts->tls), patience_(parts->context), parts_(parts) {}

  ServerId from() const { return hello_.id; }

  void start() {
    patience_.expires_after(kHelloPatience);
    patience_.async_wait([self = shared_from_this()](error_code error) {
      if (!error && self->from() == 0 && !self->handed_over_) self->end();
    });
    socket_.greet("", [self = shared_from_this()](error_code error) { error ? self->end() : self->read(); });
  }
  void close() {
    socket_.close();
    patience_.cancel();
  }

 private:
  void end() {
    close();
    if (const auto parts = parts_.lock()) std::erase(parts->receivers, shared_from_this());
  }

  void read() {
    if (in_.size() < end_ + kReadBytes / 2) in_.resize(end_ + kReadBytes);
    socket_.async_read_some(asio::buffer(in_.data() + end_, in_.size() - end_), [self = shared_from_this()](error_code error, size_t bytes) {
      if (!self->socket_.is_open()) return;
      if (error) return self->end();
      self->end_ += bytes;
      if (!self->hand_over_http() && self->take_records()) self->read();
    });
  }
  /// Returns true if the connection now belongs to the host.
  bool hand_over_http() {
    if (records_ != 0) return false;
    const auto parts = parts_.lock();
    const std::string_view received(in_.data(), end_);
    if (!parts || parts->tls || !parts->host.takes_http || !parts->host.takes_http() || !starts_like_http(received)) return false;
    error_code error;
    const int socket = socket_.socket().release(error);
    if (!error) parts->host.http(socket, received);
    end();
    return true;
  }
  /// False: nothing more is to be read.
  bool take_records() {
    if (answered_) end_ = 0;
    size_t at = 0;
    while (!answered_) {
      const bool greeted = from() != 0;
      const FoundRecord found = find_record({in_.data() + at, end_ - at}, greeted ? hello_.seed : 0, greeted ? kMostRecordBytes : kMostHelloBytes);
      if (found.state == FoundRecord::State::unfinished) break;
      if (records_ == 0 && found.state == FoundRecord::State::whole && found.record.kind == RecordKind::watch) return take_watcher(found.record);
      const bool taken = found.state == FoundRecord::State::whole && found.record.number == ++records_ &&
                         (greeted ? take_messages(found.record) : take_hello(found.record));
      if (!taken) {
        end();
        return false;
      }
      at += found.bytes;
    }
    std::copy(in_.begin() + static_cast<std::ptrdiff_t>(at), in_.begin() + static_cast<std::ptrdiff_t>(end_), in_.begin());
    end_ -= at;
    return true;
  }

  /// Any certificate of the authority may watch, because it may also read every key. Returns whether to go on reading.
  bool take_watcher(const Record& record) {
    const auto parts = parts_.lock();
    WatchRequest request;
    Reader in(record.payload);
    in.value(request);
    if (!parts || !parts->host.watch || !in.good()) {
      end();
      return false;
    }
    const std::string reason = parts->host.watch(std::shared_ptr<Channel>(shared_from_this(), &socket_), request);
    if (!reason.empty()) {
      ++records_;
      answer(request.seed, RecordKind::refusal, reason);
      return true;
    }
    patience_.cancel();
    handed_over_ = true;
    std::erase(parts->receivers, shared_from_this());
    return false;
  }

  bool take_hello(const Record& record) {
    const auto parts = parts_.lock();
    Hello hello;
    Reader in(record.payload);
    in.value(hello);
    if (!parts || record.kind != RecordKind::hello || !in.done() || hello.folder == 0) return false;
    const std::string host = parts->host.host_of ? parts->host.host_of(hello) : hello.address.host;
    if (const Result<void> entitled = socket_.check_server(host); !entitled) {
      if (parts->host.rejected) parts->host.rejected(hello.id, entitled.error().text);
      answer(hello.seed, RecordKind::refusal, entitled.error().text);
      return true;
    }
    if (hello.id == 0) {
      parts->host.join(hello, [self = shared_from_this(), seed = hello.seed](RecordKind kind, std::string_view payload) {
        self->answer(seed, kind, payload);
      });
      return true;
    }
    if (const std::string reason = parts->host.refuse(hello); !reason.empty()) {
      answer(hello.seed, RecordKind::refusal, reason);
      return true;
    }
    // What its older connection still holds must not come after what this one brings.
    const auto older = std::find_if(parts->receivers.begin(), parts->receivers.end(),
                                    [&](const auto& receiver) { return receiver->from() == hello.id; });
    if (older != parts->receivers.end()) {
      (*older)->close();
      parts->receivers.erase(older);
    }
    hello_ = std::move(hello);
    patience_.cancel();
    if (hello_.has_format_2()) send(hello_.seed, RecordKind::welcome, {});
    parts->host.connected(from());
    return true;
  }
  bool take_messages(const Record& record) {
    const auto parts = parts_.lock();
    if (parts && (record.kind == RecordKind::ask || record.kind == RecordKind::answer)) {
      parts->host.hear_apart(from(), record.kind, record.payload);
      return true;
    }
    if (parts && record.kind == RecordKind::gossip) {
      if (parts->host.gossip) parts->host.gossip(record.payload);
      return true;
    }
    if (!parts || record.kind != RecordKind::messages) return false;
    Reader in(record.payload);
    while (in.good() && !in.done()) {
      std::string_view message;
      in.value(message);
      if (in.good()) parts->host.receive(from(), message);
    }
    return in.good();
  }
  /// Then the other side hangs up. Until it does so all that it says is passed over: a connection that ends with unread bytes may
  /// lose the answer.
  void answer(uint64_t seed, RecordKind kind, std::string_view payload) {
    answered_ = true;
    send(seed, kind, payload);
  }
  void send(uint64_t seed, RecordKind kind, std::string_view payload) {
    const auto record = std::make_shared<std::string>(record_of(seed, 1, kind, payload));
    asio::async_write(socket_, asio::buffer(*record), [self = shared_from_this(), record](error_code, size_t) {});
  }

  Channel socket_;
  asio::steady_timer patience_;
  std::weak_ptr<Parts> parts_;
  Hello hello_;  ///< id 0: it was not said yet
  bool answered_ = false;  ///< it was told why it is not welcome, or how it may join
  bool handed_over_ = false;  ///< The channel belongs to the host, as a watcher's connection.
  std::string in_;
  size_t end_ = 0;  ///< of what was read
  uint64_t records_ = 0;
};

Peers::Peers(asio::io_context& context, Host host, Tls tls)
    : parts_(std::make_shared<Parts>(context, std::move(host), std::move(tls))) {}
Peers::~Peers() { close(); }

Result<void> Peers::listen(const ServerAddress& own) {
  if (auto listens = native::listen(parts_->acceptor, own); !listens) return listens;
  // Even with few descriptors, every other member needs a connection, and one more is needed to replace a broken one.
  parts_->max_receivers = std::max<size_t>(connection_limits().peers, kMaxServers);
  accept(parts_);
  return {};
}

void Peers::accept(const std::shared_ptr<Parts>& parts) {
  parts->acceptor.async_accept([weak = std::weak_ptr(parts)](error_code error, tcp::socket socket) {
    const auto parts = weak.lock();
    if (!parts || !parts->acceptor.is_open()) return;
    if (error)
      return back_off(parts->acceptor, [weak] {
        if (const auto later = weak.lock(); later && later->acceptor.is_open()) accept(later);
      });
    // Connections that have not identified themselves must not lock the servers out.
    auto& receivers = parts->receivers;
    const auto silent = std::find_if(receivers.begin(), receivers.end(), [](const auto& receiver) { return receiver->from() == 0; });
    if (receivers.size() >= parts->max_receivers && silent != receivers.end()) {
      (*silent)->close();
      receivers.erase(silent);
    }
    if (receivers.size() < parts->max_receivers) {
      parts->receivers.push_back(std::make_shared<Receiver>(std::move(socket), parts));
      parts->receivers.back()->start();
    }
    accept(parts);
  });
}

void Peers::connect(const Hello& own, const std::vector<ServerAddress>& others) {
  std::erase_if(parts_->senders, [&](const auto& sender) {
    if (std::find(others.begin(), others.end(), sender->to()) != others.end()) return false;
    sender->close();
    return true;
  });
  for (const ServerAddress& other : others) {
    const auto known = [&](const auto& sender) { return sender->to() == other; };
    if (other.id == own.id || std::any_of(parts_->senders.begin(), parts_->senders.end(), known)) continue;
    parts_->senders.push_back(std::make_shared<Sender>(parts_->context, parts_->host, parts_->tls, own, other));
    parts_->senders.back()->connect();
  }
}

void Peers::send(ServerId to, std::string_view message) {
  for (const auto& sender : parts_->senders)
    if (sender->to().id == to) sender->send(message);
}

void Peers::flush() {
  for (const auto& sender : parts_->senders) sender->flush();
}

void Peers::send_apart(ServerId to, RecordKind kind, std::string_view payload) {
  for (const auto& sender : parts_->senders)
    if (sender->to().id == to) sender->send_apart(kind, payload);
}

void Peers::send_gossip(ServerId to, std::string_view message) {
  for (const auto& sender : parts_->senders)
    if (sender->to().id == to && sender->welcomed()) sender->send_apart(RecordKind::gossip, message);
}

PeerTraffic Peers::traffic(ServerId to) const {
  for (const auto& sender : parts_->senders)
    if (sender->to().id == to) return sender->traffic();
  return {};
}

void Peers::hang_up(ServerId from) {
  std::erase_if(parts_->receivers, [&](const auto& receiver) {
    if (receiver->from() != from) return false;
    receiver->close();
    return true;
  });
}

bool Peers::connected(ServerId to) const {
  return std::any_of(parts_->senders.begin(), parts_->senders.end(),
                     [&](const auto& sender) { return sender->to().id == to && sender->up(); });
}

bool Peers::accepted(ServerId to) const {
  return std::ranges::any_of(parts_->senders, [&](const auto& sender) { return sender->to().id == to && sender->accepted(); });
}

std::string Peers::problem(ServerId to) const {
  for (const auto& sender : parts_->senders)
    if (sender->to().id == to) return sender->problem();
  return {};
}

bool Peers::hears(ServerId from) const {
  return std::ranges::any_of(parts_->receivers, [&](const auto& receiver) { return receiver->from() == from; });
}

void Peers::close() {
  error_code ignored;
  parts_->acceptor.close(ignored);
  for (const auto& sender : parts_->senders) sender->close();
  for (const auto& receiver : parts_->receivers) receiver->close();
  parts_->senders.clear();
  parts_->receivers.clear();
}

}  // namespace paxoscope::native
