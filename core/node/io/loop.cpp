#include "node/io/loop.h"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <chrono>

#include "base/text.h"
#include "node/platform/clock.h"

namespace paxoscope::native {

namespace {

constexpr int64_t kRetryMs = 1'000;  ///< for a full disk
constexpr int64_t kRestMs = 100;     ///< without a write, until the storage is told so

}  // namespace

// --- clients

/// Without a log the protocol itself reads what it is asked.
void Loop::propose(std::string_view entry, Done done) {
  if (entry.size() > kMaxEntryBytes) return post([done = std::move(done)] { done({Kind::refused, kEntryTooLarge}); });
  if (!protocol_->info().traits.has_log) return (void)call(std::string(entry), std::move(done));
  if (!machine_.is_well_formed(entry))
    return boost::asio::post(context_, [done = std::move(done)] { done({Kind::refused, "the state machine cannot decode this entry"}); });
  call(kHostEntry + std::string(entry), std::move(done), true);
}

/// A write that timed out must not take effect after a later read. While one still could, reads are numbered entries, too.
void Loop::read(Done done) {
  call({}, std::move(done), newest_abandoned_write_ > applied_writes_.last(identity_.id, identity_.incarnation));
}

/// Returns the call's id, or 0 if the server has stopped.
uint64_t Loop::call(std::string entry, Done done, bool ordered) {
  if (finished_) {
    boost::asio::post(context_, [done = std::move(done)] { done({Kind::never, kStops}); });
    return 0;
  }
  const uint64_t id = calls_.add({.entry = std::move(entry), .done = std::move(done), .until_ms = now_ms() + options_.patience_ms, .ordered = ordered});
  (ordered ? queued_writes_ : unasked_).push_back(id);
  wake();
  return id;
}

/// Without a leader they wait: what was passed on to nobody certainly has no effect.
void Loop::ask() {
  propose_writes();
  if (unasked_.empty() || !reaches_leader()) return;
  for (const uint64_t id : std::exchange(unasked_, {})) {
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) continue;
    if (stalled_streams_.count(call->stream) != 0)
      unasked_.push_back(id);
    else if (const Result<uint64_t> number = ask(*call))
      calls_.asked(id, *number);
    else
      end(id, Kind::full, number.error().text);
  }
}

Result<uint64_t> Loop::ask(const Calls::Call& call) {
  if (!call.reads()) return replica_->propose(Payload(call.entry));
  if (protocol_->info().traits.reads_beside_log) return replica_->read();
  return replica_->propose(Payload(std::string_view(&kReadMark, 1)));
}

void Loop::hear(const News<Payload>& news) {
  if (news.fate == Fate::placed || news.again) return;
  const uint64_t id = calls_.take_number(news.number);
  if (id == 0) {
    if (std::erase_if(stalled_streams_, [&](const auto& stalled) { return stalled.second == news.number; }) != 0) wake();
    return;
  }
  Calls::Call& call = *calls_.find(id);
  if (news.fate == Fate::decided && !protocol_->info().traits.has_log)
    return end(id, Kind::done, news.value ? std::string(news.value->bytes()) : "");
  if (news.fate == Fate::decided || news.fate == Fate::readable) {
    early_.emplace(news.index, id);
  } else if (call.ordered && news.fate == Fate::never) {
    retry_write(call);
  } else if (call.ordered && numbering_) {
    retry_writes_ = true;
    wake();
  } else if (news.fate == Fate::never || call.reads()) {
    call.sent = false;
    unasked_.push_back(id);
    wake();
  } else {
    end(id, Kind::unknown, news.reason);
  }
}

void Loop::answer(uint64_t id, LogIndex index) {
  Calls::Call* call = calls_.find(id);
  if (call == nullptr) return;
  // A numbered write ends when it is applied, so this copy was skipped.
  if (call->ordered && numbering_) return retry_write(*call);
  if (call->reads()) return end(id, Kind::done);
  const auto found = std::lower_bound(answers_.begin(), answers_.end(), index, [](const auto& one, LogIndex i) { return one.first < i; });
  if (found == answers_.end() || found->first != index)
    return end(id, Kind::unknown, kReplyLost);
  end(id, Kind::done, std::move(found->second));
}

