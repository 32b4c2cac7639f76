#include "node/clients/transaction.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope::native {

namespace {

constexpr const char* kOkReply = "+OK\r\n";
constexpr const char* kNoTransactions =
    "ERR the register protocol does not support transactions; commands are refused until EXEC or DISCARD";

}  // namespace

const Transaction* TransactionQueue::ready(const ClientCommand& command) const {
  return open_ && !aborted_ && !watched_ && command.name == "EXEC" ? &queued_ : nullptr;
}

Transaction TransactionQueue::finish() {
  open_ = aborted_ = watched_ = false;
  return std::exchange(queued_, {});
}

std::optional<std::string> TransactionQueue::intercept(const ClientCommand& command, resp::Words words) {
  const std::string_view name = command.name;
  if (name == "MULTI") return begin();
  if (name == "WATCH") {
    watched_ = true;
    return resp::error_reply(
        "ERR WATCH is not supported, so the next EXEC will be aborted unless you send UNWATCH; "
        "use SET key value IFEQ old to compare and set");
  }
  if (name == "EXEC" || name == "DISCARD") {
    if (!open_) return resp::error_reply(concat("ERR ", name, " without MULTI"));
    const bool watched = watched_;
    finish();
    if (name == "DISCARD") return kOkReply;
    return resp::error_reply(watched ? "EXECABORT Transaction discarded because WATCH is not supported."
                                     : "EXECABORT Transaction discarded because of previous errors.");
  }
  if (name == "RESET" || (name == "UNWATCH" && !open_)) finish();
  if (!open_ || name == "QUIT") return std::nullopt;
  return enqueue(command, words);
}

std::string TransactionQueue::reject(resp::Words words, const std::string& error) {
  if (resp::equals_keyword(words.front(), "WATCH")) watched_ = true;
  if (!resp::equals_keyword(words.front(), "EXEC")) return abort_with(error);
  finish();
  return resp::error_reply("EXECABORT Transaction discarded because of: " +
                           error.substr(error.find(' ') + 1));
}

std::string TransactionQueue::begin() {
  if (open_) return resp::error_reply("ERR MULTI calls can not be nested");
  // Clients pipeline a transaction without waiting for this reply, so even a refused MULTI opens one.
  open_ = true;
  return supported_ ? kOkReply : abort_with(kNoTransactions);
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
