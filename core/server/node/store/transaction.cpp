#include "node/store/transaction.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"

namespace paxoscope::native {

namespace {

constexpr const char* kOkReply = "+OK\r\n";
constexpr const char* kNoTransactions =
    "ERR the register protocol does not support transactions; commands are refused until EXEC or DISCARD";

}  // namespace

const Transaction* TransactionQueue::ready(const ClientCommand& command) const {
  return open_ && !aborted_ && !watch_failed_ && command.name == "EXEC" ? &queued_ : nullptr;
}

Transaction TransactionQueue::finish() {
  open_ = aborted_ = watch_failed_ = false;
  for (const auto& [key, position] : std::exchange(watched_, {})) queued_.watched.push_back({key, position});
  return std::exchange(queued_, {});
}

std::optional<std::string> TransactionQueue::intercept(const ClientCommand& command, resp::Words words) {
  const std::string_view name = command.name;
  if (name == "MULTI") return begin();
  if (name == "WATCH") return check_watch(words);
  if (name == "EXEC" || name == "DISCARD") {
    if (!open_) return resp::error_reply(concat("ERR ", name, " without MULTI"));
    const bool watch_failed = watch_failed_;
    finish();
    if (name == "DISCARD") return kOkReply;
    return resp::error_reply(watch_failed ? "EXECABORT Transaction discarded because WATCH failed."
                                          : "EXECABORT Transaction discarded because of previous errors.");
  }
  if (name == "RESET" || (name == "UNWATCH" && !open_)) finish();
  if (!open_ || name == "QUIT") return std::nullopt;
  return enqueue(command, words);
}

std::string TransactionQueue::reject(resp::Words words, const std::string& error) {
  if (resp::equals_keyword(words.front(), "WATCH")) fail_watch();
  if (!resp::equals_keyword(words.front(), "EXEC")) return abort_with(error);
  finish();
  return resp::error_reply("EXECABORT Transaction discarded because of: " +
                           error.substr(error.find(' ') + 1));
}

void TransactionQueue::watch(resp::Words words, LogIndex position) {
  for (const std::string_view key : words.subspan(1)) watched_.emplace(key, position);
}

/// Returns the error reply, or nothing if the caller must run the command.
std::optional<std::string> TransactionQueue::check_watch(resp::Words words) {
  if (open_) return resp::error_reply("ERR WATCH inside MULTI is not allowed");
  std::set<std::string_view> added;
  for (const std::string_view key : words.subspan(1))
    if (!watched_.contains(key)) added.insert(key);
  if (watched_.size() + added.size() <= Transaction::kMaxWatchedKeys) return std::nullopt;
  fail_watch();
  return resp::error_reply("ERR too many watched keys: the limit is 1024 per connection");
}

std::string TransactionQueue::begin() {
  if (open_) return resp::error_reply("ERR MULTI calls can not be nested");
  // MULTI succeeds even without support for transactions. If it were refused, the commands that a client has
  // pipelined would run one by one, or the connection would be left in a state that the client cannot know.
  open_ = true;
  aborted_ = !supported_;
  return kOkReply;
}

std::string TransactionQueue::enqueue(const ClientCommand& command, resp::Words words) {
  if (!supported_) return abort_with(kNoTransactions);
  // A session's id is the index of its log entry, so two sessions cannot share an entry.
  if (is_cluster_command(command, words) || command.name == "SESSION")
    return abort_with(concat("ERR ", command.name, " is not allowed inside a transaction"));
  if (const Result<void> supported = check_supported(words); !supported)
    return abort_with(supported.error().text);

  std::string bytes = resp::command(words);
  if (queued_.bytes + bytes.size() > Transaction::kMaxBytes)
    return abort_with("ERR transaction is too large: the limit is 4 MiB of commands");
  if (!aborted_) {
    queued_.bytes += bytes.size();
    if (command.read != nullptr || command.write != nullptr)
      queued_.store_commands += bytes;
    else
      queued_.local_commands.push_back({queued_.count, std::move(bytes)});
    ++queued_.count;
    queued_.reply_bound = std::min(queued_.reply_bound + reply_bound(command, words), resp::kMaxReplyBytes);
    queued_.reply_overhead_bound += reply_overhead_bound(command, words);
    queued_.writes = queued_.writes || command.write != nullptr;
    queued_.may_grow = queued_.may_grow || (command.write != nullptr && command.name != "DEL");
  }
  return "+QUEUED\r\n";
}

std::string TransactionQueue::abort_with(const std::string& error) {
  aborted_ = open_;
  queued_ = {};
  return resp::error_reply(error);
}

}  // namespace paxoscope::native