void Loop::end(uint64_t id, Kind kind, std::string text) {
  const Calls::Call& call = *calls_.find(id);
  if (call.ordered && (kind == Kind::done || kind == Kind::unknown)) newest_effective_write_ = std::max(newest_effective_write_, id);
  if (call.ordered && numbering_ && kind == Kind::unknown) newest_abandoned_write_ = std::max(newest_abandoned_write_, id);
  if (call.stream != 0 && call.number != 0) stalled_streams_[call.stream] = call.number;
  if (std::exchange(writes_held_back_, false)) wake();
  ++metrics_.requests[static_cast<size_t>(kind)];
  ends_.push_back({calls_.end(id), {kind, std::move(text)}});
}

void Loop::end_late_calls() {
  const int64_t now = now_ms();
  for (uint64_t id = calls_.oldest(); id != 0 && calls_.find(id)->until_ms <= now; id = calls_.oldest()) {
    const Calls::Call& call = *calls_.find(id);
    if (!call.sent)
      end(id, Kind::no_leader, reaches_leader() ? "timed out waiting for earlier requests" : "timed out waiting for a leader");
    else if (call.reads())
      end(id, Kind::never, "timed out waiting for a quorum to confirm the read");
    else
      end(id, Kind::unknown, "timed out waiting for a quorum");
  }
}

// --- a round

void Loop::wake() {
  if (awake_) return;
  awake_ = true;
  boost::asio::post(context_, [this] {
    awake_ = false;
    round();
  });
}

void Loop::round() {
  if (finished_) return;
  if (full_ms_ != 0) {
    received_.clear();
    for (const uint64_t id : std::exchange(unasked_, {}))
      if (calls_.find(id) != nullptr) end(id, Kind::full, full_reason_);
    std::erase_if(queued_writes_, [this](uint64_t id) {
      const Calls::Call* call = calls_.find(id);
      if (call != nullptr && call->sent) return false;
      if (call != nullptr) end(id, Kind::full, full_reason_);
      return true;
    });
  } else {
    tell_time();
    for (const auto& [message, number] : std::exchange(received_, {})) {
      if (!holds_state_of(message, number)) continue;
      if (reporter_->active()) reporter_->received(message, number);
      replica_->deliver(message);
    }
    ask();
    out_.clear();
    replica_->take(out_);
    facts_ = replica_->facts();
    if (reporter_->active()) reporter_->stepped(out_.notes);
    send();
    apply();
    if (finished_) return;
  }
  write();
  tell_leader();
  look_at_probes();
  look_at_wishes();
  look_at_members();
  look_at_states();
  look_at_fetched_state();
  leave_if_removed();
  end_late_calls();
  if (finished_) return;
  set_timer();
  for (auto& [done, ending] : std::exchange(ends_, {})) done(std::move(ending));
  if (reporter_->active()) reporter_->flush();
}

/// First of all: a leader whose lease has run out while it was stopped must know that before it answers anybody.
void Loop::tell_time() {
  const int64_t ticks = (now_ms() - told_ms_) / kTickMs;
  told_ms_ += ticks * kTickMs;
  // After a night's sleep all timers have fired, and once is enough.
  const int64_t most = 4 * options_.election_ms / kTickMs;
  if (ticks > 0) replica_->tick(static_cast<uint32_t>(std::min(ticks, most)));
}

/// That something is decided is no news to a majority of disks. By itself it is only written when nothing else was for a while, so
/// that the next entry does not wait for that write.
bool Loop::write_is_due() {
  if (out_.write <= begun_ && !identity_changed_) return false;
  if (!kept_ || identity_changed_) return true;
  const Durable<Payload>& now = replica_->durable();
  const auto known = kept_->copy();
  known->learn_decided(now);
  if (known->changes(*kept_) != now.changes(*kept_)) return true;
  if (rests_ms_ == 0) rests_ms_ = now_ms() + kRestMs;
  return now_ms() >= rests_ms_;
}

