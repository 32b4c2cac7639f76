#include "node/store/requests.h"

#include <algorithm>
#include <charconv>

#include "base/text.h"
#include "node/store/command_entry.h"
#include "node/store/reply_scheduler.h"

namespace paxoscope::native {

namespace {

constexpr const char* kStoreFull = "the store has reached its limit of 1 GiB; delete keys to make room";
constexpr size_t kMaxKeptWordBytes = 256;  ///< A finished request frees a larger buffer.

constexpr const char* kClientGone = "ERR the connection was closed";

void schedule_reply(ReplyScheduler* scheduler, ReplyScheduler::Builder&& builder) {
  scheduler != nullptr ? scheduler->schedule(std::move(builder)) : static_cast<void>(builder(SIZE_MAX));
}

/// A local command can change the connection, so a transaction that has one must not run twice.
bool is_repeatable(const Transaction& transaction) { return !transaction.writes && transaction.local_commands.empty(); }

}  // namespace

std::string error_of(const Ending& ending) {
  const char* word = "TRYAGAIN";
  if (ending.kind == Ending::Kind::unknown) word = "UNKNOWN";
  if (ending.kind == Ending::Kind::full) word = "FULL";
  if (ending.kind == Ending::Kind::refused && ending.cause != Ending::Cause::stopped) word = "ERR";
  std::string reply;
  resp::Replies(reply).error(concat(word, " ", ending.text));
  return reply;
}

void Requests::take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) {
  if (command.write != nullptr) return write(client, command, words, std::move(answer));
  if (command.read != nullptr) return read(client, command, words, std::move(answer));
  if (command.name == "WATCH") return watch(client, words, std::move(answer));
  if (command.name == "SNAPSHOT") return save_state(words.size() > 1, answer);
  if (is_cluster_command(command, words)) return change_members(command, words, answer);
  std::string reply;
  resp::Replies out(reply, client.version);
  answer_here(command, client, words, here(), out);
  answer(std::move(reply));
}

Here Requests::here() const {
  const size_t keys = machine_.state().values.size(), bytes = machine_.bytes();
  return {[this] { return node_.status(); }, [=] { return concat("keys:", keys, "\r\nbytes:", bytes, "\r\n"); }, keys, bytes};
}

void Requests::execute(Client& client, const Transaction& transaction, const Answer& answer) {
  if (transaction.may_grow && machine_.bytes() > kMostStateBytes) return answer(error_of({Ending::Kind::full, kStoreFull}));
  if (!transaction.writes) return execute_read_only(client, transaction, answer);
  const ReplySize size = begin_write({transaction.reply_bound, transaction_reservation(transaction)});
  propose(encode_watched_transaction_entry(transaction.store_commands, transaction.watched),
          [this, &client, answer, local = transaction.local_commands, count = transaction.count, size](const Ending& ending) {
            end_write(size);
            answer(ending.kind == Ending::Kind::done ? exec_reply(client, local, count, ending.text) : error_of(ending));
          });
}

/// A transaction without writes needs no log entry: it runs on the local state once that is up to date.
void Requests::execute_read_only(Client& client, const Transaction& transaction, const Answer& answer) {
  ReplyScheduler::Builder builder = [this, &client, answer, transaction](std::optional<size_t> room) -> size_t {
    if (!room) {
      answer(resp::error_reply(kClientGone));
      return 0;
    }
    std::string stored;
    resp::Replies out(stored);
    out.measure_beyond(*room);
    const StoreState& state = machine_.state();
    state.watches.unchanged(transaction.watched) ? run_read_only_transaction(state, transaction.store_commands, out) : out.null_list();
    if (out.size() > *room) return out.size();
    answer(exec_reply(client, transaction.local_commands, transaction.count, stored));
    return 0;
  };
  auto complete = [answer, scheduler = is_repeatable(transaction) ? client.scheduler : nullptr,
                   builder = std::move(builder)](const Ending& ending) mutable {
    ending.kind == Ending::Kind::done ? schedule_reply(scheduler, std::move(builder)) : answer(error_of(ending));
  };
  if (transaction.watched.empty() && (client.reads_here || transaction.store_commands.empty())) return complete(node_.restore_refusal().value_or(Ending{}));
  const size_t index = add_pending();
  pending_[index].transaction = std::move(complete);
  start_read(index);
}

size_t Requests::reply_reservation(const ClientCommand& command, resp::Words words) const {
  return command.read != nullptr ? 0 : expected_reply_bytes(machine_.state(), command, words);
}

size_t Requests::transaction_reservation(const Transaction& transaction) const {
  if (is_repeatable(transaction)) return 0;
  size_t bytes = transaction.reply_overhead_bound;
  if (transaction.reply_bound != 0) {
    std::vector<std::string_view> words;
    for (std::string_view rest = transaction.store_commands; !rest.empty();) {
      rest.remove_prefix(resp::read_command(rest, words).bytes);
      bytes += expected_reply_bytes(machine_.state(), *client_command_named(words[0]), words);
    }
  }
  return std::min(bytes, resp::kMaxReplyBytes);
}

