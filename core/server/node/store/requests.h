// The commands of `paxoscope serve`, carried out: by the log, from the state, or from what this server knows itself.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/store/commands.h"
#include "node/store/key_values.h"
#include "node/node.h"
#include "node/store/request.h"
#include "node/store/transaction.h"

namespace paxoscope::native {

/// Statistics of the Redis port, for INFO.
struct ClientCounts {
  size_t connected = 0;
  size_t limit = 0;       ///< The maximum number of connected clients.
  uint64_t accepted = 0;
  uint64_t rejected = 0;  ///< Connections refused because of the limit.
  uint64_t commands = 0;
  int64_t process_id = 0;
};

class ReplyScheduler;  // node/store/reply_scheduler.h

/// What a connection has said about itself.
struct Client {
  uint64_t id = 0;
  int version = 2;          ///< of the Redis protocol
  bool reads_here = false;  ///< what this server has will do, though it may be old
  bool leaves = false;      ///< after the next answer
  std::string name = {};    ///< Set by CLIENT SETNAME; empty if there is none.
  std::shared_ptr<const ClientCounts> counts = {};  ///< Null unless the client is connected to the Redis port.
  LogIndex watch_position = 0;  ///< Where the latest successful WATCH took effect. Set before its reply.
  ReplyScheduler* scheduler = nullptr;  ///< If null, replies are built at once. It outlives the client's commands.
};

/// A reply of up to this size needs no reservation, and is never dropped.
inline constexpr size_t kShortReplyBytes = 256;
inline constexpr const char* kReplyDropped = "UNKNOWN the command was executed, but the server had no memory for its reply";

/// Carries out commands.
class Commands {
 public:
  /// A reply of the Redis protocol, in the client's version.
  using Answer = std::function<void(std::string reply)>;

  virtual ~Commands() = default;
  /// `answer` is called once, perhaps before this returns. The words are not needed any longer then.
  virtual void take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) = 0;

  /// Returns whether execute() is implemented. If not, connections refuse every command after MULTI.
  virtual bool supports_transactions() const { return false; }
  /// Runs a transaction atomically. `answer` is called once, as for take(); `client` must stay alive until then.
  virtual void execute(Client& /*client*/, const Transaction& /*transaction*/, const Answer& answer) {
    answer(resp::error_reply("EXECABORT Transaction discarded because transactions are not supported."));
  }

  /// Returns how much memory a connection must set aside before the command starts, for the stored keys and values in its reply.
  /// It is 0 for a reply that is built through Client::scheduler. It may be an estimate: a larger reply is kept if memory allows,
  /// and is otherwise replaced by kReplyDropped.
  virtual size_t reply_reservation(const ClientCommand& command, resp::Words words) const { return reply_bound(command, words); }
  /// The same for the whole reply to a transaction.
  virtual size_t transaction_reservation(const Transaction& transaction) const {
    return std::min(transaction.reply_bound + transaction.reply_overhead_bound, resp::kMaxReplyBytes);
  }
};

struct Here;

class Requests final : public Commands {
 public:
  static constexpr size_t kMostStateBytes = 1u << 30;  ///< with more, only DEL is taken

  /// Returns the calendar time in milliseconds since 1970, by which sessions expire.
  using WallClock = std::function<uint64_t()>;

  /// Uses the system's clock. This object must stay alive until the node has answered its requests, or has stopped.
  Requests(Node<Request>& node, const KeyValues& machine);
  /// `node` applies encoded Requests to `machine`.
  Requests(NodeCore& node, const KeyValues& machine, WallClock clock) : node_(node), machine_(machine), clock_(std::move(clock)) {}

  void take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) override;
  bool supports_transactions() const override { return true; }
  void execute(Client& client, const Transaction& transaction, const Answer& answer) override;
  size_t reply_reservation(const ClientCommand& command, resp::Words words) const override;
  size_t transaction_reservation(const Transaction& transaction) const override;
  /// Takes the reply to an entry that has just been applied. The node holds replies until its round ends, where no connection can
  /// count them, so this replaces them with kReplyDropped once they exceed their reservations by `max_excess_bytes`.
  void limit_round_replies(std::string& reply, size_t max_excess_bytes);

 private:
  /// How large the replies to writes in flight can be, and how large they are expected to be.
  struct ReplySize {
    size_t bound = 0;
    size_t reserved = 0;
  };

  /// A read or write that the node has not finished. These records are reused, so that a command allocates nothing.
  struct Pending {
    Answer answer = {};
    int version = 2;                      ///< The client's RESP version.
    const ClientCommand* read = nullptr;  ///< Null for a write.
    std::string words = {};               ///< The words of a read, one after another.
    std::vector<size_t> word_sizes = {};
    NodeCore::Done transaction = {};  ///< Completes a read-only transaction, which uses no other member.
    ReplyScheduler* scheduler = nullptr;  ///< The client's.
    ReplySize reply_size = {};            ///< Set for a write.
  };

  static constexpr size_t kAnswered = SIZE_MAX;

  /// Returns the index of an empty record in `pending_`.
  size_t add_pending();
  void start_read(size_t index);
  void finish_read(uint64_t number, Ending&& ending);
  /// Replies to the request at this index of `pending_`, and frees the record.
  void finish(size_t index, Ending&& ending);
  /// The ReplyScheduler::Builder of the confirmed read at this index of `pending_`.
  size_t build_read_reply(size_t index, std::optional<size_t> room);
  void answer_pending(size_t index, std::string&& reply);
  void execute_read_only(Client& client, const Transaction& transaction, const Answer& answer);
  ReplySize begin_write(const ReplySize& size);
  void end_write(const ReplySize& size);
  void propose(std::string command, NodeCore::Done done);
  Here here() const;
  /// Builds the reply to EXEC from the RESP2 array of the store's replies and the transaction's local commands.
  std::string exec_reply(Client& client, const std::vector<Transaction::LocalCommand>& local, size_t count, std::string_view stored) const;
  void write(const Client& client, const ClientCommand& command, resp::Words words, Answer answer);
  void read(const Client& client, const ClientCommand& command, resp::Words words, Answer answer);
  void watch(Client& client, resp::Words words, Answer answer);
  void change_members(const ClientCommand& command, resp::Words words, const Answer& answer);
  void save_state(bool local, const Answer& answer);

  NodeCore& node_;
  const KeyValues& machine_;
  WallClock clock_;
  ReplySize open_writes_;
  size_t round_reply_bytes_ = 0;  ///< The long replies that were built since a write last ended.
  std::vector<Pending> pending_;
  std::vector<size_t> unused_;  ///< The indexes of the free records in `pending_`.
  std::deque<size_t> open_reads_;  ///< Indexes in `pending_`, or kAnswered, in the order in which the reads started.
  uint64_t first_read_ = 0;        ///< The number of the first of them.
  // Buffers that are kept for their memory.
  std::string entry_;
  std::vector<std::string_view> words_;
};

/// "-TRYAGAIN no leader was found in time\r\n"
std::string error_of(const Ending& ending);

/// What a server can say of itself.
struct Here {
  std::function<NodeStatus()> status;
  std::function<std::string()> state;  ///< lines of INFO
  size_t keys = 0;                     ///< The number of keys in this server's copy of the store.
  size_t bytes = 0;                    ///< The approximate memory that they use.
};
/// A command that neither reads nor writes the replicated state: this server answers at once (local_commands.cpp).
void answer_here(const ClientCommand& command, Client& client, resp::Words words, const Here& here, resp::Replies& out);

}  // namespace paxoscope::native