/// One write is under way; what changes meanwhile is the next one.
void Loop::write() {
  if (writing_ || !write_is_due()) return rest();
  if (full_ms_ != 0 && now_ms() < full_ms_ + kRetryMs) return;
  const Durable<Payload>& now = replica_->durable();
  ByteWriter changes, everything;
  if (kept_) {
    changes(identity_changed_);
    if (identity_changed_) changes(identity_);
    changes.value(now.changes(*kept_));
    if (identity_changed_) changes(contacts_, without_format_3_);
  }
  const bool anew = !kept_ || changes.bytes().size() > storage_->room();
  if (anew) {
    everything.value(identity_);
    everything.value(now.bytes());
    everything.value(tls_ != nullptr);
    everything.value(older_format_);
    everything(contacts_, without_format_3_);
  }
  metrics_.wal_bytes += (anew ? everything : changes).bytes().size();
  write_began_ = std::chrono::steady_clock::now();
  grown_bytes_ = kept_ ? grown_bytes_ + changes.bytes().size() : everything.bytes().size();
  identity_changed_ = false;
  kept_ = now.copy();
  begun_ = out_.write;
  writing_ = true;
  rests_ms_ = 0;
  if (reporter_->active()) reporter_->began_write(begun_);
  Storage::Done done = [this, write = begun_](const Result<void, StorageError>& how) {
    boost::asio::post(context_, [this, write, how] { written(write, how); });
  };
  if (anew)
    storage_->begin(everything.take(), std::move(done));
  else
    storage_->write(changes.take(), std::move(done));
}

void Loop::written(uint64_t write, const Result<void, StorageError>& how) {
  writing_ = false;
  if (finished_) return;
  if (how) {
    if (full_ms_ != 0) options_.tell("the log is writable again; resuming");
    full_ms_ = 0;
    const auto took = std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - write_began_);
    metrics_.wal_writes.add(static_cast<uint64_t>(took.count()));
    reporter_->disk_write_us = took.count();
    rests_ms_ = now_ms() + kRestMs;
    tell_time();
    replica_->completed(write);
    if (reporter_->active()) reporter_->finished_write(write);
    drop_older_states();
    // Not before: others hold a server to the folder that it names.
    if (!std::exchange(connects_, true)) {
      peers_->connect(hello(), addresses());
      gossip();
    }
  } else if (how.error().full) {
    if (full_ms_ == 0) options_.tell(how.error().text + "; pausing until the log can be written");
    full_reason_ = how.error().text;
    full_ms_ = now_ms();
    kept_ = nullptr;
    begun_ = write - 1;
  } else {
    return stop_with({how.error().text, true});
  }
  wake();
}

/// Otherwise the last record could be damaged and pass for one that was never finished.
void Loop::rest() {
  if (writing_ || rests_ms_ == 0 || now_ms() < rests_ms_) return;
  rests_ms_ = 0;
  storage_->rest([this](const Result<void, StorageError>& how) {
    if (!how) boost::asio::post(context_, [this, text = how.error().text] { stop_with({text, true}); });
  });
}

void Loop::send() {
  for (const Envelope& message : out_.messages) {
    ByteWriter bytes;
    bytes.number(++sent_, 8);
    peers_->send(message.to, bytes.take() + protocol_->bytes(message));
    if (reporter_->active()) reporter_->sent(message, sent_);
    if (gateway_ == nullptr) continue;
    if (const Identity::Server* to = identity_.find(message.to); to != nullptr && to->folder == 0) gateway_->send(to->address, message);
  }
  if (reporter_->active()) reporter_->flush();
  peers_->flush();
}