/// The entry may be another server's, whose reply the node does not hold. So nothing counts unless this server's own writes could
/// exceed the limit.
void Requests::limit_round_replies(std::string& reply, size_t max_excess_bytes) {
  const size_t max_bytes = open_writes_.reserved + max_excess_bytes;
  if (reply.size() <= kShortReplyBytes || open_writes_.bound <= max_bytes) return;
  round_reply_bytes_ += reply.size();
  if (round_reply_bytes_ > max_bytes) resp::error_reply(kReplyDropped).swap(reply);
}

Requests::ReplySize Requests::begin_write(const ReplySize& size) {
  open_writes_.bound += size.bound;
  open_writes_.reserved += size.reserved;
  return size;
}

/// The node ends writes only at the end of a round.
void Requests::end_write(const ReplySize& size) {
  PAXO_ASSERT(open_writes_.bound >= size.bound && open_writes_.reserved >= size.reserved);
  open_writes_.bound -= size.bound;
  open_writes_.reserved -= size.reserved;
  round_reply_bytes_ = 0;
}

void Requests::watch(Client& client, resp::Words words, Answer answer) {
  propose(encode_watch_entry(words), [&client, answer = std::move(answer)](Ending ending) {
    // A WATCH entry whose position the client never learns has no effect that a client could see.
    if (ending.kind == Ending::Kind::unknown) ending.kind = Ending::Kind::never;
    if (ending.kind != Ending::Kind::done) return answer(error_of(ending));
    PAXO_ASSERT(ending.text.starts_with(':'));
    std::from_chars(ending.text.data() + 1, ending.text.data() + ending.text.size(), client.watch_position);
    answer("+OK\r\n");
  });
}

std::string Requests::exec_reply(Client& client, const std::vector<Transaction::LocalCommand>& local, size_t count,
                                 std::string_view stored) const {
  if (!stored.starts_with('*')) return std::string(stored);
  std::string reply;
  resp::Replies out(reply, client.version);
  if (stored.starts_with("*-")) {
    out.null_list();
    return reply;
  }
  stored.remove_prefix(stored.find('\n') + 1);
  out.list(count);
  std::vector<std::string_view> words;
  auto next_local = local.begin();
  for (size_t position = 0; position < count; ++position) {
    if (next_local == local.end() || next_local->position != position) {
      out.copy(resp::take_reply(stored));
      continue;
    }
    resp::read_command((next_local++)->bytes, words);
    if (out.fits(stored.size()))
      answer_here(*client_command_named(words[0]), client, words, here(), out);
    else
      out.error(resp::kReplyTooLarge);
  }
  return reply;
}

void Requests::write(const Client& client, const ClientCommand& command, resp::Words words, Answer answer) {
  if (machine_.bytes() > kMostStateBytes && command.name != "DEL")
    return answer(error_of({Ending::Kind::full, kStoreFull}));
  encode_command_request(words, clock_(), entry_);
  const size_t index = add_pending();
  pending_[index].answer = std::move(answer);
  pending_[index].version = client.version;
  const size_t bound = reply_bound(command, words);
  pending_[index].reply_size = begin_write({bound, bound == 0 ? 0 : reply_reservation(command, words)});
  // Two words fit into a std::function without an allocation.
  node_.propose(entry_, [this, index](Ending&& ending) { finish(index, std::move(ending)); });
}

void Requests::read(const Client& client, const ClientCommand& command, resp::Words words, Answer answer) {
  const size_t index = add_pending();
  Pending& pending = pending_[index];
  pending.answer = std::move(answer);
  pending.version = client.version;
  pending.read = &command;
  pending.scheduler = client.scheduler;
  for (const std::string_view word : words) {
    pending.words += word;
    pending.word_sizes.push_back(word.size());
  }
  client.reads_here ? finish(index, node_.restore_refusal().value_or(Ending{})) : start_read(index);
}

void Requests::propose(std::string command, NodeCore::Done done) {
  ByteWriter entry;
  entry.value(Request{std::move(command), clock_()});
  node_.propose(entry.bytes(), std::move(done));
}

size_t Requests::add_pending() {
  if (unused_.empty()) {
    unused_.push_back(pending_.size());
    pending_.emplace_back();
  }
  const size_t index = unused_.back();
  unused_.pop_back();
  PAXO_ASSERT(!pending_[index].answer && !pending_[index].transaction && pending_[index].words.empty());
  return index;
}

void Requests::start_read(size_t index) {
  open_reads_.push_back(index);
  node_.read([this, number = first_read_ + open_reads_.size() - 1](Ending&& ending) { finish_read(number, std::move(ending)); });
}

/// The node may retry a read and finish it after a later one, so a client's pipelined reads could go back in time. A state that
/// is recent enough for one read is recent enough for all that started before it, so those are answered first.
void Requests::finish_read(uint64_t number, Ending&& ending) {
  if (number < first_read_) return;
  const bool confirmed = ending.kind == Ending::Kind::done;
  if (!confirmed) finish(std::exchange(open_reads_[number - first_read_], kAnswered), std::move(ending));
  while (!open_reads_.empty() && (open_reads_.front() == kAnswered || (confirmed && first_read_ <= number))) {
    const size_t index = open_reads_.front();
    open_reads_.pop_front();
    ++first_read_;
    if (index != kAnswered) finish(index, {});
  }
}

