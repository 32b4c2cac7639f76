// One client's connection to the Redis port, without its socket: bytes and the time come in, and bytes go
// out. It decides when each pipelined command may start, queues transactions, applies back-pressure and
// enforces the timeouts. `Clients` drives it with Asio, and the simulator with its own network and clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "node/store/client_memory.h"
#include "node/store/ordered_replies.h"
#include "node/store/reply_scheduler.h"
#include "node/store/requests.h"
#include "node/store/transaction.h"

namespace paxoscope::native {

/// What a connection needs from whoever moves its bytes.
class ClientTransport {
 public:
  virtual ~ClientTransport() = default;
  /// Asks for a call of ClientConnection::advance(), after this call has returned. There is one request
  /// however many replies arrive before that call, so the replies of one round leave together.
  virtual void request_advance() = 0;
  /// Returns whether bytes from the client have arrived that the connection has not been given yet.
  virtual bool has_unread_input() = 0;
  /// Returns how many sent bytes the client's machine has not acknowledged. A change shows that a slow client
  /// is reading, long before the socket takes more output.
  virtual size_t unacknowledged_bytes() { return 0; }
  /// Asks for a call of advance() after `delay_ms`, in place of an earlier such request. It is used only
  /// while there are unacknowledged bytes.
  virtual void request_advance_after(int64_t /*delay_ms*/) {}
};

/// The thresholds at which a connection stops starting commands or accepting input.
struct ClientLimits {
  size_t max_waiting_commands = 1'024;
  /// For unsent replies. A command in flight counts with the largest reply that it could have.
  size_t max_reply_bytes = size_t{64} << 20;
  /// For the input of a client that sends without reading its replies.
  size_t max_read_ahead_bytes = size_t{64} << 20;
};

/// After each call that takes the time, the transport sends output(), reads if wants_input(), and acts on
/// state().
class ClientConnection final : private ReplyScheduler {
 public:
  /// How long a command may stay half sent, and how long a deadlocked client is kept.
  static constexpr int64_t kPatienceMs = 10'000;

  /// A connection only moves down this list, and may skip states.
  enum class State : uint8_t {
    open,
    draining,  ///< After QUIT or a protocol error. Input is discarded, and the remaining replies are sent.
    /// The last reply has been sent, and the transport shuts down its sending side. Closing with unread input
    /// would reset the connection, which could lose that reply.
    lingering,
    closed,  ///< The transport closes the socket. Replies that still arrive are dropped.
  };

  /// `commands` must stay alive until the connection is closed, and `transport` as long as the connection.
  /// `id` is not 0, and differs from that of the server's other connections, which share `counts` and
  /// `memory`.
  ClientConnection(Commands& commands, ClientTransport& transport, uint64_t id,
                   std::shared_ptr<ClientCounts> counts, const ClientLimits& limits = {},
                   std::shared_ptr<ClientMemory> memory = std::make_shared<ClientMemory>());
  /// Commands in flight refer to the connection. It may be destroyed only if there are none, or if they will
  /// never be answered.
  ClientConnection(const ClientConnection&) = delete;
  ClientConnection& operator=(const ClientConnection&) = delete;

  /// Returns whether the transport should read. This is the back-pressure; more input is never an error.
  bool wants_input() const;
  /// Takes bytes from the client, and starts the commands that may start.
  void receive(std::string_view bytes, int64_t now_ms);
  /// Like receive(), without a copy: the transport reads into input_space() and passes the size to
  /// received(). The space stays valid until the next call of input_space() or receive().
  std::span<char> input_space();
  void received(size_t bytes, int64_t now_ms);
  /// The client has shut down its sending side. It still gets its replies.
  void end_input(int64_t now_ms);

  /// Moves finished replies to the output, and starts the commands that waited for them.
  void advance(int64_t now_ms);
  /// Returns the next bytes for the client. They stay valid until sent() is called.
  std::string_view output() const { return state_ == State::closed ? std::string_view() : replies_.output(); }
  /// Reports that the first `bytes` bytes of output() have been sent.
  void sent(size_t bytes, int64_t now_ms);

  /// Enforces the timeouts; call it about once a second. A client that does not read its replies is
  /// disconnected only if it is deadlocked, or if other clients need the memory that it holds.
  void check_timeouts(int64_t now_ms);
  /// Sends the error `line` after the earlier replies, and then disconnects. Requires State::open.
  void disconnect_with(std::string_view line);
  /// Reports that the socket has failed or was closed.
  void close();