void Loop::apply() {
  answers_.clear();
  const LogIndex before = applied_;
  const Durable<Payload>& log = replica_->durable();
  if (const auto snapshot = log.snapshot(); snapshot.index > applied_) {
    if (const auto restored = restore_state(snapshot.state->position); !restored) return stop_with(restored.error());
    applied_ = std::max(applied_, snapshot.index);
    end_writes_in_snapshot();
  }
  while (applied_ < facts_.decided && !finished_) {
    const Payload* entry = log.at(++applied_);
    PAXO_ASSERT(entry != nullptr);
    if (entry->bytes().empty()) continue;
    last_entry_ = applied_;
    if (entry->bytes().front() == kNumberedEntry) {
      apply_numbered(applied_, entry->bytes().substr(1));
      continue;
    }
    std::string answer = apply(applied_, entry->bytes());
    if (calls_.open() != 0) answers_.emplace_back(applied_, std::move(answer));
  }
  if (applied_ != before || facts_.length == facts_.decided) bytes_since_commit_ = 0;
  if (reporter_->active() && applied_ != before) reporter_->applied(applied_);
  for (const News<Payload>& news : out_.news) hear(news);
  while (!early_.empty() && early_.begin()->first <= applied_) {
    answer(early_.begin()->second, early_.begin()->first);
    early_.erase(early_.begin());
  }
}

std::string Loop::apply(LogIndex index, std::string_view entry) {
  const std::string_view content = entry.substr(1);
  if (entry.front() == kHostEntry) return apply_to_machine(index, content);
  if (entry.front() == kNewSession || entry.front() == kSessionEntry) return apply_in_session(index, entry);
  if (entry.front() == kBrought) return take_brought_part(content);
  if (entry.front() == kWish) take_wish(content);
  if (entry.front() == kNewcomer || entry.front() == kNewLearner) take_up(content, entry.front() == kNewLearner);
  if (entry.front() == kLearnerChange) apply_learner_change(content);
  return {};
}

std::string Loop::apply_to_machine(LogIndex index, std::string_view entry) {
  machine_used_ = true;
  Result<std::string> answer = machine_.try_apply(identity_.positions_from + index, entry);
  if (answer) return std::move(*answer);
  stop_with({concat("cannot apply log entry ", index, ": ", answer.error().text), true});
  return {};
}

void Loop::set_timer() {
  int64_t next = full_ms_ != 0 ? full_ms_ + kRetryMs : told_ms_ + facts_.timer_ticks * kTickMs;
  if (rests_ms_ != 0) next = std::min(next, rests_ms_);
  if (stays_until_ms_ > now_ms()) next = std::min(next, stays_until_ms_);
  for (const Wished& wished : wishes_) next = std::min(next, wished.until_ms);
  for (const auto& [number, change] : probed_changes_) next = std::min({next, change.until_ms, change.resend_ms});
  if (calls_.oldest() != 0) next = std::min(next, calls_.find(calls_.oldest())->until_ms);
  if (timer_ms_ != 0 && timer_ms_ <= next) return;
  timer_ms_ = next;
  timer_.expires_after(std::chrono::milliseconds(std::max<int64_t>(next - now_ms(), 1)));
  timer_.async_wait([this](boost::system::error_code error) {
    if (error) return;
    timer_ms_ = 0;
    wake();
  });
}

// --- the rest

ServerId Loop::leader() const {
  if (facts_.leads) return identity_.id;
  return replica_->aims().follows.owner;
}

/// Some protocols find out what became of a proposal that was lost on its way to the leader, and some do not.
bool Loop::reaches_leader() const {
  const ProtocolTraits& traits = protocol_->info().traits;
  const ServerId leads = leader();
  if (!traits.has_log || leads == identity_.id) return true;
  return leads != 0 && (traits.tells_outcome || peers_->connected(leads));
}

