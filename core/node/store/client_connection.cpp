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

}  // namespace

ClientConnection::ClientConnection(Commands& commands, ClientTransport& transport, uint64_t id,
                                   std::shared_ptr<ClientCounts> counts, const ClientLimits& limits)
    : commands_(commands),
      transport_(transport),
      limits_(limits),
      counts_(std::move(counts)),
      client_{.id = id, .counts = counts_},
      transaction_(commands.supports_transactions()) {
  PAXO_ASSERT(id != 0 && counts_ != nullptr);
  PAXO_ASSERT(limits.max_waiting_commands != 0 && limits.max_reply_bytes != 0);
}

// --- input

bool ClientConnection::wants_input() const {
  if (state_ == State::closed || input_ended_) return false;
  return !blocked_ || (reads_ahead_ && input().size() < limits_.max_read_ahead_bytes);
}

void ClientConnection::receive(std::string_view bytes, int64_t now_ms) {
  compact_input();
  if (input_.size() < end_ + bytes.size()) input_.resize(end_ + bytes.size());
  bytes.copy(input_.data() + end_, bytes.size());
  received(bytes.size(), now_ms);
}

std::span<char> ClientConnection::input_space() {
  compact_input();
  if (input_.size() < end_ + kMinReadBytes)
    input_.resize(end_ + std::clamp(end_, kFirstReadBytes, resp::kMostCommandBytes));
  return std::span(input_).subspan(end_);
}

void ClientConnection::compact_input() {
  if (begin_ != 0 && begin_ >= input().size()) {
    std::ranges::copy(input(), input_.begin());
    end_ -= std::exchange(begin_, 0);
  }
  if (end_ == 0 && input_.size() > 2 * resp::kMostCommandBytes) {
    input_.clear();
    input_.shrink_to_fit();
  }
}

void ClientConnection::received(size_t bytes, int64_t now_ms) {
  PAXO_ASSERT(!input_ended_ && bytes <= input_.size() - end_);
  end_ += bytes;
  if (state_ == State::open)
    take_commands(now_ms);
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
  while (begin_ != end_ && !client_.leaves) {
    const resp::Parsed parsed = resp::read_request(input(), words_, inline_words_);
    if (parsed.state == resp::Parsed::State::partial) break;
    if (parsed.state == resp::Parsed::State::wrong)
      return disconnect_with(std::string("ERR Protocol error: ") + parsed.reason);
    if (!words_.empty()) {
      blocked_ = !take_command();
      if (blocked_) break;
      ++counts_->commands;
    }
    begin_ += parsed.bytes;
  }
  forget_failed_watch_if_idle();
}

/// Starts, queues or rejects the command in `words_`. Returns false if it has to wait.
bool ClientConnection::take_command() {
  if (replies_.places() >= limits_.max_waiting_commands ||
      replies_.committed_bytes() >= limits_.max_reply_bytes)
    return false;
  if (commands_in_flight() != 0 && kind_ == Kind::exclusive) return false;
  const Result<const ClientCommand*> found = find_client_command(words_);
  if (!found) {
    reply_now(transaction_.reject(words_, found.error().text));
    return true;
  }
  const ClientCommand& command = **found;
  if (const Transaction* transaction = transaction_.ready(command)) {
    if (!admit(kind_of(*transaction))) return false;
    const Commands::Answer answer = reserve_reply(transaction->reply_bound);
    commands_.execute(client_, transaction_.finish(), answer);
  } else if (std::optional<std::string> reply = transaction_.intercept(command, words_)) {
    reply_now(std::move(*reply));
  } else {
    if (!admit(kind_of(command))) return false;
    commands_.take(
        client_, command, words_,
        command.name == "WATCH" ? reserve_watch_reply() : reserve_reply(reply_bound(command, words_)));
  }
  return true;
}

/// Returns whether a command of this kind may start alongside those in flight, and if so records its kind.
bool ClientConnection::admit(Kind kind) {
  if (kind == Kind::local) return true;
  if (commands_in_flight() != 0 && kind != kind_) return false;
  PAXO_ASSERT(kind != Kind::exclusive || commands_in_flight() == 0);
  kind_ = kind;
  return true;
}