  State state() const { return state_; }
  size_t commands_in_flight() const { return replies_.unanswered(); }
  /// Returns the size of the unprocessed input and the unsent replies.
  size_t buffered_bytes() const { return replies_.unsent_bytes() + input().size(); }
  /// Returns whether the next command waits for earlier commands, for memory, or for the client to read.
  bool blocked() const { return blocked_; }

 private:
  /// Reads run alongside reads, and writes alongside writes. Each kind waits for the other, so a client that
  /// pipelines its commands reads its own writes. An exclusive command, such as SNAPSHOT or HELLO, runs
  /// alone.
  enum class Kind : uint8_t { local, reads, writes, exclusive };

  /// A confirmed read whose reply has not been built.
  struct DeferredReply {
    Builder builder;
    size_t bytes = 0;  ///< The size that the reply had at the last attempt; 0 before the first.
  };

  static Kind kind_of(const ClientCommand& command);
  static Kind kind_of(const Transaction& transaction);

  std::string_view input() const { return std::string_view(input_.data() + begin_, end_ - begin_); }
  void compact_input();
  void take_commands(int64_t now_ms);
  bool take_command(size_t bytes);
  bool admit(Kind kind);
  bool shares_failure(bool writes) const;
  std::optional<CommandCharge> request_memory(Kind kind, size_t bytes, size_t reservation);
  Commands::Answer reserve_reply(size_t bound, const CommandCharge& charge);
  Commands::Answer reserve_watch_reply(const CommandCharge& charge);
  void schedule(Builder builder) override;
  std::optional<size_t> request_reply_room(size_t bytes, bool may_get_stuck);
  bool try_to_build(DeferredReply& reply);
  void report_memory();
  void request_advance();
  void drop_if_unaffordable(uint64_t number, std::string& reply) const;
  void fill_reply(uint64_t number, std::string&& reply);
  void reply_now(std::string reply) { fill_reply(replies_.reserve(0), std::move(reply)); }
  bool has_waiting_input();
  void forget_failures_if_idle();
  void prevent_pipeline_retry(std::string& error, bool is_last_reply);
  void flush(int64_t now_ms);
  void take_turn(int64_t now_ms, bool has_new_input);
  void settle(int64_t now_ms);

  Commands& commands_;
  ClientTransport& transport_;
  ClientLimits limits_;
  std::shared_ptr<ClientCounts> counts_;
  MemoryAccount memory_;
  Client client_;
  State state_ = State::open;

  std::string input_;
  size_t begin_ = 0;  ///< The offset in `input_` of the first command that has not been taken.
  size_t end_ = 0;    ///< The offset in `input_` after the last byte that was received.
  bool input_ended_ = false;
  bool reads_ahead_ = false;  ///< The client is not reading, so input is accepted even while `blocked_`.
  std::vector<std::string_view> words_;    ///< The command that is being taken.
  std::vector<std::string> inline_words_;  ///< Holds its words if it is an inline command.

  size_t next_command_bytes_ = 0;  ///< The first command in the input has at least this size.

  bool blocked_ = false;          ///< The input starts with a whole command, which may not start yet.
  bool pipeline_failed_ = false;  ///< A command failed in an outage, and input has been waiting ever since.
  uint32_t checks_since_failure_ = 0;  ///< The calls of check_timeouts() since `pipeline_failed_` was set.
  Kind kind_ = Kind::local;            ///< The kind of the commands in flight.
  bool uses_store_ = false;            ///< The commands in flight read, write or watch keys.
  TransactionQueue transaction_;
  std::string watch_in_flight_;  ///< The WATCH command that awaits its reply, as a RESP array.

  OrderedReplies replies_;
  std::list<DeferredReply> deferred_;  ///< No command starts until these have been built.
  bool awaits_socket_ = false;  ///< A reply has no memory because the client has not emptied its socket.
  size_t unread_bound_ = 0;     ///< At least the number of unacknowledged bytes. It saves system calls.
  bool advance_requested_ = false;
  int64_t input_ms_ = 0;             ///< When the input last made progress, or lingering began.
  int64_t output_ms_ = 0;            ///< When the output last made progress.
  size_t unacknowledged_bytes_ = 0;  ///< As of the last check_timeouts() with pending output.
  int64_t acknowledged_ms_ = 0;      ///< When that number last changed.
};

}  // namespace paxoscope::native