void Loop::tell_leader() {
  const Epoch epoch = facts_.leads ? facts_.leads : replica_->aims().follows;
  if (!epoch || epoch == told_leader_) return;
  told_leader_ = epoch;
  ++metrics_.leader_changes;
  const ServerId leader = epoch.owner;
  options_.tell(concat(leader == identity_.id ? "this server" : concat("server ", leader), " is the leader in ",
                       protocol_->info().words.epoch, " ", epoch.number));
  wake();  // Open writes may have to be proposed to the new leader.
}

NodeStatus Loop::status() const {
  NodeStatus status;
  status.id = identity_.id;
  status.own = identity_.find(identity_.id)->address;
  status.incarnation = identity_.incarnation;
  status.leader = leader();
  status.epoch = facts_.leads ? facts_.leads : replica_->aims().follows;
  status.applied = applied_;
  status.length = facts_.length;
  status.begins = replica_->durable().facts().gone;
  status.waiting = calls_.open();
  status.ids_left = ids_left();
  status.protocol = identity_.protocol;
  const bool has_log = protocol_->info().traits.has_log;
  status.all_upgraded = !has_log || may_number_writes();
  const ServerSet members = has_log ? replica_->durable().facts().members : identity_.first;
  status.older_member = !status.all_upgraded && (older_format_ & (members | identity_.wanted)) != 0;
  status.member_without_format_3 = status.older_member || (without_format_3_ & (members | identity_.wanted)) != 0;
  const ServerSet learners = wanted_learners_ & replica_->learners();
  for (const Identity::Server& server : identity_.servers) {
    if (contains(members, server.address.id)) status.members.push_back(status_of(server.address));
    if (contains(learners, server.address.id)) status.learners.push_back(status_of(server.address));
  }
  status.restored = identity_.positions_from != 0;
  return status;
}

NodeMetrics Loop::metrics() const {
  NodeMetrics metrics = metrics_;
  metrics.disk_full = full_ms_ != 0;
  for (const ServerId id : servers_in(identity_.wanted & ~server_bit(identity_.id))) metrics.peers[id] = peers_->traffic(id);
  return metrics;
}

Result<void, NodeFailure> Loop::run() {
  {
    // The futures are also resolved if a state machine or a callback throws.
    const std::unique_ptr<OpenFutures, void (*)(OpenFutures*)> closer(&futures_, [](OpenFutures* futures) { futures->close(); });
    context_.run();
  }
  if (failure_) return tl::unexpected<NodeFailure>(*failure_);
  return {};
}

void Loop::stop() {
  boost::asio::post(context_, [this] { finish(); });
}

void Loop::post(std::function<void()> job) { boost::asio::post(context_, std::move(job)); }

std::future<Ending> Loop::submit(std::function<void(Done)> start) {
  auto open = futures_.add();
  post([start = std::move(start), done = std::move(open.second)] { start(done); });
  return std::move(open.first);
}

void Loop::stop_with(NodeFailure failure) {
  failure_ = std::move(failure);
  finish();
}

void Loop::finish() {
  if (finished_) return;
  finished_ = true;
  peers_->close();
  for (uint64_t id = calls_.oldest(); id != 0; id = calls_.oldest()) {
    const Calls::Call& call = *calls_.find(id);
    end(id, call.sent && !call.reads() ? Kind::unknown : Kind::never, kStops);
  }
  for (auto& [number, change] : std::exchange(probed_changes_, {})) ends_.push_back({std::move(change.done), {Kind::never, kStops}});
  for (Wished& wished : std::exchange(wishes_, {})) ends_.push_back({std::move(wished.done), {Kind::unknown, kStops}});
  if (own_state_ && own_state_->done) ends_.push_back({std::exchange(own_state_->done, nullptr), {Kind::unknown, kStops}});
  for (auto& [done, ending] : std::exchange(ends_, {})) done(std::move(ending));
  reporter_->close();
  // Answers are on their way.
  timer_.expires_after(std::chrono::milliseconds(50));
  timer_.async_wait([this](boost::system::error_code) { context_.stop(); });
}

}  // namespace paxoscope::native