/// The function captures only two words, so that std::function stores it without allocating.
Commands::Answer ClientConnection::reserve_reply(size_t bound) {
  return
      [this, number = replies_.reserve(bound)](std::string&& reply) { fill_reply(number, std::move(reply)); };
}

/// WATCH is exclusive, so later commands see its outcome.
Commands::Answer ClientConnection::reserve_watch_reply() {
  PAXO_ASSERT(watch_in_flight_.empty());
  watch_in_flight_ = resp::command(words_);
  return [this, number = replies_.reserve(0)](std::string&& reply) {
    const std::string command = std::exchange(watch_in_flight_, {});
    std::vector<std::string_view> words;
    resp::read_command(command, words);
    reply.starts_with('+') ? transaction_.watch(words, client_.watch_position) : transaction_.fail_watch();
    fill_reply(number, std::move(reply));
  };
}

/// Runs before the error reply leaves, so any input that is waiting was sent without knowledge of it.
void ClientConnection::forget_failed_watch_if_idle() {
  if (transaction_.watch_failed() && begin_ == end_ && !transport_.has_unread_input())
    transaction_.forget_failed_watch();
}

void ClientConnection::disconnect_with(std::string_view line) {
  PAXO_ASSERT(state_ == State::open);
  state_ = State::draining;
  blocked_ = false;
  begin_ = end_;
  reply_now(resp::error_reply(line));
}

// --- output

void ClientConnection::fill_reply(uint64_t number, std::string&& reply) {
  replies_.fill(number, std::move(reply));
  if (!std::exchange(advance_requested_, true)) transport_.request_advance();
}

void ClientConnection::advance(int64_t now_ms) {
  advance_requested_ = false;
  flush(now_ms);
}

void ClientConnection::sent(size_t bytes, int64_t now_ms) {
  replies_.consume(bytes);
  output_ms_ = now_ms;
  reads_ahead_ = false;
  flush(now_ms);
}

void ClientConnection::flush(int64_t now_ms) {
  if (state_ == State::closed) return;
  forget_failed_watch_if_idle();
  if (replies_.output().empty()) output_ms_ = now_ms;
  replies_.collect();
  if (blocked_) take_commands(now_ms);
  settle(now_ms);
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
  if (replies_.empty() && input_ended_) {
    state_ = State::closed;
  } else if (replies_.empty() && state_ == State::draining) {
    state_ = State::lingering;
    input_ms_ = now_ms;
  }
  PAXO_ASSERT(begin_ <= end_ && end_ <= input_.size());
  // Only a reply that arrives or leaves can unblock the connection.
  PAXO_ASSERT(!blocked_ || (state_ == State::open && begin_ != end_ && !replies_.empty()));
  PAXO_ASSERT(replies_.places() <= limits_.max_waiting_commands + 1);
  PAXO_ASSERT(state_ != State::lingering || replies_.empty());
  PAXO_ASSERT(watch_in_flight_.empty() || (kind_ == Kind::exclusive && commands_in_flight() == 1));
}

void ClientConnection::check_timeouts(int64_t now_ms, bool memory_is_short) {
  if (state_ == State::lingering) {
    if (now_ms - input_ms_ > kLingerMs) close();
  } else if (!output().empty()) {
    const int64_t stalled_ms = now_ms - output_ms_;
    if (stalled_ms > kPatienceMs && (memory_is_short || input().size() >= limits_.max_read_ahead_bytes))
      return close();
    // Some clients send a whole pipeline before they read. Unless the server keeps reading, both wait
    // forever.
    reads_ahead_ = stalled_ms > kOutputStallMs;
  } else if (state_ == State::open && begin_ != end_ && !blocked_ && now_ms - input_ms_ > kPatienceMs) {
    disconnect_with("ERR Protocol error: timed out after 10 s waiting for the rest of the command");
  }
}

}  // namespace paxoscope::native
