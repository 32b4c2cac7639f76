#include "node/io/clients.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>
#include <chrono>
#include <deque>
#include <optional>

#include "node/io/socket/admission.h"
#include "node/store/inline_command.h"
#include "node/platform/clock.h"
#include "node/io/socket/listen.h"

namespace paxoscope::native {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

struct Clients::Parts {
  Parts(asio::io_context& io, Commands& carry_out, Tls keys)
      : context(io), commands(carry_out), tls(std::move(keys)), acceptor(context), timer(context) {}

  asio::io_context& context;
  Commands& commands;
  Tls tls;
  tcp::acceptor acceptor;
  asio::steady_timer timer;
  std::vector<std::shared_ptr<Connection>> connections;
  uint64_t met = 0;  ///< clients so far
  std::shared_ptr<ClientCounts> counts = std::make_shared<ClientCounts>();
};

/// Answers come in any order, and leave in that of their commands.
class Clients::Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, const std::shared_ptr<Parts>& parts)
      : socket_(std::move(socket), parts->tls), parts_(parts), transaction_(parts->commands.supports_transactions()) {
    client_.id = ++parts->met;
    client_.counts = parts->counts;
    error_code ignored;
    socket_.socket().set_option(tcp::no_delay(true), ignored);
    socket_.socket().set_option(tcp::socket::keep_alive(true), ignored);
  }

  /// If `refusal` is not empty, the client gets that error line after the TLS handshake and is disconnected.
  void start(std::string_view refusal = {}) {
    moved_ms_ = now_ms();
    socket_.greet("", [self = shared_from_this(), refusal](error_code error) {
      if (error) return self->end();
      self->phase_ = Phase::open;
      if (!refusal.empty()) self->disconnect_with(std::string(refusal));
      self->read();
    });
  }

  /// Enforces the timeouts; called once a second. A client that does not read its replies is only disconnected if it is
  /// deadlocked, or if `memory_is_short`.
  void check_timeouts(int64_t now, bool memory_is_short) {
    if (phase_ != Phase::open) {
      if (now - moved_ms_ > (phase_ == Phase::handshake ? kPatienceMs : kLingerMs)) end();
    } else if (writing_) {
      if (now - wrote_ms_ > kPatienceMs && (memory_is_short || end_ - begin_ >= kMaxReadAheadBytes)) return end();
      // Some clients send a whole pipeline before they read. Unless the server reads on, both sides wait forever.
      reads_ahead_ = now - wrote_ms_ > kStallMs;
      read();
    } else if (begin_ != end_ && !held_up_ && !client_.leaves && now - moved_ms_ > kPatienceMs) {
      disconnect_with("ERR Protocol error: timed out after 10 s waiting for the rest of the command");
    }
  }
  size_t buffered_bytes() const { return answered_bytes_ + (end_ - begin_); }
  void end() {
    close();
    if (const auto parts = parts_.lock()) {
      std::erase(parts->connections, shared_from_this());
      parts->counts->connected = parts->connections.size();
    }
  }
  void close() { socket_.close(); }

 private:
  static constexpr size_t kFirstRead = 16u << 10;
  static constexpr size_t kLeastRead = 4u << 10;
  static constexpr size_t kMaxReadAheadBytes = size_t{64} << 20;
  static constexpr size_t kWriteChunkBytes = size_t{256} << 10;
  static constexpr int64_t kStallMs = 200;
  static constexpr int64_t kLingerMs = 1'000;
  /// Commands of one kind go side by side. Those of the other wait for them, so that a client that does not wait for its answers
  /// reads what it has written before. An exclusive command, such as SNAPSHOT or HELLO, runs alone.
  enum class Kind : uint8_t { local, reads, writes, exclusive };
  enum class Phase : uint8_t {
    handshake,
    open,
    lingering,  ///< The last reply is sent. Closing with unread input would reset the connection and could lose it.
  };

  static Kind kind_of(const ClientCommand& command) {
    if (command.write != nullptr) return Kind::writes;
    if (command.read != nullptr) return Kind::reads;
    return command.name == "PING" || command.name == "ECHO" ? Kind::local : Kind::exclusive;
  }
  static Kind kind_of(const Transaction& transaction) {
    if (!transaction.local_commands.empty()) return Kind::exclusive;
    return transaction.writes ? Kind::writes : Kind::reads;
  }

  void read() {
    if (reading_ || input_ended_ || !socket_.is_open()) return;
    if (held_up_ && !(reads_ahead_ && end_ - begin_ < kMaxReadAheadBytes)) return;
    make_room();
    reading_ = true;
    socket_.async_read_some(asio::buffer(in_.data() + end_, in_.size() - end_), [self = shared_from_this()](error_code error, size_t bytes) {
      self->reading_ = false;
      // A client that has only shut down its sending side still gets its replies.
      self->input_ended_ = error == asio::error::eof || error == asio::ssl::error::stream_truncated;
      if (error && !self->input_ended_) return self->end();
      self->end_ += bytes;
      self->take_commands();
      self->input_ended_ ? self->write() : self->read();
    });
  }
  /// Moves or grows the input buffer, so no read may be in progress.
  void make_room() {
    if (begin_ != 0 && begin_ >= end_ - begin_) {
      std::copy(in_.begin() + static_cast<std::ptrdiff_t>(begin_), in_.begin() + static_cast<std::ptrdiff_t>(end_), in_.begin());
      end_ -= std::exchange(begin_, 0);
    }
    if (end_ == 0 && in_.size() > 2 * resp::kMostCommandBytes) {
      in_.clear();
      in_.shrink_to_fit();
    }
    if (in_.size() < end_ + kLeastRead) in_.resize(end_ + std::clamp(end_, kFirstRead, resp::kMostCommandBytes));
  }

  void take_commands() {
    const auto parts = parts_.lock();
    if (!parts || !socket_.is_open()) return;
    if (phase_ == Phase::open) moved_ms_ = now_ms();
    held_up_ = false;
    while (!client_.leaves) {
      const resp::Parsed parsed = resp::read_request({in_.data() + begin_, end_ - begin_}, words_, inline_words_);
      if (parsed.state == resp::Parsed::State::partial) break;
      if (parsed.state == resp::Parsed::State::wrong) {
        disconnect_with(std::string("ERR Protocol error: ") + parsed.reason);
        break;
      }
      held_up_ = !words_.empty() && !take(*parts);
      if (held_up_) break;
      if (!words_.empty()) ++parts->counts->commands;
      begin_ += parsed.bytes;
    }
    if (client_.leaves) begin_ = end_;
    forget_failed_watch_if_idle();
  }
  /// Runs before the error reply leaves, so any input that is waiting was sent without knowledge of it.
  void forget_failed_watch_if_idle() {
    error_code ignored;
    if (transaction_.watch_failed() && begin_ == end_ && socket_.socket().available(ignored) == 0) transaction_.forget_failed_watch();
  }
  /// False: not yet.
  bool take(Parts& parts) {
    // Backpressure: a command in flight counts with the largest reply that it could have.
    if (slots_.size() >= kMostWaiting || answered_bytes_ + reserved_bytes_ >= kMostAnswerBytes) return false;
    if (waiting_ != 0 && kind_ == Kind::exclusive) return false;
    const Result<const ClientCommand*> command = find_client_command(words_);
    if (!command) {
      answer(open_slot(), transaction_.reject(words_, command.error().text));
    } else if (const Transaction* transaction = transaction_.ready(**command)) {
      if (!admit(kind_of(*transaction))) return false;
      const Commands::Answer done = reserve(transaction->reply_bound);
      parts.commands.execute(client_, transaction_.finish(), done);
    } else if (std::optional<std::string> reply = transaction_.intercept(**command, words_)) {
      answer(open_slot(), std::move(*reply));
    } else {
      if (!admit(kind_of(**command))) return false;
      Commands::Answer done = reserve(reply_bound(**command, words_));
      if ((*command)->name == "WATCH") done = recording_watch(std::move(done));
      parts.commands.take(client_, **command, words_, std::move(done));
    }
    return true;
  }
  /// Wraps the reply function of the WATCH in `words_`. WATCH is exclusive, so later commands see its outcome.
  Commands::Answer recording_watch(Commands::Answer done) {
    return [self = shared_from_this(), command = resp::command(words_), done = std::move(done)](std::string reply) {
      std::vector<std::string_view> words;
      resp::read_command(command, words);
      reply.starts_with('+') ? self->transaction_.watch(words, self->client_.watch_position) : self->transaction_.fail_watch();
      done(std::move(reply));
    };
  }
  /// Returns whether a command of this kind may start alongside those in flight, and if so records its kind.
  bool admit(Kind kind) {
    if (kind == Kind::local) return true;
    if (waiting_ != 0 && kind != kind_) return false;
    kind_ = kind;
    return true;
  }
  /// Opens a slot for a reply of at most about `bytes` bytes, and returns the function that fills it.
  Commands::Answer reserve(size_t bytes) {
    reserved_bytes_ += bytes;
    return [self = shared_from_this(), slot = open_slot(), bytes](std::string reply) {
      self->reserved_bytes_ -= bytes;
      self->answer(slot, std::move(reply));
    };
  }

  uint64_t open_slot() {
    slots_.emplace_back();
    ++waiting_;
    return first_slot_ + slots_.size() - 1;
  }
  void disconnect_with(const std::string& line) {
    client_.leaves = true;
    answer(open_slot(), resp::error_reply(line));
  }
  void answer(uint64_t slot, std::string reply) {
    --waiting_;
    answered_bytes_ += reply.size();
    slots_[slot - first_slot_] = std::move(reply);
    if (due_ || !socket_.is_open()) return;
    due_ = true;  // all answers of a round leave together
    asio::post(socket_.get_executor(), [self = shared_from_this()] {
      self->due_ = false;
      self->go_on();
    });
  }
  void go_on() {
    forget_failed_watch_if_idle();
    write();
    if (!held_up_) return;
    take_commands();
    input_ended_ ? write() : read();
  }

  /// Moves the replies that are next in order to the output queue, joining small ones.
  void collect_replies() {
    for (; !slots_.empty() && slots_.front(); slots_.pop_front(), ++first_slot_) {
      std::string& reply = *slots_.front();
      const bool last_is_in_use = writing_ && out_.size() == 1;
      if (!out_.empty() && !last_is_in_use && out_.back().size() + reply.size() <= kWriteChunkBytes)
        out_.back() += reply;
      else
        out_.push_back(std::move(reply));
    }
  }
  void write() {
    collect_replies();
    if (writing_ || !socket_.is_open()) return;
    if (out_.empty()) return close_if_finished();
    writing_ = true;
    wrote_ms_ = now_ms();
    const auto chunk = asio::buffer(asio::buffer(out_.front()) + sent_bytes_, kWriteChunkBytes);
    asio::async_write(socket_, chunk, [self = shared_from_this()](error_code error, size_t bytes) {
      self->writing_ = self->reads_ahead_ = false;
      if (error) return self->end();
      self->answered_bytes_ -= bytes;
      self->sent_bytes_ += bytes;
      if (self->sent_bytes_ == self->out_.front().size()) {
        self->out_.pop_front();
        self->sent_bytes_ = 0;
      }
      self->go_on();
    });
  }
  void close_if_finished() {
    if (!slots_.empty() || held_up_) return;
    if (input_ended_) return end();
    if (!client_.leaves || phase_ == Phase::lingering) return;
    phase_ = Phase::lingering;
    moved_ms_ = now_ms();
    error_code ignored;
    socket_.socket().shutdown(tcp::socket::shutdown_send, ignored);
  }

  Channel socket_;
  std::weak_ptr<Parts> parts_;
  Client client_;
  TransactionQueue transaction_;
  Phase phase_ = Phase::handshake;
  std::string in_;
  size_t begin_ = 0;       ///< The offset of the first command that has not been taken.
  size_t end_ = 0;         ///< of what was read
  bool reading_ = false;
  bool held_up_ = false;   ///< the next command waits for answers to those before it
  bool reads_ahead_ = false;  ///< The client is not reading, so its input is buffered even while commands are held up.
  bool input_ended_ = false;
  std::vector<std::string_view> words_;
  std::vector<std::string> inline_words_;

  std::deque<std::optional<std::string>> slots_;  ///< a reply for each command; none: it is still to come
  uint64_t first_slot_ = 0;
  size_t waiting_ = 0;     ///< commands without a reply…
  Kind kind_ = Kind::local;  ///< …and what they do
  std::deque<std::string> out_;
  size_t sent_bytes_ = 0;      ///< The part of out_.front() that has been sent.
  size_t answered_bytes_ = 0;  ///< not taken yet
  size_t reserved_bytes_ = 0;  ///< The sum of the reply bounds of the commands in flight.
  bool due_ = false;
  bool writing_ = false;
  int64_t moved_ms_ = 0;   ///< When the input last made progress, or the handshake or lingering began.
  int64_t wrote_ms_ = 0;   ///< When the current write began.
};

Clients::Clients(asio::io_context& context, Commands& commands, Tls tls)
    : parts_(std::make_shared<Parts>(context, commands, std::move(tls))) {}

Clients::~Clients() {
  error_code ignored;
  parts_->acceptor.close(ignored);
  for (const auto& connection : parts_->connections) connection->close();
  parts_->connections.clear();
}

const ClientCounts& Clients::counts() const { return *parts_->counts; }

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
    constexpr size_t kMaxBufferedBytes = size_t{512} << 20;  // for all clients together
    size_t buffered = 0;
    for (const auto& connection : all) buffered += connection->buffered_bytes();
    for (const auto& connection : all) connection->check_timeouts(now_ms(), buffered > kMaxBufferedBytes);
    look_for_idlers(parts);
  });
}

}  // namespace paxoscope::native
