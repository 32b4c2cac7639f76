#include "node/host/host.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/log_entries.h"
#include "node/host/membership_plan.h"
#include "node/host/peer_notices.h"
#include "node/host/roster_version.h"
#include "node/host/snapshot_messages.h"

namespace paxoscope::native {

namespace {

constexpr std::string_view kElectionTimer = "election";  ///< One of ProtocolInfo::timers.

Start replica_start(const InitialHostState& initial, uint64_t seed) {
  const NodeOptions& options = initial.options;
  const Identity& identity = initial.stored.metadata.identity;
  Start start;
  start.id = identity.id;
  start.members = identity.first;
  start.seed = seed;
  start.synchronous = false;
  start.explain = options.explain || !options.trace.empty();
  start.options.tick_us = Host::kTickMs * 1'000;
  start.options.election_ticks = std::max<uint32_t>(options.election_ms / Host::kTickMs, 5);
  start.options.resend_ticks = start.options.election_ticks;
  start.options.reads = options.reads;
  start.options.read_quorum = initial.quorums.sizes().read;
  start.options.write_quorum = initial.quorums.sizes().write;
  start.options.resubmit =
      false;  // The host retries proposals itself, in order and only until they time out.
  return start;
}

}  // namespace

// --- Starting and stopping

Result<std::unique_ptr<Host>, NodeFailure> Host::start(Startup startup, const HostPorts& ports,
                                                       const HostLimits& limits) {
  Result<InitialHostState, NodeFailure> initial = std::move(startup).finish();
  if (!initial) return tl::unexpected<NodeFailure>(initial.error());
  RecoveredState& stored = initial->stored;
  const std::unique_ptr<Durable<Payload>> durable =
      stored.durable ? std::move(stored.durable) : stored.protocol->empty();
  auto replica = stored.protocol->start(replica_start(*initial, ports.runtime.random()), *durable);
  if (!replica) return tl::unexpected<NodeFailure>({replica.error().text, false});

  std::unique_ptr<Host> host(new Host(std::move(*initial), std::move(*replica), ports, limits));
  const Result<bool, NodeFailure> loaded = host->snapshots_.load_if_ahead(durable->snapshot());
  if (!loaded) return tl::unexpected<NodeFailure>(loaded.error());
  if (*loaded) host->paths_.count(HostPath::snapshot_loaded);
  host->restore_gate_.observe_log();
  // Loading a large snapshot takes time, which must not count against the replica's timeouts.
  host->clock_.start(ports.runtime.now_ms());
  host->scheduler_.wake();
  return host;
}

Host::Host(InitialHostState initial, std::unique_ptr<Replica<Payload>> replica, const HostPorts& ports,
           const HostLimits& limits)
    : options_(std::move(initial.options)),
      uses_tls_(initial.uses_tls),
      protocol_(*initial.stored.protocol),
      traits_(protocol_.info().traits),
      ports_(ports),
      replica_(std::move(replica)),
      clock_(options_.election_ms, ports.network, paths_),
      scheduler_(ports.runtime, [this] { round(); }),
      disk_(
          ports.storage, ports.runtime, [this] { scheduler_.wake(); },
          [this](const StorageError& error) {
            paths_.count(HostPath::disk_failed);
            fail_with({error.text, true});
          }),
      wal_(limits.full_disk_retry_ms, paths_,
           ports.storage.has_segments() ? limits.max_checkpoint_bytes : UINT64_MAX),
      roster_(initial.stored.metadata.identity, paths_),
      state_(ports.machine, roster_, paths_),
      writes_({roster_.self(), identity().incarnation, traits_.tells_outcome, limits.max_bytes_in_flight,
               limits.max_uncommitted_bytes},
              replies_, paths_),
      requests_(traits_, replies_, paths_),
      streams_([this](uint64_t stream, std::string entry,
                      Done done) { submit_unordered(std::move(entry), std::move(done), stream); },
               paths_),
      snapshots_(ports, limits, disk_, state_, replies_, options_.tell, paths_),
      applier_(state_, snapshots_, writes_, requests_, roster_, paths_),
      messages_(protocol_, roster_, snapshots_, ports.network, paths_),
      backups_([this](std::string entry, Done done) { submit_unordered(std::move(entry), std::move(done)); },
               roster_.self(), state_.backup(), ports.runtime, replies_, paths_),
      restore_gate_(initial.stored.metadata.restore, state_.backup()),
      quorums_(initial.quorums),
      dialer_(roster_, options_, uses_tls_, ports.network),
      admission_(roster_, quorums_, dialer_, ports.network, traits_.reconfigures, options_.tell, paths_),
      gossip_(AddressBook(address(), initial.moved, initial.stored.metadata.contacts), roster_, dialer_,
              ports.network, options_.tell, paths_),
      membership_(
          roster_,
          {std::min<int64_t>(options_.patience_ms, QuorumProbe::kMaxWaitMs), limits.membership_timeout_ms},
          [this](std::string entry, Done done) { submit_unordered(std::move(entry), std::move(done)); },
          [this](Done done) { submit_unordered({}, std::move(done)); },
          [this](ServerId to, uint64_t number) { send_probe(to, number); }, ports.runtime, replies_, paths_),
      reconciler_(
          roster_, ports.network,
          PeerLiveness([this](ServerId to, uint64_t number) { send_probe(to, number); }, ports.runtime)),
      removal_notifier_([this](Done done) { submit_unordered({}, std::move(done)); }, ports.network,
                        ports.runtime, paths_),
      handover_(roster_.self(), handover_actions(),
                PeerLiveness([this](ServerId to, uint64_t number) { send_probe(to, number); }, ports.runtime),
                replies_, paths_) {}

void Host::stop() {
  if (!std::exchange(running_, false)) return;
  ports_.network.close();
  disk_.close();
  writes_.shut_down();
  requests_.shut_down();
  snapshots_.shut_down();
  // An outcome can move a membership change or a restore to its next step, which then has to be ended too.
  // The passes are limited, because a client may answer every outcome with a new request.
  constexpr int kPasses = 3;
  for (int pass = 0; pass < kPasses; ++pass) {
    handover_.abort(kShuttingDown);
    membership_.shut_down();
    backups_.shut_down();
    replies_.deliver();
  }
  scheduler_.wake();
  ports_.runtime.stopped();
}

void Host::leave() {
  paths_.count(HostPath::left_when_refused);
  membership_.confirm_own_removal();
  options_.tell("this server was removed from the cluster; exiting");
  stop();
}

void Host::fail_with(NodeFailure failure) {
  PAXO_ASSERT(running_);
  failure_ = std::move(failure);
  stop();
}

// --- A round

void Host::round() {
  if (!running_) return replies_.deliver();
  const int64_t now_ms = ports_.runtime.now_ms();
  if (wal_.paused()) {
    // To the protocol, a server with a full disk is paused: it gets no time and no messages.
    messages_.discard();
    writes_.reject_unsent({Ending::Kind::full, wal_.pause_reason()});
    requests_.reject_unsent(wal_.pause_reason());
  } else {
    if (const std::optional<Ending> refusal = restore_gate_.refusal()) writes_.reject_unsent(*refusal);
    step_replica(now_ms);
    messages_.send(output_.messages, *observer_);
    if (const auto applied = apply_committed_entries(); !applied) return fail_with(applied.error());
    settle_requests();
  }
  maintain_peers(now_ms);
  write_wal(now_ms);
  announce_leader();
  maintain_handover(now_ms);
  maintain_membership(now_ms);
  if (!running_) return;
  if (traits_.compacts && snapshots_.maintain(*replica_)) scheduler_.wake();
  snapshots_.drop_replaced(now_ms);
  snapshots_.fetcher().check_timeout(now_ms);
  backups_.advance(now_ms);
  if (has_open_requests()) {
    const bool leader_reachable = can_reach(leader_epoch());
    writes_.expire(now_ms, leader_reachable);
    requests_.expire(now_ms, leader_reachable);
  }
  replies_.deliver();
  scheduler_.wake_at(next_deadline_ms());
  observer_->flush();
}

void Host::step_replica(int64_t now_ms) {
  // Time comes first: a leader whose lease ran out during a pause must know that before it answers a read.
  advance_clock(now_ms);
  messages_.deliver(*replica_, clock_.paused_for(), *observer_);
  if (const Epoch resigned = std::exchange(resigned_epoch_, {}); resigned && resigned == leader_epoch())
    replica_->fire(kElectionTimer);
  const bool hold_writes = writes_.has_queued() && is_batch_in_progress(replica_->facts());
  submit_requests(hold_writes, now_ms);
  output_.clear();
  replica_->take(output_);
  facts_ = replica_->facts();
  if (clock_.paused_for() != 0 && clock_.paused_for() != leader_epoch().owner) clock_.resume(now_ms);
  if (messages_.redeliver_early(*replica_, facts_, now_ms)) scheduler_.wake();
  if (hold_writes && !is_batch_in_progress(facts_)) scheduler_.wake();
  observer_->stepped(output_);
}

void Host::advance_clock(int64_t now_ms) {
  if (const uint32_t ticks = clock_.take_ticks(now_ms); ticks != 0) replica_->tick(ticks);
}

void Host::submit_requests(bool hold_writes, int64_t now_ms) {
  if (!has_open_requests()) return;
  const Epoch leader = leader_epoch();
  const bool reachable = can_reach(leader);
  if (writes_.open() != 0) {
    writes_.propose(*replica_, reachable && !hold_writes ? leader : Epoch{});
    if (writes_.waits_for_backlog() && now_ms >= next_backlog_probe_ms_) probe_backlog();
  }
  requests_.submit(*replica_, reachable);
}

/// Proposes an empty entry. Once it commits, the backlog has either committed or is gone.
void Host::probe_backlog() {
  paths_.count(HostPath::backlog_probed);
  next_backlog_probe_ms_ = kNoDeadline;
  submit_unordered(std::string(1, kReadMark), [this](const Ending&) {
    next_backlog_probe_ms_ = ports_.runtime.now_ms() + options_.election_ms;
    scheduler_.wake();
  });
}

Result<void, NodeFailure> Host::apply_committed_entries() {
  const LogIndex before = state_.applied();
  if (auto applied = applier_.apply_log(replica_->durable(), facts_.decided); !applied) return applied;
  if (protocol_.info().supports.relay) {
    const Result<bool, NodeFailure> has_request = applier_.apply_fetched(*replica_, output_.news);
    if (!has_request) return tl::unexpected<NodeFailure>(has_request.error());
    if (*has_request) scheduler_.wake();
  }
  restore_gate_.observe_log();
  if (state_.applied() != before || facts_.length == facts_.decided) writes_.log_progressed();
  if (state_.applied() != before) observer_->applied(state_.applied());
  if (const ServerId next = applier_.take_next_leader(); next != 0) hand_over_leadership(next);
  return {};
}

void Host::hand_over_leadership(ServerId to) {
  if (!facts_.leads || to == roster_.self()) return;
  if (const Result<void> begun = reconciler_.transfer_leadership(*replica_, to); !begun)
    return options_.tell("cannot transfer leadership: " + begun.error().text);
  paths_.count(HostPath::leadership_transferred);
  scheduler_.wake();
}

void Host::settle_requests() {
  PAXO_ASSERT(state_.applied() >= facts_.decided);
  for (const News<Payload>& news : output_.news)
    if (news.fate != Fate::placed && !news.again && !writes_.hear(news)) requests_.hear(news);
  writes_.settle(state_.applied());
  writes_.observe_log(state_.applied(), facts_.length);
  requests_.settle(state_.applied(), applier_.replies());
}

void Host::maintain_peers(int64_t now_ms) {
  if (now_ms >= gossip_.deadline_ms()) {
    gossip_.exchange(members(), now_ms);
    if (now_ms >= next_silence_check_ms_) {
      next_silence_check_ms_ = now_ms + PeerNetwork::kSilenceCheckMs;
      for (const ServerId id : servers_in(ports_.network.replace_silent())) {
        paths_.count(HostPath::silent_connection_replaced);
        if (contains(roster_.wanted(), id))
          options_.tell(concat("server ", id, " has stopped acknowledging data; reconnecting"));
      }
    }
  }
  if (roster_.take_servers_changed()) dialer_.roster_changed();
}

void Host::write_wal(int64_t now_ms) {
  if (roster_.take_changed()) wal_.metadata_changed();
  if (quorums_.take_changed()) wal_.metadata_changed();
  if (restore_gate_.take_changed()) wal_.metadata_changed();
  const Durable<Payload>& current = replica_->durable();
  if (!wal_.is_due(current, output_.write, now_ms)) {
    if (wal_.take_idle_mark(now_ms)) disk_.write_idle_mark();
    return;
  }
  WalWrite write = wal_.begin(current, output_.write, ports_.storage.room(), [this] { return metadata(); });
  snapshots_.wal_write_began(write);
  metrics_.wal_bytes += write.outline.size() + write.record.size();
  wal_write_began_us_ = ports_.runtime.now_us();
  observer_->began_write(output_.write);
  const auto on_end = [this](const StorageError* full) { wal_write_ended(full); };
  if (write.kind == WalWrite::Kind::changes)
    disk_.write_changes(std::move(write.record), on_end);
  else if (write.kind == WalWrite::Kind::segment)
    disk_.write_segment(std::move(write.outline), std::move(write.record), on_end);
  else
    disk_.write_checkpoint(std::move(write.record), on_end);
}

void Host::wal_write_ended(const StorageError* full) {
  const int64_t now_us = ports_.runtime.now_us(), now_ms = now_us / 1'000;
  if (full != nullptr) {
    if (!wal_.paused()) options_.tell(full->text + "; pausing until the log can be written");
    return wal_.found_disk_full(full->text, now_ms);
  }
  if (wal_.paused()) options_.tell("the log is writable again; resuming");
  const uint64_t write = wal_.completed(now_ms);
  PAXO_ASSERT(write <= output_.write && wal_.stored() != nullptr);
  const int64_t duration_us = now_us - wal_write_began_us_;
  metrics_.wal_writes.add(static_cast<uint64_t>(duration_us));
  advance_clock(now_ms);
  replica_->completed(write);
  observer_->finished_write(write, duration_us);
  stored_length_ = wal_.stored()->facts().length;
  while (wal_.take_obsolete_segment()) ports_.storage.drop_segment();
  snapshots_.wal_write_completed(*wal_.stored(), now_ms);
  if (dialer_.state() == PeerDialer::State::silent) {
    dialer_.start();
    gossip_.start(now_ms);
  }
}

void Host::announce_leader() {
  const Epoch epoch = shown_leader();
  if (!epoch || epoch == announced_leader_) return;
  announced_leader_ = epoch;
  ++metrics_.leader_changes;
  next_backlog_probe_ms_ = kImmediately;  // An open probe may have been lost with the previous leader.
  options_.tell(concat(epoch.owner == roster_.self() ? "this server" : concat("server ", epoch.owner),
                       " is the leader in ", protocol_.info().words.epoch, " ", epoch.number));
  scheduler_.wake();  // Open writes may have to be proposed to the new leader.
}

void Host::maintain_handover(int64_t now_ms) {
  if (!handover_.active()) return;
  if (wal_.paused()) return handover_.abort(wal_.pause_reason());
  bool is_alone = true;
  for (const ServerId id : servers_in(possible_successors()))
    is_alone = is_alone && !ports_.network.connected(id);
  if (is_alone) return handover_.abort("no other voter is reachable");
  handover_.advance(
      {static_cast<bool>(facts_.leads), leader_epoch().owner, possible_successors(), state_.applied()},
      now_ms);
}

LeaderHandover::Actions Host::handover_actions() {
  return {.commit = [this](Done done) { submit_unordered(std::string(1, kReadMark), std::move(done)); },
          .transfer = [this](ServerId to) { return begin_transfer(to); },
          .fire_election =
              [this] {
                replica_->fire(kElectionTimer);
                scheduler_.wake();
              }};
}

/// A protocol without a transfer of its own lets any server campaign at any time.
bool Host::begin_transfer(ServerId to) {
  if (!traits_.reconfigures)
    send_notice(ports_.network, to, PeerNotice::take_over, uint64_t{facts_.leads.number});
  else if (!reconciler_.transfer_leadership(*replica_, to))
    return false;
  scheduler_.wake();
  return true;
}

void Host::maintain_membership(int64_t now_ms) {
  if (!traits_.reconfigures) return;
  if (!membership_.empty()) {
    const DiskFacts disk = replica_->durable().facts();
    membership_.advance({disk.members, replica_->learners(), disk.next != 0, leader_epoch().owner}, now_ms);
  }
  // A paused leader cannot learn that it has been replaced, so it must not act as one.
  reconciler_.observe(wal_.paused() ? Epoch{} : facts_.leads, facts_.length, state_.applied());
  if (reconciler_.is_handover_due()) {
    reconciler_.record_handover();
    resign([](const Ending&) {});
  }
  if (!handover_.active() && reconciler_.reconcile(*replica_, now_ms)) scheduler_.wake();
  if (traits_.removed_must_stop)
    reconciler_.find_removed(*replica_, state_.applied());
  else
    reconciler_.find_removed_by_seal(*replica_);
  removal_notifier_.advance(reconciler_.removed(), now_ms);
}

int64_t Host::next_deadline_ms() const {
  return std::min({wal_.paused() ? kNoDeadline : clock_.time_after(facts_.timer_ticks),
                   replies_.empty() ? kNoDeadline : kImmediately, wal_.deadline_ms(), writes_.deadline_ms(),
                   requests_.deadline_ms(), membership_.deadline_ms(), snapshots_.fetcher().deadline_ms(),
                   backups_.deadline_ms(), gossip_.deadline_ms(), handover_.deadline_ms(),
                   messages_.has_deferred() ? clock_.resumes_ms() : kNoDeadline});
}

// --- From the network

std::string Host::admit(const Hello& hello) {
  std::string refusal = admission_.admit(hello, reconciler_.removed(), state_.applied() != 0);
  if (refusal.empty() && restore_gate_.record() != RestoreRecord{} && !hello.is_since_0_7()) {
    refusal = concat("server ", hello.id,
                     " runs an older release, which cannot apply this cluster's restore; upgrade it");
    admission_.record_rejection(hello.id, refusal);
  }
  if (!refusal.empty()) return refusal;
  removal_notifier_.peer_admitted(hello.id);
  if (traits_.has_log && hello.awaits_restore()) restore_gate_.expect_restore();
  return {};
}

void Host::receive_join(const Hello& hello, JoinReply reply) {
  const auto answer = [this, reply](const Result<std::string>& identity) {
    paths_.count(identity ? HostPath::join_accepted : HostPath::join_refused);
    identity ? reply(RecordKind::answer, *identity) : reply(RecordKind::refusal, identity.error().text);
  };
  Result<std::string> entry = plan_join(hello, protocol_.info(), dialer_);
  if (!entry) return answer(entry);
  submit_unordered(make_conditional(*entry, state_.roster_version()),
                   [this, hello, reply = std::move(reply), answer](const Ending& ending) {
                     if (ending.kind != Ending::Kind::done) return answer(fail(ending.text));
                     // The entry was skipped because of another change, which this server has applied by now.
                     if (!ending.text.empty()) return receive_join(hello, reply);
                     answer(identity_for_joiner(hello.folder, roster_));
                   });
}

void Host::update_hello(Hello& hello) const {
  admission_.update_hello(hello, state_.applied() != 0);
  hello.incarnation |= Hello::kSince07 | (restore_gate_.record().awaited ? Hello::kAwaitsRestore : 0);
}

std::string Host::certificate_host(const Hello& hello) const {
  const Identity::Server* known = roster_.find(hello.id);
  return known != nullptr ? known->address.host : hello.address.host;
}

void Host::certificate_rejected(ServerId id, const std::string& reason) {
  admission_.record_rejection(id, reason);
}

void Host::peer_connected(ServerId peer) {
  if (!running_) return;
  replica_->reconnected(peer);
  if (peer == leader_epoch().owner) writes_.leader_reconnected();
  scheduler_.wake();
}

void Host::peer_refused(ServerId peer, const std::string& reason) {
  if (!running_) return;
  // A server that is catching up passes through old configurations that lack it, so its own log cannot prove
  // that it was removed. Only this refusal does (removal_notifier.h).
  if (reason == PeerAdmission::kRemoved) return leave();
  admission_.record_refusal(peer, reason);
}

void Host::receive_fragment(ServerId from) {
  if (!running_) return;
  const int64_t now_ms = ports_.runtime.now_ms();
  if (from == leader_epoch().owner) clock_.pause_for(from, now_ms);
  handover_.heard_from(from, now_ms);
}

void Host::receive_message(ServerId from, std::string_view bytes) {
  // Under some protocols, a removed server's elections would disturb the cluster.
  if (!running_ || (traits_.removed_must_stop && removal_notifier_.is_removed(from))) return;
  membership_.heard_from(from);
  if (from == clock_.paused_for()) clock_.resume(ports_.runtime.now_ms());
  if (const Result<void> received = messages_.receive(from, bytes); !received)
    return options_.tell(concat("server ", from, " ", received.error().text));
  scheduler_.wake();
}

void Host::receive_apart(ServerId from, RecordKind kind, std::string_view payload) {
  if (!running_) return;
  if (from == clock_.paused_for()) clock_.resume(ports_.runtime.now_ms());
  if (PartRequest request; kind == RecordKind::ask && decode_exactly(payload, request)) {
    if (request.position != kProbeIndex)
      return snapshots_.sender().answer(from, request, ports_.runtime.now_ms());
    snapshots_.lagging_peers().probed_by(from);
    answer_probe(from, request);
  } else if (PartAnswer answer; kind == RecordKind::answer && decode_exactly(payload, answer)) {
    receive_answer(from, answer);
  }
}

/// The answer carries this server's progress.
void Host::answer_probe(ServerId from, const PartRequest& probe) {
  // A server that is paused by a full disk cannot be part of a quorum.
  if (wal_.paused()) return;
  ByteWriter progress;
  progress.value(std::min(state_.applied(), stored_length_));
  send_part_answer(ports_.network, from, {probe, false, progress.bytes()});
}

void Host::receive_answer(ServerId from, const PartAnswer& answer) {
  if (uint64_t epoch = 0; read_notice(answer, PeerNotice::take_over, epoch)) {
    const Epoch leader = leader_epoch();
    if (leader.owner == from && leader.number == epoch && !wal_.paused()) resigned_epoch_ = leader;
    return scheduler_.wake();
  }
  if (is_notice(answer)) return;
  if (LogIndex progress = 0; answer.to.position == kProbeIndex && decode_exactly(answer.part, progress)) {
    const int64_t now_ms = ports_.runtime.now_ms();
    membership_.probe_answered(from, answer.to.number);
    handover_.probe_answered(from, answer.to.number, progress, now_ms);
    reconciler_.probe_answered(from, answer.to.number, now_ms);
    snapshots_.lagging_peers().progressed(from, progress, state_.applied());
  }
  snapshots_.fetcher().receive(from, answer);
  if (!membership_.empty() || handover_.active()) scheduler_.wake();
}

void Host::send_probe(ServerId to, uint64_t number) {
  send_part_request(ports_.network, to, {kProbeIndex, number});
}

void Host::receive_gossip(std::string_view message) {
  if (!running_ || !gossip_.receive(message)) return;
  wal_.metadata_changed();
  scheduler_.wake();
}

// --- From clients

void Host::propose(uint64_t stream, std::string_view entry, Done done) {
  if (std::optional<Ending> refusal = check_entry(entry))
    return reply_later(std::move(done), std::move(*refusal));
  // Without a log, the protocol itself interprets the entry.
  if (!traits_.has_log && stream != 0) return streams_.add(stream, std::string(entry), std::move(done));
  if (!traits_.has_log) return submit_unordered(std::string(entry), std::move(done));
  std::string tagged;
  tagged.reserve(1 + entry.size());
  tagged.append(1, kHostEntry).append(entry);
  submit_ordered(std::move(tagged), std::move(done));
}

/// A write that timed out must not take effect after a later read. While one still could, reads are numbered
/// entries too.
void Host::read(Done done) {
  if (std::optional<Ending> refusal = restore_gate_.refusal()) return reply_later(std::move(done), *refusal);
  // This server may learn of a restore while the read is under way.
  if (traits_.has_log && restore_gate_.is_empty())
    done = [this, done = std::move(done)](Ending ending) {
      done(restore_gate_.refusal().value_or(std::move(ending)));
    };
  if (!writes_.has_abandoned_write(state_.last_own_write())) return submit_unordered({}, std::move(done));
  paths_.count(HostPath::read_numbered);
  submit_ordered({}, std::move(done));
}

void Host::open_session(Done done) {
  if (std::optional<Ending> refusal = check_sessions())
    return reply_later(std::move(done), std::move(*refusal));
  submit_ordered(std::string(1, kNewSession), [done = std::move(done)](Ending ending) {
    done(decode_session_outcome(std::move(ending)));
  });
}

void Host::propose_once(CommandId id, std::string_view entry, Done done) {
  std::optional<Ending> refusal = check_entry(entry);
  if (!refusal && id.sequence == 0) refusal = Ending{Ending::Kind::refused, "sequence numbers start at 1"};
  if (!refusal) refusal = check_sessions();
  if (refusal) return reply_later(std::move(done), std::move(*refusal));
  submit_ordered(encode_entry(kSessionEntry, id, entry), [done = std::move(done)](Ending ending) {
    done(decode_session_outcome(std::move(ending)));
  });
}

void Host::change_voters(const std::vector<ServerId>& voters, bool forced, Done done) {
  if (!traits_.reconfigures)
    return done({Ending::Kind::refused, identity().protocol + " does not support membership changes"});
  start_membership_change(plan_voter_change(voters, forced, members(), roster_), std::move(done));
}

void Host::promote_learner(ServerId id, bool forced, Done done) {
  start_membership_change(plan_learner_change({id, true}, forced, roster_, ports_.network), std::move(done));
}

void Host::remove_learner(ServerId id, Done done) {
  start_membership_change(plan_learner_change({id, false}, false, roster_, ports_.network), std::move(done));
}

void Host::cancel_join(ServerId id, Done done) {
  start_membership_change(plan_join_cancellation(id, members(), roster_), std::move(done));
}

void Host::transfer_leadership(ServerId to, Done done) {
  if (!traits_.reconfigures)
    return done({Ending::Kind::refused, identity().protocol + " does not support leadership transfer"});
  // With leader 0, the entry would be a membership change that bypasses the removal guard.
  if (roster_.find(to) == nullptr) return done({Ending::Kind::refused, concat("there is no server ", to)});
  start_membership_change(MembershipPlan{Wish{members(), to}, server_bit(to)}, std::move(done));
}

void Host::resign(Done done) {
  if (!running_) return refuse_after_stop(std::move(done));
  if (!handover_.active() && !replica_->facts().leads) return reply_later(std::move(done), {});
  handover_.start(std::move(done), ports_.runtime.now_ms());
  scheduler_.wake();
}

void Host::start_membership_change(const Result<MembershipPlan, Ending>& plan, Done done) {
  if (!plan) return done(plan.error());
  if (!running_) return refuse_after_stop(std::move(done));
  for (const ServerId id : servers_in(plan->joiners))
    if (!ports_.network.hears(id))
      options_.tell(
          concat("server ", id, " is joining but not connected; MEMBERS REMOVE ", id, " cancels its join"));
  const Wish* wish = std::get_if<Wish>(&plan->change);
  const bool changes_roster = wish == nullptr || wish->leader == 0;
  membership_.start(*plan, changes_roster ? std::optional(state_.roster_version()) : std::nullopt,
                    std::move(done));
  scheduler_.wake();
}

/// Only a linearizable read shows that this server has applied every acknowledged write.
void Host::take_backup(Done done) {
  if (!traits_.has_log) return save_snapshot(std::move(done));
  read([this, done = std::move(done)](Ending ending) {
    if (ending.kind != Ending::Kind::done) return done(std::move(ending));
    save_snapshot(done);
  });
}

void Host::save_snapshot(Done done) {
  if (!running_) return refuse_after_stop(std::move(done));
  if (std::optional<Ending> refusal = restore_gate_.refusal()) return reply_later(std::move(done), *refusal);
  snapshots_.save(std::move(done));
  scheduler_.wake();
}

void Host::restore_backup(std::shared_ptr<Parts> parts, Done done) {
  if (!traits_.has_log)
    return reply_later(
        std::move(done),
        {Ending::Kind::refused, identity().protocol + " has no log, so it cannot restore a snapshot"});
  if (!running_) return refuse_after_stop(std::move(done));
  if (identity().positions_from != 0)
    return reply_later(std::move(done), {Ending::Kind::refused, BackupAssembler::kHoldsData});
  if (backups_.start(std::move(parts), std::move(done))) restore_gate_.expect_restore();
  scheduler_.wake();
}

void Host::submit_ordered(std::string entry, Done done) {
  if (!running_) return refuse_after_stop(std::move(done));
  writes_.add(std::move(entry), std::move(done), ports_.runtime.now_ms() + options_.patience_ms);
  scheduler_.wake();
}

void Host::submit_unordered(std::string entry, Done done, uint64_t stream) {
  if (!running_) return refuse_after_stop(std::move(done));
  requests_.add(std::move(entry), std::move(done), ports_.runtime.now_ms() + options_.patience_ms, stream);
  scheduler_.wake();
}

void Host::reply_later(Done done, Ending ending) {
  replies_.push(std::move(done), std::move(ending));
  scheduler_.wake();
}

void Host::refuse_after_stop(Done done) {
  reply_later(std::move(done), {Ending::Kind::refused, kShuttingDown, Ending::Cause::stopped});
}

std::optional<Ending> Host::check_entry(std::string_view entry) const {
  if (entry.size() > NodeCore::kMaxEntryBytes)
    return Ending{Ending::Kind::refused,
                  "the entry is too large: the limit is 8 MiB; split it into several entries"};
  if (traits_.has_log && !ports_.machine.is_well_formed(entry))
    return Ending{Ending::Kind::refused, "the state machine cannot decode this entry"};
  return std::nullopt;
}

std::optional<Ending> Host::check_sessions() const {
  if (!traits_.has_log)
    return Ending{Ending::Kind::refused, identity().protocol + " has no log, so it has no sessions"};
  return std::nullopt;
}

// --- Queries

Epoch Host::leader_epoch() const {
  const Epoch leads = replica_->facts().leads;
  return leads ? leads : replica_->aims().follows;
}

/// A server that has elected itself is only a candidate until a quorum has promised, and again once it has
/// stepped down.
Epoch Host::shown_leader() const {
  if (facts_.leads) return facts_.leads;
  const Epoch follows = replica_->aims().follows;
  return follows.owner != roster_.self() ? follows : Epoch{};
}

/// Some protocols find out what became of a proposal that was lost on its way to the leader. The others need
/// an open connection before they are given one.
bool Host::can_reach(const Epoch& leader) const {
  if (!traits_.has_log || leader.owner == roster_.self()) return true;
  return leader.owner != 0 && (traits_.tells_outcome || ports_.network.connected(leader.owner));
}

ServerSet Host::members() const {
  return traits_.has_log ? replica_->durable().facts().members : identity().first;
}

ServerSet Host::possible_successors() const {
  return members() & roster_.voters() & ~server_bit(roster_.self());
}

/// While the leader's last entries are neither on its disk nor committed, new writes wait and form the next
/// batch. Either event ends the wait, so neither a slow disk nor a slow network adds to it.
bool Host::is_batch_in_progress(const Facts& facts) const {
  return facts.leads && wal_.state() == WalScheduler::State::writing && facts.length > facts.decided;
}

ServerMetadata Host::metadata() const {
  return {identity(), uses_tls_, gossip_.contacts(), restore_gate_.record(), quorums_.recorded()};
}

NodeStatus Host::status() const {
  NodeStatus status;
  status.id = roster_.self();
  status.own = address();
  status.incarnation = identity().incarnation;
  status.epoch = facts_.leads ? facts_.leads : replica_->aims().follows;
  status.leader = shown_leader().owner;
  status.applied = state_.applied();
  status.length = facts_.length;
  status.begins = replica_->durable().facts().gone;
  status.waiting = writes_.open() + requests_.open();
  status.ids_left = roster_.ids_left();
  status.protocol = identity().protocol;
  status.restored = identity().positions_from != 0;
  const ServerSet voters = members(), learners = roster_.learners() & replica_->learners();
  for (const Identity::Server& server : identity().servers) {
    if (contains(voters, server.address.id)) status.members.push_back(admission_.status_of(server.address));
    if (contains(learners, server.address.id))
      status.learners.push_back(admission_.status_of(server.address));
  }
  return status;
}

NodeMetrics Host::metrics() const {
  NodeMetrics metrics = metrics_;
  metrics.requests = replies_.counts();
  metrics.snapshots = snapshots_.written();
  metrics.disk_full = wal_.paused();
  for (const ServerId id : servers_in(roster_.wanted() & ~server_bit(roster_.self())))
    metrics.peers[id] = ports_.network.traffic(id);
  return metrics;
}

}  // namespace paxoscope::native
