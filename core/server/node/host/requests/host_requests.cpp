#include "node/host/requests/host_requests.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "node/host/state/log_entries.h"

namespace paxoscope::native {

HostRequests::HostRequests(HostContext& context, const NodeCore::Machine& machine, const HostLimits& limits,
                           LocalReplica& replica, const Roster& roster, ReplicatedState& state,
                           const FoundingGate& founding_gate, RestoreGate& restore_gate, HostStorage& storage)
    : context_(context),
      machine_(machine),
      replica_(replica),
      roster_(roster),
      state_(state),
      founding_gate_(founding_gate),
      restore_gate_(restore_gate),
      snapshots_(storage.snapshots()),
      wal_(storage.wal()),
      writes_({roster.self(), roster.identity().incarnation, context.traits.tells_outcome,
               limits.max_bytes_in_flight, limits.max_uncommitted_bytes},
              context.replies, context.paths),
      unordered_(context.traits, context.replies, context.paths),
      streams_([this](uint64_t stream, std::string entry,
                      Done done) { add_unordered(std::move(entry), std::move(done), stream); },
               context.paths),
      applier_(state, snapshots_, writes_, unordered_, roster, context.paths),
      backups_([this](std::string entry, Done done) { add_unordered(std::move(entry), std::move(done)); },
               roster.self(), state.backup(), context.runtime, context.replies, context.paths) {}

// --- From clients

void HostRequests::propose(uint64_t stream, std::string_view entry, Done done) {
  if (std::optional<Ending> refusal = check_entry(entry))
    return context_.reply_later(std::move(done), std::move(*refusal));
  // Without a log, the protocol itself interprets the entry.
  if (!context_.traits.has_log && stream != 0)
    return streams_.add(stream, std::string(entry), std::move(done));
  if (!context_.traits.has_log) return add_unordered(std::string(entry), std::move(done));
  std::string tagged;
  tagged.reserve(1 + entry.size());
  tagged.append(1, kHostEntry).append(entry);
  add_ordered(std::move(tagged), std::move(done));
}

/// A write that timed out must not take effect after a later read. While one still could, reads are numbered
/// entries too.
void HostRequests::read(Done done) {
  if (restore_gate_.refusal()) return context_.reply_later(std::move(done), *local_read_refusal());
  // This server may learn of a restore while the read is under way.
  if (context_.traits.has_log && restore_gate_.is_empty())
    done = [this, done = std::move(done)](Ending ending) {
      done(restore_gate_.refusal().value_or(std::move(ending)));
    };
  if (!writes_.has_abandoned_write(state_.last_own_write())) return add_unordered({}, std::move(done));
  context_.paths.count(HostPath::read_numbered);
  add_ordered({}, std::move(done));
}

void HostRequests::open_session(Done done) {
  if (std::optional<Ending> refusal = check_sessions())
    return context_.reply_later(std::move(done), std::move(*refusal));
  add_ordered(std::string(1, kNewSession),
              [done = std::move(done)](Ending ending) { done(decode_session_outcome(std::move(ending))); });
}

void HostRequests::propose_once(CommandId id, std::string_view entry, Done done) {
  std::optional<Ending> refusal = check_entry(entry);
  if (!refusal && id.sequence == 0) refusal = Ending{Ending::Kind::refused, "sequence numbers start at 1"};
  if (!refusal) refusal = check_sessions();
  if (refusal) return context_.reply_later(std::move(done), std::move(*refusal));
  add_ordered(encode_entry(kSessionEntry, id, entry),
              [done = std::move(done)](Ending ending) { done(decode_session_outcome(std::move(ending))); });
}

/// Only a linearizable read shows that this server has applied every acknowledged write.
void HostRequests::take_backup(Done done) {
  if (!context_.traits.has_log) return save_snapshot(std::move(done));
  read([this, done = std::move(done)](Ending ending) {
    if (ending.kind != Ending::Kind::done) return done(std::move(ending));
    save_snapshot(done);
  });
}

void HostRequests::save_snapshot(Done done) {
  if (!context_.running) return context_.refuse_after_stop(std::move(done));
  if (std::optional<Ending> refusal = local_read_refusal())
    return context_.reply_later(std::move(done), *refusal);
  snapshots_.save(std::move(done));
  context_.scheduler.wake();
}

void HostRequests::restore_backup(std::shared_ptr<Parts> parts, Done done) {
  const Identity& identity = roster_.identity();
  if (!context_.traits.has_log)
    return context_.reply_later(
        std::move(done),
        {Ending::Kind::refused, identity.protocol + " has no log, so it cannot restore a snapshot"});
  if (!context_.running) return context_.refuse_after_stop(std::move(done));
  if (identity.positions_from != 0)
    return context_.reply_later(std::move(done), {Ending::Kind::refused, BackupAssembler::kHoldsData});
  const uint64_t backup = parts->backup_id().number;
  if (backups_.start(std::move(parts), std::move(done))) restore_gate_.offer(backup);
  context_.scheduler.wake();
}

std::optional<Ending> HostRequests::local_read_refusal() const {
  return founding_gate_.is_closed() ? founding_gate_.refusal() : restore_gate_.refusal();
}

/// A request waits for the founders as it would for a leader. If it times out, its client learns why.
HostRequests::Done HostRequests::explain_founding(Done done) const {
  if (!founding_gate_.is_closed()) return done;
  return [this, done = std::move(done)](Ending ending) {
    done(ending.kind == Ending::Kind::no_leader ? founding_gate_.refusal().value_or(ending)
                                                : std::move(ending));
  };
}

std::optional<Ending> HostRequests::check_entry(std::string_view entry) const {
  if (entry.size() > NodeCore::kMaxEntryBytes)
    return Ending{Ending::Kind::refused,
                  "the entry is too large: the limit is 8 MiB; split it into several entries"};
  if (context_.traits.has_log && !machine_.is_well_formed(entry))
    return Ending{Ending::Kind::refused, "the state machine cannot decode this entry"};
  return std::nullopt;
}

std::optional<Ending> HostRequests::check_sessions() const {
  if (!context_.traits.has_log)
    return Ending{Ending::Kind::refused, roster_.identity().protocol + " has no log, so it has no sessions"};
  return std::nullopt;
}

void HostRequests::add_ordered(std::string entry, Done done) {
  if (!context_.running) return context_.refuse_after_stop(std::move(done));
  writes_.add(std::move(entry), explain_founding(std::move(done)),
              context_.runtime.now_ms() + context_.options.patience_ms);
  context_.scheduler.wake();
}

// --- From the rest of the host

void HostRequests::add_unordered(std::string entry, Done done, uint64_t stream) {
  if (!context_.running) return context_.refuse_after_stop(std::move(done));
  unordered_.add(std::move(entry), explain_founding(std::move(done)),
                 context_.runtime.now_ms() + context_.options.patience_ms, stream);
  context_.scheduler.wake();
}

void HostRequests::peer_connected(ServerId peer) {
  if (peer == replica_.leader_epoch().owner) writes_.leader_reconnected();
}

void HostRequests::leader_changed() {
  next_backlog_probe_ms_ = kImmediately;  // An open probe may have been lost with the previous leader.
  context_.scheduler.wake();              // Open writes may have to be proposed to the new leader.
}

void HostRequests::shut_down() {
  writes_.shut_down();
  unordered_.shut_down();
}

// --- In a round

void HostRequests::reject_for_full_disk() {
  writes_.reject_unsent({Ending::Kind::full, wal_.pause_reason()});
  unordered_.reject_unsent(wal_.pause_reason());
}

void HostRequests::reject_if_restore_awaited() {
  if (restore_gate_.refusal()) writes_.reject_unsent(*local_read_refusal());
}

void HostRequests::submit(int64_t now_ms) {
  holds_writes_ = writes_.has_queued() && is_batch_in_progress(replica_->facts());
  if (open() == 0) return;
  const Epoch leader = replica_.leader_epoch();
  const bool reachable = can_reach(leader);
  if (writes_.open() != 0) {
    writes_.propose(*replica_, reachable && !holds_writes_ ? leader : Epoch{});
    if (writes_.waits_for_backlog() && now_ms >= next_backlog_probe_ms_) probe_backlog();
  }
  unordered_.submit(*replica_, reachable);
}

/// Proposes an empty entry. Once it commits, the backlog has either committed or is gone.
void HostRequests::probe_backlog() {
  context_.paths.count(HostPath::backlog_probed);
  next_backlog_probe_ms_ = kNoDeadline;
  add_unordered(std::string(1, kReadMark), [this](const Ending&) {
    next_backlog_probe_ms_ = context_.runtime.now_ms() + context_.options.election_ms;
    context_.scheduler.wake();
  });
}

void HostRequests::release_held_writes() {
  if (holds_writes_ && !is_batch_in_progress(replica_.last_facts())) context_.scheduler.wake();
}

Result<ServerId, NodeFailure> HostRequests::apply_committed_entries() {
  const Facts& facts = replica_.last_facts();
  const LogIndex before = state_.applied();
  if (const auto applied = applier_.apply_log(replica_->durable(), facts.decided); !applied)
    return tl::unexpected<NodeFailure>(applied.error());
  if (context_.protocol.info().supports.relay) {
    const Result<bool, NodeFailure> has_request =
        applier_.apply_fetched(*replica_, replica_.last_output().news);
    if (!has_request) return tl::unexpected<NodeFailure>(has_request.error());
    if (*has_request) context_.scheduler.wake();
  }
  restore_gate_.observe_log();
  if (state_.applied() != before || facts.length == facts.decided) writes_.log_progressed();
  if (state_.applied() != before) context_.observer->applied(state_.applied());
  return applier_.take_next_leader();
}

void HostRequests::settle() {
  PAXO_ASSERT(state_.applied() >= replica_.last_facts().decided);
  for (const News<Payload>& news : replica_.last_output().news)
    if (news.fate != Fate::placed && !news.again && !writes_.hear(news)) unordered_.hear(news);
  writes_.settle(state_.applied());
  writes_.observe_log(state_.applied(), replica_.last_facts().length);
  unordered_.settle(state_.applied(), applier_.replies());
}

void HostRequests::maintain(int64_t now_ms) {
  backups_.advance(now_ms);
  if (open() == 0) return;
  const bool leader_reachable = can_reach(replica_.leader_epoch());
  writes_.expire(now_ms, leader_reachable);
  unordered_.expire(now_ms, leader_reachable);
}

int64_t HostRequests::deadline_ms() const {
  return std::min({writes_.deadline_ms(), unordered_.deadline_ms(), backups_.deadline_ms()});
}

/// While the leader's last entries are neither on its disk nor committed, new writes wait and form the next
/// batch. Either event ends the wait, so neither a slow disk nor a slow network adds to it.
bool HostRequests::is_batch_in_progress(const Facts& facts) const {
  return facts.leads && wal_.state() == WalScheduler::State::writing && facts.length > facts.decided;
}

/// Some protocols find out what became of a proposal that was lost on its way to the leader. The others need
/// an open connection before they are given one.
bool HostRequests::can_reach(const Epoch& leader) const {
  if (founding_gate_.is_closed()) return false;
  if (!context_.traits.has_log || leader.owner == roster_.self()) return true;
  return leader.owner != 0 && (context_.traits.tells_outcome || context_.network.connected(leader.owner));
}

}  // namespace paxoscope::native