void Requests::finish(size_t index, Ending&& ending) {
  Pending& pending = pending_[index];
  if (pending.transaction) {
    unused_.push_back(index);
    return std::exchange(pending.transaction, nullptr)(std::move(ending));
  }
  PAXO_ASSERT(pending.answer != nullptr);
  if (pending.read == nullptr) end_write(pending.reply_size);
  if (ending.kind != Ending::Kind::done) return answer_pending(index, error_of(ending));
  if (pending.read != nullptr)
    return schedule_reply(pending.scheduler, [this, index](std::optional<size_t> room) { return build_read_reply(index, room); });
  if (pending.version == 2) return answer_pending(index, std::move(ending.text));
  std::string reply;
  resp::Replies(reply, pending.version).copy(ending.text);
  answer_pending(index, std::move(reply));
}

size_t Requests::build_read_reply(size_t index, std::optional<size_t> room) {
  if (!room) {
    answer_pending(index, resp::error_reply(kClientGone));
    return 0;
  }
  const Pending& pending = pending_[index];
  words_.clear();
  std::string_view rest = pending.words;
  for (const size_t size : pending.word_sizes) {
    words_.push_back(rest.substr(0, size));
    rest.remove_prefix(size);
  }
  std::string reply;
  resp::Replies out(reply, pending.version);
  out.measure_beyond(*room);
  pending.read->read(machine_.state(), words_, out);
  if (out.size() > *room) return out.size();
  answer_pending(index, std::move(reply));
  return 0;
}

void Requests::answer_pending(size_t index, std::string&& reply) {
  Pending& pending = pending_[index];
  const Answer answer = std::exchange(pending.answer, nullptr);
  pending.read = nullptr;
  pending.words.clear();
  pending.word_sizes.clear();
  if (pending.words.capacity() + sizeof(size_t) * pending.word_sizes.capacity() > kMaxKeptWordBytes) {
    pending.words.shrink_to_fit();
    pending.word_sizes.shrink_to_fit();
  }
  unused_.push_back(index);
  answer(std::move(reply));
}

void Requests::save_state(bool local, const Answer& answer) {
  const auto done = [answer](const Ending& ending) {
    if (ending.kind != Ending::Kind::done) return answer(error_of(ending));
    std::string reply;
    resp::Replies(reply).text(ending.text);
    answer(std::move(reply));
  };
  local ? node_.save_local_state(done) : node_.save_state(done);
}

/// MEMBERS ADD|REMOVE|PROMOTE id [FORCE], LEAD id
void Requests::change_members(const ClientCommand& command, resp::Words words, const Answer& answer) {
  ServerId id = 0;
  const std::string_view number = words[command.name == "LEAD" ? 1 : 2];
  const bool is_number = std::from_chars(number.data(), number.data() + number.size(), id).ptr == number.data() + number.size();
  const auto done = [answer](const Ending& ending) {
    if (ending.kind != Ending::Kind::done) return answer(error_of(ending));
    std::string reply;
    resp::Replies(reply).status(ending.text);
    answer(std::move(reply));
  };
  const auto refuse = [&](const std::string& reason) {
    std::string reply;
    resp::Replies(reply).error("ERR " + reason);
    answer(std::move(reply));
  };
  const bool transfers = command.name == "LEAD", adds = resp::equals_keyword(words[1], "ADD");
  if (!is_number || id == 0) return refuse(concat(quote(number), " is not a server ID; MEMBERS lists the IDs"));
  const bool forced = words.size() > 3;
  if (forced && !resp::equals_keyword(words[3], "FORCE"))
    return refuse(concat("syntax error near ", quote(words[3]), "; usage: MEMBERS ", command.arguments));
  if (resp::equals_keyword(words[1], "PROMOTE")) return forced ? node_.force_promote_learner(id, done) : node_.promote_learner(id, done);
  const NodeStatus status = node_.status();
  if (std::ranges::any_of(status.learners, [id](const auto& learner) { return learner.address.id == id; }))
    return transfers || adds ? refuse(concat("server ", id, " is a learner; run MEMBERS PROMOTE ", id)) : node_.remove_learner(id, done);
  std::vector<ServerId> members;
  for (const NodeStatus::Member& member : status.members) members.push_back(member.address.id);
  const bool there = std::find(members.begin(), members.end(), id) != members.end();
  if (transfers) return there ? node_.hand_over(id, done) : refuse(concat("server ", id, " is not a member"));
  if (adds == there) return adds ? refuse(concat("server ", id, " is already a member")) : node_.cancel_join(id, done);
  if (adds)
    members.push_back(id);
  else
    std::erase(members, id);
  if (members.empty()) return refuse("cannot remove the last member of the cluster");
  forced ? node_.force_change_members(members, done) : node_.change_members(members, done);
}

}  // namespace paxoscope::native
