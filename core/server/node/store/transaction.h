// MULTI, EXEC, DISCARD and WATCH: the commands that one connection has queued, and the keys that it watches.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/store/commands.h"

namespace paxoscope::native {

/// The commands between MULTI and EXEC.
struct Transaction {
  /// The maximum size of the encoded commands. It bounds the size of the log entry.
  static constexpr size_t kMaxBytes = resp::kMostCommandBytes;

  /// The maximum number of keys that one connection watches at a time.
  static constexpr size_t kMaxWatchedKeys = 1'024;

  /// A command such as PING, which the receiving server answers without the replicated state.
  struct LocalCommand {
    size_t position = 0;  ///< Its zero-based position among all commands of the transaction.
    std::string bytes;    ///< A RESP array.
  };

  std::string store_commands;  ///< The commands that read or write keys, as consecutive RESP arrays.
  std::vector<LocalCommand> local_commands;
  size_t count = 0;        ///< The number of commands of both kinds.
  size_t bytes = 0;        ///< Their encoded size.
  size_t reply_bound = 0;  ///< The sum of their reply_bound(), capped at resp::kMaxReplyBytes.
  bool writes = false;
  bool may_grow = false;                 ///< Some write is not a DEL.
  std::vector<WatchedKey> watched = {};  ///< The transaction runs only if these keys are unchanged.
  size_t reply_overhead_bound = 0;       ///< The sum of the commands' reply_overhead_bound().
};

/// The transaction state of one connection. It answers the commands that control a transaction and queues
/// the others; it never runs one.
class TransactionQueue {
 public:
  /// If `supported` is false, every command between MULTI and EXEC or DISCARD is refused.
  explicit TransactionQueue(bool supported) : supported_(supported) {}

  /// Returns the transaction that `command` would run, or null unless `command` is an EXEC that succeeds.
  const Transaction* ready(const ClientCommand& command) const;

  /// Ends the transaction, forgets the watched keys, and returns both.
  Transaction finish();

  /// Returns the RESP reply if `command` controls the transaction or belongs to it. Returns nothing if the
  /// caller must run the command; the call may then be repeated. Requires `ready(command) == nullptr`.
  std::optional<std::string> intercept(const ClientCommand& command, resp::Words words);

  /// Records that find_client_command() rejected `words` with `error`, which aborts an open transaction.
  /// Returns the RESP reply.
  std::string reject(resp::Words words, const std::string& error);

  /// Records that the WATCH command `words`, which intercept() left to the caller, took effect at `position`.
  void watch(resp::Words words, LogIndex position);

  /// Records that a WATCH failed. The client may already have sent the transaction that relies on it, so
  /// EXEC is aborted until forget_failed_watch().
  void fail_watch() { watch_failed_ = true; }

  /// Call this when the client has sent nothing that is still unprocessed. It sees the error before it sends
  /// more, so whatever follows is unrelated, and may come from another user of a connection pool.
  void forget_failed_watch() { watch_failed_ = watch_failed_ && open_; }

  bool watch_failed() const { return watch_failed_; }

 private:
  std::optional<std::string> check_watch(resp::Words words);
  std::string begin();
  std::string enqueue(const ClientCommand& command, resp::Words words);
  std::string abort_with(const std::string& error);

  bool supported_;
  bool open_ = false;     ///< MULTI was received, and no EXEC or DISCARD since.
  bool aborted_ = false;  ///< A command could not be queued.
  bool watch_failed_ = false;
  std::map<std::string, LogIndex, std::less<>> watched_;  ///< The position of each key's first WATCH.
  Transaction queued_;
};

}  // namespace paxoscope::native
