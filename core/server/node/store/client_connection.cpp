#include "node/store/client_connection.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "node/store/inline_command.h"

namespace paxoscope::native {

namespace {

constexpr size_t kFirstReadBytes = size_t{16} << 10;
constexpr size_t kMinReadBytes = size_t{4} << 10;
constexpr int64_t kOutputStallMs = 200;
constexpr int64_t kLingerMs = 1'000;
/// The bookkeeping of a command in flight, and a short reply.
constexpr size_t kCommandOverheadBytes = 256;

/// A client library may send the command again after this prefix.
constexpr std::string_view kRetriedPrefix = "-TRYAGAIN ";
constexpr const char* kEarlierFailure =
    "-TRYAGAIN not executed, because an earlier command has just failed\r\n";

/// Returns whether the cluster has failed to serve the read or write that gets this reply.
bool reports_outage(std::string_view reply) {
  return reply.starts_with(kRetriedPrefix) ||
         (reply.starts_with("-UNKNOWN ") && reply != resp::error_reply(kReplyDropped));
}

}  // namespace

ClientConnection::ClientConnection(Commands& commands, ClientTransport& transport, uint64_t id,
                                   std::shared_ptr<ClientCounts> counts, const ClientLimits& limits,
                                   std::shared_ptr<ClientMemory> memory)
    : commands_(commands),
      transport_(transport),
      limits_(limits),
      counts_(std::move(counts)),
      memory_(std::move(memory), [this] { request_advance(); }),
      client_{.id = id, .counts = counts_, .scheduler = this},
      transaction_(commands.supports_transactions()) {
  PAXO_ASSERT(id != 0 && counts_ != nullptr);
  PAXO_ASSERT(limits.max_waiting_commands != 0 && limits.max_reply_bytes != 0);
}

// --- input

bool ClientConnection::wants_input() const {
  if (state_ == State::closed || input_ended_) return false;
  return !blocked_ ||
         (reads_ahead_ && input().size() < limits_.max_read_ahead_bytes && memory_.may_read_ahead());
}

void ClientConnection::receive(std::string_view bytes, int64_t now_ms) {
  compact_input();
  if (input_.size() < end_ + bytes.size()) input_.resize(end_ + bytes.size());
  bytes.copy(input_.data() + end_, bytes.size());
  received(bytes.size(), now_ms);
}

std::span<char> ClientConnection::input_space() {
  compact_input();
  if (input_.size() < end_ + kMinReadBytes) {
    // The buffer doubles, but the last step to a large argument is exact.
    const size_t command_end = begin_ + next_command_bytes_;
    const bool is_last_step = command_end > end_ + end_ / 2 && command_end <= 4 * end_;
    input_.resize(is_last_step ? command_end + kFirstReadBytes
                               : end_ + std::clamp(end_, kFirstReadBytes, resp::kMostCommandBytes));
  }
  memory_.hold_input(input_.size());
  return std::span(input_).subspan(end_);
}

void ClientConnection::compact_input() {
  if (begin_ == 0 || begin_ < input().size()) return;
  std::ranges::copy(input(), input_.begin());
  end_ -= std::exchange(begin_, 0);
  const size_t needed = std::max(end_, next_command_bytes_) + kFirstReadBytes;
  if (input_.size() < 2 * needed) return;
  if (input_.size() > 2 * resp::kMostCommandBytes || !memory_.may_keep_spare_input()) {
    input_.resize(end_);
    input_.shrink_to_fit();
  }
}

void ClientConnection::received(size_t bytes, int64_t now_ms) {
  PAXO_ASSERT(!input_ended_ && bytes <= input_.size() - end_);
  end_ += bytes;
  memory_.hold_input(input_.size());
  if (state_ == State::open)
    take_turn(now_ms, true);
  else
    begin_ = end_;
  settle(now_ms);
}

void ClientConnection::end_input(int64_t now_ms) {
  input_ended_ = true;
  settle(now_ms);
}

// --- commands

ClientConnection::Kind ClientConnection::kind_of(const ClientCommand& command) {
  if (command.write != nullptr) return Kind::writes;
  if (command.read != nullptr) return Kind::reads;
  return command.name == "PING" || command.name == "ECHO" ? Kind::local : Kind::exclusive;
}

ClientConnection::Kind ClientConnection::kind_of(const Transaction& transaction) {
  if (!transaction.local_commands.empty()) return Kind::exclusive;
  return transaction.writes ? Kind::writes : Kind::reads;
}

void ClientConnection::take_commands(int64_t now_ms) {
  PAXO_ASSERT(state_ == State::open);
  input_ms_ = now_ms;
  blocked_ = false;
  next_command_bytes_ = 0;
  while (begin_ != end_ && !client_.leaves) {
    const resp::Parsed parsed = resp::read_request(input(), words_, inline_words_);
    if (parsed.state == resp::Parsed::State::partial) {
      next_command_bytes_ = parsed.bytes;
      break;
    }
    if (parsed.state == resp::Parsed::State::wrong)
      return disconnect_with(std::string("ERR Protocol error: ") + parsed.reason);
    if (!words_.empty()) {
      blocked_ = !take_command(parsed.bytes);
      if (blocked_) {
        next_command_bytes_ = parsed.bytes;
        break;
      }
      ++counts_->commands;
    }
    begin_ += parsed.bytes;
  }
  forget_failures_if_idle();
}

/// Starts, queues or rejects the command in `words_`, which has this size. Returns false if it has to wait.
bool ClientConnection::take_command(size_t bytes) {
  if (replies_.places() >= limits_.max_waiting_commands ||
      replies_.committed_bytes() >= limits_.max_reply_bytes)
    return false;
  if (commands_in_flight() != 0 && kind_ == Kind::exclusive) return false;
  // Even short replies must not pile up while memory is short.
  if (!deferred_.empty() || (replies_.has_output() && memory_.reply_room(true) == 0)) return false;
  const Result<const ClientCommand*> found = find_client_command(words_);
  if (!found) {
    reply_now(transaction_.reject(words_, found.error().text));
    return true;
  }
  const ClientCommand& command = **found;
  if (const Transaction* transaction = transaction_.ready(command)) {
    const Kind kind = kind_of(*transaction);
    if (!admit(kind)) return false;
    const auto charge =
        request_memory(kind, transaction->bytes, commands_.transaction_reservation(*transaction));
    if (!charge) return false;
    uses_store_ = true;
    const Commands::Answer answer = reserve_reply(transaction->reply_bound, *charge);
    const Transaction finished = transaction_.finish();
    shares_failure(finished.writes) ? answer(kEarlierFailure) : commands_.execute(client_, finished, answer);
  } else if (std::optional<std::string> reply = transaction_.intercept(command, words_)) {
    reply_now(std::move(*reply));
  } else {
    const Kind kind = kind_of(command);
    if (!admit(kind)) return false;
    const bool uses_store = kind == Kind::reads || kind == Kind::writes;
    const auto charge = request_memory(
        kind, bytes,
        uses_store ? commands_.reply_reservation(command, words_) : reply_overhead_bound(command, words_));
    if (!charge) return false;
    const bool watches = command.name == "WATCH";
    if (kind != Kind::local) uses_store_ = uses_store || watches;
    Commands::Answer answer =
        watches ? reserve_watch_reply(*charge) : reserve_reply(reply_bound(command, words_), *charge);
    // WATCH goes through the log, like a write.
    if ((uses_store || watches) && shares_failure(kind != Kind::reads))
      answer(kEarlierFailure);
    else
      commands_.take(client_, command, words_, std::move(answer));
  }
  return true;
}

/// Returns whether the next read or write is refused because its pipeline has failed. If each command had a
/// request timeout of its own, the client could time out first and send the whole pipeline again.
bool ClientConnection::shares_failure(bool writes) const {
  return pipeline_failed_ && (writes || !client_.reads_here);
}

/// Returns whether a command of this kind may start alongside those in flight, and if so records its kind.
bool ClientConnection::admit(Kind kind) {
  if (kind == Kind::local) return true;
  if (commands_in_flight() != 0 && kind != kind_) return false;
  PAXO_ASSERT(kind != Kind::exclusive || commands_in_flight() == 0);
  kind_ = kind;
  return true;
}

/// Returns the charge for a command of `bytes` bytes, or nothing if it has to wait for memory. It needs only
/// one pool, so that it never holds its place in one queue while it waits in another.
std::optional<CommandCharge> ClientConnection::request_memory(Kind kind, size_t bytes, size_t reservation) {
  const size_t total = bytes + reservation + kCommandOverheadBytes;
  if (reservation == 0) {
    if (!memory_.request_command(total, replies_.has_output())) return std::nullopt;
    return CommandCharge{.command_bytes = total};
  }
  if (!request_reply_room(total, kind == Kind::local && commands_in_flight() != 0)) return std::nullopt;
  return CommandCharge{.reply_bytes = total};
}

/// Returns the room for a reply if it is at least `bytes`. A reply that `may_get_stuck` behind a read must
/// not take the last of the memory, which that read may be waiting for.
std::optional<size_t> ClientConnection::request_reply_room(size_t bytes, bool may_get_stuck) {
  bool ahead = may_get_stuck || replies_.has_output();
  bool is_socket_unread = false;
  if (!ahead && unread_bound_ > MemoryAccount::kMaxUnreadBytes && memory_.are_replies_crowded()) {
    unread_bound_ = transport_.unacknowledged_bytes();
    ahead = is_socket_unread = unread_bound_ > MemoryAccount::kMaxUnreadBytes;
  }
  if (memory_.request_reply(bytes, ahead)) return memory_.reply_room(ahead);
  awaits_socket_ = is_socket_unread;
  return std::nullopt;
}

/// The function captures only two words, so that std::function stores it without allocating.
Commands::Answer ClientConnection::reserve_reply(size_t bound, const CommandCharge& charge) {
  const uint64_t number = replies_.reserve(bound, charge);
  report_memory();
  return [this, number](std::string&& reply) {
    if (reply.starts_with('-') && blocked_ && uses_store_ && reports_outage(reply) &&
        !std::exchange(pipeline_failed_, true))
      checks_since_failure_ = 0;
    drop_if_unaffordable(number, reply);
    fill_reply(number, std::move(reply));
  };
}

/// WATCH is exclusive, so later commands see its outcome.
Commands::Answer ClientConnection::reserve_watch_reply(const CommandCharge& charge) {
  PAXO_ASSERT(watch_in_flight_.empty());
  watch_in_flight_ = resp::command(words_);
  return [this, answer = reserve_reply(0, charge)](std::string&& reply) {
    const std::string command = std::exchange(watch_in_flight_, {});
    std::vector<std::string_view> words;
    resp::read_command(command, words);
    reply.starts_with('+') ? transaction_.watch(words, client_.watch_position) : transaction_.fail_watch();
    answer(std::move(reply));
  };
}

bool ClientConnection::has_waiting_input() {
  return begin_ != end_ || transport_.has_unread_input();
}

/// Runs before the error reply leaves, so any input that is waiting was sent without knowledge of it.
void ClientConnection::forget_failures_if_idle() {
  if ((!pipeline_failed_ && !transaction_.watch_failed()) || has_waiting_input()) return;
  pipeline_failed_ = false;
  transaction_.forget_failed_watch();
}

/// go-redis sends a whole pipeline again if its first reply is TRYAGAIN, although the later commands may have
/// run. So a command that the client has followed with another one gets a prefix that no client acts on.
void ClientConnection::prevent_pipeline_retry(std::string& error, bool is_last_reply) {
  if (error.starts_with(kRetriedPrefix) && (!is_last_reply || has_waiting_input()))
    error.replace(0, kRetriedPrefix.size(), "-UNAVAILABLE ");
}

void ClientConnection::disconnect_with(std::string_view line) {
  PAXO_ASSERT(state_ == State::open);
  state_ = State::draining;
  blocked_ = false;
  begin_ = end_;
  reply_now(resp::error_reply(line));
}

// --- output

void ClientConnection::schedule(Builder builder) {
  if (state_ == State::closed) return static_cast<void>(builder(std::nullopt));
  DeferredReply reply{std::move(builder)};
  if (deferred_.empty() && try_to_build(reply)) return;
  deferred_.push_back(std::move(reply));
  request_advance();
}

/// Returns false if the reply has to wait for memory, or for the client to read.
bool ClientConnection::try_to_build(DeferredReply& reply) {
  while (const std::optional<size_t> room = request_reply_room(reply.bytes, false)) {
    reply.bytes = reply.builder(room);
    if (reply.bytes == 0) return true;
    PAXO_ASSERT(reply.bytes > *room);
  }
  return false;
}

/// The values that a write returns may have grown since it reserved memory, and its reply cannot be built
/// again later. The reply to a read has been granted its memory.
void ClientConnection::drop_if_unaffordable(uint64_t number, std::string& reply) const {
  if (reply.size() <= kShortReplyBytes || kind_ == Kind::reads) return;
  const size_t reserved = replies_.charge_of(number).reply_bytes;
  if (reply.size() > reserved && !memory_.may_overdraw(reply.size() - reserved))
    resp::error_reply(kReplyDropped).swap(reply);
}

void ClientConnection::fill_reply(uint64_t number, std::string&& reply) {
  if (state_ == State::closed) std::string().swap(reply);
  replies_.fill(number, std::move(reply));
  report_memory();
  request_advance();
}

void ClientConnection::report_memory() {
  memory_.hold_commands(replies_.charged().command_bytes);
  memory_.hold_replies(replies_.held_bytes() + replies_.charged().reply_bytes);
}

void ClientConnection::request_advance() {
  if (!std::exchange(advance_requested_, true)) transport_.request_advance();
}

void ClientConnection::advance(int64_t now_ms) {
  advance_requested_ = false;
  flush(now_ms);
}

void ClientConnection::sent(size_t bytes, int64_t now_ms) {
  replies_.consume(bytes);
  unread_bound_ += bytes;
  report_memory();
  output_ms_ = now_ms;
  reads_ahead_ = false;
  flush(now_ms);
}

void ClientConnection::flush(int64_t now_ms) {
  if (state_ == State::closed) return;
  forget_failures_if_idle();
  if (replies_.output().empty() && !awaits_socket_) output_ms_ = now_ms;
  replies_.collect([this](std::string& error, bool is_last) { prevent_pipeline_retry(error, is_last); });
  take_turn(now_ms, false);
  settle(now_ms);
}

/// Does everything that needs memory: first the replies that were put off, then further commands.
void ClientConnection::take_turn(int64_t now_ms, bool has_new_input) {
  awaits_socket_ = false;
  memory_.begin_turn();
  while (!deferred_.empty() && try_to_build(deferred_.front())) deferred_.pop_front();
  if (blocked_ || has_new_input) take_commands(now_ms);
  memory_.end_turn(deferred_.size() + (blocked_ ? input().size() / next_command_bytes_ : 0));
  if (awaits_socket_) transport_.request_advance_after(MemoryAccount::socket_poll_ms(now_ms - output_ms_));
}

// --- states

/// Makes the state transitions that are due. Every input ends here.
void ClientConnection::settle(int64_t now_ms) {
  if (state_ == State::closed) return;
  if (state_ == State::open && client_.leaves) {
    state_ = State::draining;
    blocked_ = false;
    begin_ = end_;
  }
  if (replies_.empty() && input_ended_ && !blocked_) {
    close();
  } else if (replies_.empty() && state_ == State::draining) {
    state_ = State::lingering;
    input_ms_ = now_ms;
  }
  PAXO_ASSERT(begin_ <= end_ && end_ <= input_.size());
  // Only a reply that arrives or leaves, or memory that becomes available, can unblock the connection.
  PAXO_ASSERT(!blocked_ || (state_ == State::open && begin_ != end_ &&
                            (!replies_.empty() || memory_.is_waiting() || awaits_socket_)));
  PAXO_ASSERT(deferred_.size() <= commands_in_flight());
  PAXO_ASSERT(replies_.places() <= limits_.max_waiting_commands + 1);
  PAXO_ASSERT(state_ != State::lingering || replies_.empty());
  PAXO_ASSERT(watch_in_flight_.empty() || (kind_ == Kind::exclusive && commands_in_flight() == 1));
}

void ClientConnection::close() {
  state_ = State::closed;
  awaits_socket_ = false;
  memory_.stop_waiting();
  for (const DeferredReply& reply : std::exchange(deferred_, {})) reply.builder(std::nullopt);
  replies_.discard();
  report_memory();
}

void ClientConnection::check_timeouts(int64_t now_ms) {
  // The input of a streaming client never ends, but the outage does.
  if (pipeline_failed_ && ++checks_since_failure_ >= 2) pipeline_failed_ = false;
  if (state_ == State::lingering) {
    if (now_ms - input_ms_ > kLingerMs) close();
  } else if (!output().empty() || awaits_socket_) {
    const size_t unacknowledged = transport_.unacknowledged_bytes();
    if (std::exchange(unacknowledged_bytes_, unacknowledged) != unacknowledged) acknowledged_ms_ = now_ms;
    const int64_t stalled_ms = now_ms - std::max(output_ms_, acknowledged_ms_);
    if (stalled_ms > kPatienceMs && input().size() >= limits_.max_read_ahead_bytes) return close();
    if (memory_.must_evict(stalled_ms, !deferred_.empty() || (blocked_ && commands_in_flight() == 0))) {
      memory_.count_eviction();
      return close();
    }
    // Some clients send a whole pipeline before they read. Unless the server keeps reading, both wait
    // forever.
    reads_ahead_ = now_ms - output_ms_ > kOutputStallMs;
    // Work that is ahead of the client waits in no queue, so nothing else reports that memory is free again.
    if (blocked_ || !deferred_.empty()) flush(now_ms);
  } else if (state_ == State::open && begin_ != end_ && !blocked_ && now_ms - input_ms_ > kPatienceMs) {
    disconnect_with("ERR Protocol error: timed out after 10 s waiting for the rest of the command");
  }
}

}  // namespace paxoscope::native
