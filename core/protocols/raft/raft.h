// One Raft server: it changes roles (Figure 4), and passes each event to the part that handles it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "base/overloaded.h"
#include "raft/server/adaptive_timeouts.h"
#include "raft/server/candidate.h"
#include "raft/server/follower.h"
#include "raft/server/leader.h"
#include "raft/server/proposal_queue.h"
#include "raft/server/voter.h"
#include "replica/propose_error.h"
#include "storage/disk_watchdog.h"

namespace paxoscope::raft {

/// Where a proposal is in the leader's log. It is committed if that entry is, with that term.
struct Placed {
  uint64_t number = 0;  ///< The number in its Origin, or 0 if it is no proposal.
  Term term = 0;
  LogIndex index = 0;  ///< 0: it is still on its way to a leader, and may be lost or duplicated (R14).
};

/// A read that may be answered from the state after entry `index`, or any later one.
struct ReadReady {
  uint64_t ticket = 0;
  LogIndex index = 0;
};

/// A snapshot that is settled once it is on disk. Raft::snapshot() returns it from then on.
struct SnapshotFuture {
  LogIndex index = 0;
  uint64_t write = 0;
};

using paxoscope::ProposeError;

/// It does no I/O. The host passes in messages, time and completed writes, and takes out messages, committed
/// entries and answered reads. Copies belong to one thread.
///
/// T is the entry type, Log a Sequence<T>, and State a RaftState.
///
/// A restart needs all four parts of Storage. If State has `stage(const MarkLog&, const SnapshotRef<T>&)`, it
/// receives the entries' terms and the snapshot before each commit() that changes the log, and must save them
/// in that write.
template <class T, class Log = MemorySequence<T>, class State = MemoryRaftState>
class Raft {
  static_assert(Sequence<Log, T> && RaftState<State>);
  using Server = detail::ServerState<T, Log, State>;

 public:
  using Entry = T;
  using StorageType = Storage<StorageArgument<Log>, State>;
  using MessageType = Message<T>;

  /// Starts a server. If `storage` has been used before, this is a restart. Fails if the configuration is
  /// invalid, or if the parts of the storage do not belong together.
  static Result<Raft> with(const Config& config, StorageType storage) {
    if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
    if (Result<void> valid = validate(storage); !valid) return tl::unexpected<Error>(valid.error());
    // A simulation may start from any log that the user types, and a disabled rule may write any.
    if (!kIsSimulated<T> && config.switches == SwitchSet())
      if (Result<void> valid = validate(storage.marks); !valid) return tl::unexpected<Error>(valid.error());
    if (!kIsSimulated<T> && config.optimizations != SwitchSet())
      return fail("only the simulator can turn optimizations off");
    return Raft(config, std::move(storage));
  }

  // ---- Messages and the disk

  void handle(const Message<T>& message) {
    const ServerId from = message.from;
    if (message.to != config().id || from == 0 || from == config().id) return;
    server().observer.report(detail::MessageReceived<T>{message});
    detail::notice_late_reply(server(), message);
    if (!accept_term(message)) return;

    using Kind = detail::LeaderMessageReceived::Kind;
    std::visit(
        Overloaded{[&](const VoteRequest& request) { detail::handle_request_vote(server(), from, request); },
                   [&](const PreVoteRequest& request) {
                     detail::handle_pre_vote(server(), from, message.term, request);
                   },
                   [&](const VoteAnswer& reply) { handle_vote_reply(from, reply); },
                   [&](const PreVoteAnswer& reply) { handle_pre_vote_reply(from, message.term, reply); },
                   [&](const AppendEntries<T>& request) {
                     follow(from, Kind::append_entries).handle_append_entries(server(), request);
                   },
                   [&](const Heartbeat& request) {
                     follow(from, Kind::heartbeat).handle_heartbeat(server(), request);
                   },
                   [&](const InstallSnapshot<T>& request) {
                     follow(from, Kind::install_snapshot).handle_install_snapshot(server(), request);
                   },
                   [&](const AppendAnswer& reply) { handle_append_reply(from, reply); },
                   [&](const HeartbeatAnswer& reply) { handle_heartbeat_reply(from, reply); },
                   [&](const SnapshotAnswer& reply) { handle_snapshot_reply(from, reply); },
                   [&](const TimeoutNow&) { handle_timeout_now(); },
                   [&](const Forward<T>& forward) { handle_forward(forward); },
                   [&](const ReadRequest& request) { handle_read_request(from, request); },
                   [&](const ReadAnswer& answer) { detail::handle_read_answer(server(), answer); },
                   [](const Refused&) {}},  // It carries only its term.
        message.body);
  }

  /// Writes what has changed since the last call, and adds the messages that can be sent now to `out`. The
  /// host calls it after each call that may change something. A message that waits for a write follows once
  /// that is complete.
  void take_outgoing(std::vector<Message<T>>& out) {
    poll_disk();
    route_proposals();
    route_reads();
    // If the disk has no delay, a write can commit a joint configuration, which appends another entry.
    while (server().log.has_changes()) {
      server().persist();
      poll_disk();
    }
    if (leader_)
      leader_->collect(server());
    else if (role() == Role::follower && leader() != 0)
      follower_.collect(server());
    assert_invariants();

    const uint64_t durable = server().log.last_durable();
    server().outbox.release(out, [&](const Message<T>& message) {
      const Switch waits =
          std::holds_alternative<AppendAnswer>(message.body) ? Switch::R4_durable : Switch::R1_durable;
      return server().rules.is_disabled(waits) ? UINT64_MAX : durable;
    });
  }

  /// Reports that State::durable() has advanced.
  void storage_progress() {
    server().observer.report(detail::DiskProgressed{server().log.last_durable()});
    poll_disk();
  }

  // ---- Time

  void tick(uint32_t ticks = 1) {
    for (; ticks > 0; --ticks) {
      ++server().now;
      server().election_timer.advance(1);
      if (has_election_timer_expired() && is_election_timer_running()) fire_election();
      if (leader_ && ++heartbeat_elapsed_ >= config().heartbeat_ticks) fire_heartbeat();
    }
  }
  /// Returns the ticks until a timer fires. The host may pass fewer at once with pass_quiet_ticks().
  uint32_t ticks_to_next_timer() const {
    const uint32_t to_heartbeat = config().heartbeat_ticks - heartbeat_elapsed_;
    if (!is_election_timer_running()) return to_heartbeat;
    const uint32_t to_election =
        has_election_timer_expired() ? 1 : election_timeout_ticks() - election_elapsed_ticks();
    return leader_ ? std::min(to_election, to_heartbeat) : to_election;
  }
  void pass_quiet_ticks(uint32_t ticks) {
    PAXO_ASSERT(ticks < ticks_to_next_timer());
    server().now += ticks;
    server().election_timer.advance(ticks);
    if (leader_) heartbeat_elapsed_ += ticks;
  }
  /// Fires the election timeout now. A leader checks its quorum, and any other server campaigns, unless a
  /// lease relies on it.
  void fire_election() {
    if (leader_)
      check_leadership();
    else
      handle_election_timeout();
  }
  void fire_heartbeat() {
    heartbeat_elapsed_ = 0;
    if (!leader_) return;
    leader_->on_heartbeat_timeout();
    server().observer.report(detail::HeartbeatTimedOut{term()});
  }

  // ---- Clients

  Result<Placed, ProposeError<T>> propose(const T& entry) {
    server().observer.report(detail::ProposalReceived<T>{entry});
    server().observer.report(detail::ProposalRouted{role(), leader()});
    if (appends_proposals() && proposals_.size() == 0) {
      if (!proposals_.has_room_in_log(server()))
        return fail_proposal(entry, std::to_string(config().max_uncommitted) +
                                        " entries are still uncommitted (max_uncommitted); try again later");
      proposals_.append_now(server(), entry);
      return Placed{proposals_.proposed(), term(), log_length()};
    }
    if (proposals_.size() >= config().max_waiting)
      return fail_proposal(entry,
                           std::to_string(config().max_waiting) +
                               " proposals are already waiting for a leader (max_waiting); try again later");
    proposals_.add(server(), entry);
    return Placed{proposals_.proposed()};
  }
  /// At a leader, appends a no-op. Once that is committed in this term, its index is a unique ID for a new
  /// server.
  Result<Placed> propose_id() {
    if (!leader_) return fail("only the leader can assign an ID to a new server");
    detail::append_no_op(server());
    return Placed{0, term(), log_length()};
  }
  /// Returns the read's ticket. take_reads() hands it out when the read may be answered here.
  Result<uint64_t> read() {
    if (reads_waiting() >= config().max_waiting)
      return fail(std::to_string(config().max_waiting) +
                  " reads are already pending (max_waiting); try again later");
    server().observer.report(detail::ReadReceived{});
    return server().own_reads.add(values().incarnation);
  }
  std::vector<ReadReady> take_reads() {
    std::vector<ReadReady> ready;
    while (const std::optional<OwnRead> read = server().own_reads.take_ready(commit_index())) {
      ready.push_back({read->ticket, read->ready_at - 1});
      server().observer.report(detail::ReadReleased{ready.back().index});
    }
    return ready;
  }
  /// Withdraws the reads up to `ticket`, which take_reads() then never hands out.
  void cancel_reads(uint64_t ticket) {
    server().own_reads.cancel(ticket);
    server().observer.report(detail::ReadsCancelled{});
  }

  // ---- Membership, at a leader (R7, R10, R11)

  /// Appends one configuration now. It is joint if more than one voter changes.
  Result<void> change_membership(std::span<const Change> changes) {
    return leader_ ? leader_->change_membership(server(), changes) : ask_leader("change the membership");
  }
  /// Works toward these voters, and lets new ones catch up as learners first. A later call replaces the
  /// request, and a change of leader drops it. Fails if the old and the new servers together are too many.
  Result<void> reconfigure(const Servers& voters) {
    return leader_ ? leader_->reconfigure(server(), voters) : ask_leader("change the membership");
  }
  Result<void> transfer_leadership(ServerId to) {
    if (!leader_) return ask_leader("transfer leadership");
    if (to == config().id) return fail("server " + std::to_string(to) + " is already the leader");
    if (!membership()->votes(to))
      return fail("server " + std::to_string(to) + " is not a voter, so it cannot become leader");
    if (handing_over_to() != 0)
      return fail("leadership is already being transferred to server " + std::to_string(handing_over_to()));
    leader_->start_transfer(server(), to);
    return {};
  }

  // ---- Snapshots (R13)

  /// Replaces the committed entries up to `index` by a snapshot. Index 0 means all of them.
  Result<SnapshotFuture> perform_snapshot(LogIndex index) {
    if (!StateOf<T>::exists) return fail("this entry type does not support snapshots");
    if (index > commit_index())
      return fail("a snapshot can cover only committed entries, which end at index " +
                  std::to_string(commit_index()));
    if (index == 0) index = commit_index();
    if (index <= server().log.snapshot_index())
      return fail("there are no new entries since the last snapshot");
    auto [membership, membership_index] = server().log.membership_at(index);
    // A server that has joined knows no configuration before the entry that added it.
    if (membership->voters.empty())
      return fail("the configuration at index " + std::to_string(index) +
                  " is not known here; the snapshot must include the entry that added this server");
    server().log.replace_prefix(
        fold<T, StorageArgument<Log>, State>(storage(), index, std::move(membership), membership_index),
        true);
    server().observer.report(detail::SnapshotTaken{index});
    return SnapshotFuture{index, server().persist().number()};
  }
  bool settled(const SnapshotFuture& future) const { return future.write <= server().log.last_durable(); }
  /// Returns the newest snapshot that is on disk, or null.
  SnapshotRef<T> snapshot() const { return server().log.durable_snapshot(); }

  // ---- The state of every server

  const Config& config() const { return server().config; }
  bool uses(Optimization which) const { return server().uses(which); }
  Role role() const { return server().role; }
  bool is_leader() const { return role() == Role::leader; }
  ServerId leader() const { return server().leader; }
  Term term() const { return server().term(); }
  const RaftValues& values() const { return server().log.values(); }
  const StorageType& storage() const { return server().log.storage(); }
  StorageType& storage() { return server().log.storage(); }
  LogIndex commit_index() const { return server().log.commit_index(); }
  LogIndex log_length() const { return server().log.length(); }
  LogIndex flushed_length() const { return server().log.durable_length(); }
  /// Returns the committed entries from index `from` on that the log still holds. mark_at() tells commands
  /// from placeholders.
  Entries<T> get_committed_entries(LogIndex from) const {
    from = std::max(from, storage().log.trimmed_to() + 1);
    return from > commit_index() ? Entries<T>{} : storage().log.slice(from, commit_index() + 1);
  }
  /// Returns the kind and the term of an entry that the log holds.
  const Mark& mark_at(LogIndex index) const { return server().log.terms().at(index); }
  const MembershipRef& membership() const { return server().log.membership(); }
  LogIndex membership_index() const { return server().log.membership_index(); }
  bool membership_committed() const { return server().log.is_membership_committed(); }
  /// Returns how many proposals wait here for a leader.
  size_t waiting() const { return proposals_.size(); }
  size_t reads_waiting() const { return server().own_reads.size(); }
  uint32_t election_elapsed_ticks() const { return server().election_timer.elapsed(); }
  uint32_t election_timeout_ticks() const {
    return server().backoff.stretch(is_leader() ? config().election_ticks
                                                : server().election_timer.timeout());
  }
  /// Returns Config::election_ticks, or a multiple of it while replies arrive late (R17).
  uint32_t min_election_ticks() const { return server().backoff.min_timeout(); }
  /// Hashes the volatile state, but not the contents of storage().
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(server_, follower_, candidate_, leader_, proposals_),
                      add_clock(heartbeat_elapsed_, watchdog_, length_at_last_check_), skip(heard_count_));
  }

  // ---- The state of one role

  /// Returns the index up to which a follower's log is known to be its leader's.
  LogIndex agreed() const { return follower_.matched_index(); }
  /// Returns who has voted for this candidate, or has said that it would, including itself.
  const Servers& granted() const { return candidate_.tally().granted(); }
  const Servers& refused() const { return candidate_.tally().refused(); }
  /// Returns what a leader knows of each other member. It is empty in the other roles.
  const std::vector<Progress<T>>& progress() const {
    static const std::vector<Progress<T>> kNone;
    return leader_ ? leader_->state().followers : kNone;
  }
  /// Returns the configuration whose majorities last advanced this leader's commit index, or null.
  MembershipRef commit_membership() const { return leader_ ? leader_->commit_membership() : nullptr; }
  /// Returns the voters that this leader is working toward, or null.
  const Servers* wanted_voters() const { return leader_ ? leader_->target_voters() : nullptr; }
  ServerId handing_over_to() const { return leader_ ? leader_->state().transfer_target : 0; }
  uint32_t heartbeat_elapsed_ticks() const { return heartbeat_elapsed_; }
  /// Returns the number of voters that the last quorum check heard, including this one, or 0 before the first
  /// (R9).
  uint32_t heard_count() const { return heard_count_; }
  /// These two return the latest round of heartbeats, and the latest that a quorum has answered (R12).
  uint64_t round() const { return server().rounds.newest(); }
  uint64_t confirmed_round() const { return server().rounds.confirmed(); }
  bool lease_holds() const { return lease_ticks_left() != 0; }
  uint64_t lease_ticks_left() const {
    const detail::LeaseStatus lease =
        leader_ ? detail::lease_status(server(), leader_->state()) : detail::LeaseStatus{};
    return lease.holds ? lease.end - server().now : 0;
  }
  /// Reports that the clock will stand at tick 0 for this many ticks, by which a lease that begins now is
  /// shortened.
  void clock_starts_in(uint32_t ticks) { server().lease.delay_clock(ticks); }

  // ---- Watching

  /// Describes the first invariant that other servers have contradicted, or returns null.
  const char* broken_fact() const {
    return server().broken_invariant ? detail::describe(*server().broken_invariant) : nullptr;
  }
  /// Returns the notes on the rules that have acted since the last call.
  std::vector<Note> take_notes() { return server().observer.take_notes(); }
  /// With Config::trace, returns the steps since the server started.
  const std::vector<Step>& steps() const { return server().observer.steps(); }
  /// Reports executed pseudo-code lines to `tracer` from now on. Only the simulator's entry type is traced.
  void trace_lines(LineTracer tracer) { server().observer.trace_lines(tracer); }
  /// Draws the election timeouts from `seed`, including the one that is running.
  void reseed(uint64_t seed) {
    server().election_timer.reseed(seed, election_elapsed_ticks() / server().backoff.stretch(1));
  }
  /// Reports the state that this server has started with.
  void trace_start() const {
    server().observer.report(detail::Started{term(), values().vote, log_length(), commit_index()});
  }
  /// Reports that the host has given up on a proposal that this server forwarded.
  void trace_overdue_proposal() const { server().observer.report(detail::ProposalOverdue{}); }
  /// Reports that the host has given up on the proposals in this server's log, because it has been removed.
  void trace_abandoned_proposals() const { server().observer.report(detail::ProposalsAbandoned{}); }

 private:
  Raft(const Config& own_config, StorageType own_storage) : server_(own_config, std::move(own_storage)) {
    server().reset_election_timer();
    const bool is_restart = values().incarnation > 1;
    server().must_replay_log =
        is_restart && !uses(Optimization::stored_commit_index) && log_length() > commit_index();
    // A lease may still rely on a promise that this server made just before it stopped (R12).
    LeasePromises& own_promises = server().promises;
    if (is_restart && config().reads == ReadPath::lease) own_promises.inherit(config().election_ticks);
    if (own_promises.stored_ticks() > config().lease_promise().ticks)
      own_promises.inherit(own_promises.stored_ticks());
  }

  Server& server() { return server_; }
  const Server& server() const { return server_; }

  // ---- Figure 2, all servers: terms

  /// Adopts a newer term, and answers an older one. Returns whether the message is to be handled.
  bool accept_term(const Message<T>& message) {
    const auto* request = std::get_if<VoteRequest>(&message.body);
    const bool checks_disruption = request != nullptr && !request->transfer && config().check_quorum;
    const detail::TermInputs inputs{.term = message.term,
                                    .current_term = term(),
                                    .kind = term_kind(message.body),
                                    .disrupts_leader = checks_disruption && server().hears_leader()};
    const detail::TermOutcome outcome = detail::check_term(inputs, server().rules);
    server().observer.report(
        detail::TermChecked<T>{message, inputs, outcome, checks_disruption, leader(), values().vote});
    switch (outcome) {
      case detail::TermOutcome::handle:
        return true;
      case detail::TermOutcome::adopt_term:
        if (request != nullptr && request->transfer)
          server().promises.release();  // The leader has given up its lease (R11).
        become_follower(message.term);
        return true;
      case detail::TermOutcome::stale:
        refuse_stale(message, inputs.kind);
        return false;
      case detail::TermOutcome::ignore_candidate:
        server().observer.report(detail::CandidateIgnored{message.from, term()});
        return false;
    }
    return false;
  }

  static detail::TermKind term_kind(const Body<T>& body) {
    switch (body.index()) {
      case kBodyIndex<PreVoteRequest, T>:
        return detail::TermKind::pre_vote_request;
      case kBodyIndex<PreVoteAnswer, T>:
        return std::get_if<PreVoteAnswer>(&body)->granted ? detail::TermKind::pre_vote_granted
                                                          : detail::TermKind::pre_vote_refused;
      case kBodyIndex<VoteRequest, T>:
        return detail::TermKind::vote_request;
      case kBodyIndex<AppendEntries<T>, T>:
      case kBodyIndex<Heartbeat, T>:
      case kBodyIndex<InstallSnapshot<T>, T>:
        return detail::TermKind::from_leader;
      default:
        return detail::TermKind::other;
    }
  }

  /// The reply tells the sender the newer term. Without it, a server whose term has run ahead would neither
  /// follow the leader nor be voted for (R9).
  void refuse_stale(const Message<T>& message, detail::TermKind kind) {
    Server& state = server();
    if (kind == detail::TermKind::pre_vote_request)
      state.template send<PreVoteAnswer>(message.from).granted = false;
    if (kind == detail::TermKind::vote_request)
      state.send_after(state.persist_term(), message.from, VoteAnswer{false});
    if (kind != detail::TermKind::from_leader || state.rules.is_disabled(Switch::R9_free)) return;
    // An ordinary reply names index 0, so that a receiver who leads the newer term by then takes it for an
    // outdated one.
    if (uses(Optimization::refused_message) || std::holds_alternative<Heartbeat>(message.body))
      state.template send<Refused>(message.from);
    else if (std::holds_alternative<InstallSnapshot<T>>(message.body))
      state.template send<SnapshotAnswer>(message.from);
    else
      state.send_after(state.persist_term(), message.from, AppendAnswer{.taken = false, .has_hint = false});
  }

  // ---- Figure 4: changing roles

  void become_follower(Term new_term) {
    PAXO_ASSERT(new_term >= term() || term() == UINT32_MAX);  // §5.1: currentTerm never decreases.
    if (new_term > term()) {
      server().log.start_term(new_term);
      detail::drop_superseded_messages(server());
      follower_ = {};
    }
    if (leader_ || (role() != Role::follower && uses(Optimization::step_down_restart)))
      server().reset_election_timer();
    if (wanted_voters() != nullptr) server().observer.report(detail::ReconfigurationAbandoned{});
    leader_.reset();
    server().role = Role::follower;
    server().leader = 0;
    server().observer.report(detail::StepTaken<Server>{server(), Move::follower});
  }

  /// The current term's leader has sent a request.
  detail::FollowerRole<Server>& follow(ServerId sender, detail::LeaderMessageReceived::Kind kind) {
    server().observer.report(detail::LeaderMessageReceived{kind, role()});
    if (role() != Role::follower) become_follower(term());
    if (std::exchange(server().leader, sender) != sender) server().own_reads.request_again();
    server().leader_heard_at = server().now;
    server().election_timer.restart();
    detail::relax_timeout(server());
    return follower_;
  }

  void become_candidate(bool is_transfer) {
    PAXO_ASSERT(!leader_);
    const Term previous_term = term();
    const ServerId previous_vote = values().vote;
    if (role() == Role::pre_candidate && !uses(Optimization::step_down_restart))
      server().reset_election_timer();
    become_follower(term() + 1);
    candidate_.start_election(server(), is_transfer);
    server().observer.report(detail::ElectionStarted{previous_term, previous_vote, term(),
                                                     server().log.last(),
                                                     server().log.is_durable(server().log.term_write())});
    count_votes(false);
  }

  void become_leader() {
    // Election Safety
    PAXO_ASSERT(role() == Role::candidate &&
                (values().vote == config().id || server().rules.is_disabled(Switch::R1_once)));
    Server& state = server();
    state.role = Role::leader;
    state.leader = config().id;
    state.election_timer.restart();
    state.lease.begin_term();
    state.rounds.begin_term();
    state.has_sent_timeout_now = false;
    state.own_reads.request_again();
    heartbeat_elapsed_ = heard_count_ = 0;
    leader_.emplace(state);
    state.observer.report(detail::StepTaken<Server>{state, Move::leader});
    state.observer.report(detail::BecameLeader{term(), granted().size(), log_length()});
    // Earlier terms' entries commit only with one of this term, which might otherwise never come (R5).
    if (uses(Optimization::no_op) && state.rules.has(Switch::R5_noop)) detail::append_no_op(state);
  }

  // ---- Elections

  bool has_election_timer_expired() const { return election_elapsed_ticks() >= election_timeout_ticks(); }
  /// In the paper a leader has no election timer. Only extensions use one.
  bool is_election_timer_running() const {
    return uses(Optimization::adaptive_timeouts) || !leader_ || config().check_quorum || config().pre_vote ||
           handing_over_to() != 0;
  }

  void handle_election_timeout() {
    // The host may fire the timer early, and a promise from before a restart may be longer than the timeout.
    const bool has_expired = has_election_timer_expired();
    const bool is_bound_by_lease =
        server().is_bound_by_lease() ||
        (config().reads == ReadPath::lease && config().sticky() && server().hears_leader());
    server().observer.report(detail::ElectionTimedOut{term(), is_bound_by_lease});
    if (is_bound_by_lease) {
      if (has_expired) server().reset_election_timer();
    } else if (has_expired && detail::waits_for_own_vote(server())) {
      server().election_timer.restart();
      server().observer.report(detail::ElectionPostponed{term()});
    } else {
      if (has_expired && role() == Role::candidate)
        server().backoff.abandon_replies(server().now - election_elapsed_ticks());
      campaign(false);
    }
  }

  void handle_timeout_now() {
    if (leader_) return;
    server().observer.report(detail::TimeoutNowReceived{term()});
    server().promises.release();
    campaign(true);
  }

  void campaign(bool is_transfer) {
    server().reset_election_timer();
    const bool is_voter = membership()->votes(config().id);
    const detail::CampaignInputs inputs{.is_voter = is_voter,
                                        .is_being_removed = !is_voter && was_voter_before_change(),
                                        .has_pre_vote = config().pre_vote && !is_transfer};
    const detail::Campaign chosen = detail::choose_campaign(inputs, server().rules);
    server().observer.report(detail::CampaignChosen{inputs, chosen, role(), leader(), term(),
                                                    server().log.last(), election_timeout_ticks(),
                                                    membership()->voters});
    if (chosen == detail::Campaign::election) become_candidate(is_transfer);
    if (chosen == detail::Campaign::pre_vote) {
      candidate_.start_pre_vote(server());
      count_votes(false);
    }
  }

  /// Returns whether the newest configuration is uncommitted, and this server votes in the one before it.
  bool was_voter_before_change() const {
    return !membership_committed() && membership_index() > server().log.snapshot_index() &&
           server().log.membership_at(membership_index() - 1).first->votes(config().id);
  }

  void handle_vote_reply(ServerId from, const VoteAnswer& reply) {
    if (candidate_.handle_vote(server(), from, reply)) count_votes(true);
  }
  void handle_pre_vote_reply(ServerId from, Term reply_term, const PreVoteAnswer& reply) {
    if (candidate_.handle_pre_vote(server(), from, reply_term, reply)) count_votes(true);
  }

  /// In the paper, a candidate that cannot win any more waits for its timeout or for the winner.
  void count_votes(bool follows_reply) {
    const VoteResult result = candidate_.count_votes(server(), follows_reply);
    if (result == VoteResult::lost && uses(Optimization::early_concession)) become_follower(term());
    if (result != VoteResult::won) return;
    if (role() == Role::pre_candidate)
      become_candidate(false);
    else
      become_leader();
  }

  // ---- Leading

  Progress<T>* find_follower(ServerId id) { return leader_ ? leader_->find(id) : nullptr; }
  bool appends_proposals() const { return leader_ && handing_over_to() == 0; }
  Result<void> ask_leader(const char* action) const {
    return fail(std::string("only the leader can ") + action + "; ask server " + std::to_string(leader()));
  }

  void handle_append_reply(ServerId from, const AppendAnswer& reply) {
    Progress<T>* follower = find_follower(from);
    server().observer.report(detail::AppendReplyReceived<T>{reply, follower, log_length()});
    if (follower == nullptr) return;
    const LogIndex previous_match = follower->match;
    leader_->handle_append_reply(server(), *follower, reply);
    if (follower->match <= previous_match) return;
    const LogIndex previous = commit_index();
    commit_what_a_majority_has(true);
    server().observer.report(detail::AppendReplyHandled{previous, commit_index()});
  }
  void handle_heartbeat_reply(ServerId from, const HeartbeatAnswer& reply) {
    Progress<T>* follower = find_follower(from);
    server().observer.report(detail::HeartbeatReplyReceived{follower != nullptr});
    if (follower != nullptr) leader_->handle_heartbeat_reply(server(), *follower, reply);
  }
  void handle_snapshot_reply(ServerId from, const SnapshotAnswer& reply) {
    if (Progress<T>* follower = find_follower(from)) leader_->handle_snapshot_reply(*follower, reply);
  }
  void handle_read_request(ServerId from, const ReadRequest& request) {
    if (leader_) leader_->handle_read(server(), from, request.ticket);
  }

  void commit_what_a_majority_has(bool follows_reply) {
    leader_->advance_commit_index(server(), follows_reply);
    if (leader_->must_step_down()) become_follower(term());
  }

  /// Runs once per election timeout.
  void check_leadership() {
    server().election_timer.restart();
    leader_->on_election_timeout(server());
    if (has_lost_quorum()) {
      server().backoff.abandon_replies(server().now - std::min<uint64_t>(server().now, min_election_ticks()));
      become_follower(term());
    } else if (is_blocked_by_own_disk()) {
      become_follower(term());
    } else {
      detail::relax_timeout(server());
    }
  }

  /// CheckQuorum: followers that still hear such a leader would otherwise refuse every other candidate (R9).
  bool has_lost_quorum() {
    const bool has_quorum = leader_->has_heard_quorum(server(), heard_count_);
    const bool steps_down = !has_quorum && config().check_quorum && server().rules.has(Switch::R9_quorum);
    server().observer.report(detail::QuorumChecked{config().check_quorum, has_quorum, steps_down,
                                                   heard_count_, membership()->voters.size(), term()});
    return steps_down;
  }

  /// With PreVote or CheckQuorum, a follower that hears the leader refuses to vote. A leader that needs its
  /// own stalled disk for a majority would therefore block the healthy servers for ever (R9).
  bool is_blocked_by_own_disk() {
    const bool is_stalled =
        watchdog_.check(min_election_ticks(), storage().state.written(), storage().state.durable());
    const bool keeps_committing = commit_index() >= std::exchange(length_at_last_check_, log_length());
    if (!config().pre_votes() && !config().sticky()) return false;
    // With fewer than two other voters, there is no majority without this server.
    const bool blocks_commits = is_stalled && !keeps_committing && server().other_voters().size() >= 2;
    const bool steps_down = blocks_commits && server().rules.has(Switch::R9_disk);
    server().observer.report(
        detail::LeaderDiskChecked{blocks_commits, steps_down, term(), commit_index(), log_length()});
    return steps_down;
  }

  // ---- Requests that wait

  void handle_forward(const Forward<T>& forward) {
    if (forward.hops >= detail::kMaxHops) return;
    server().observer.report(detail::ProposalRouted{role(), leader()});
    proposals_.add_forwarded(server(), forward);
  }

  void route_proposals() {
    if (appends_proposals()) proposals_.append_waiting(server());
    if (leader_)
      leader_->continue_reconfiguration(server());
    else if (leader() != 0)
      proposals_.forward_waiting(server());
  }

  /// One request serves all reads that are due, because its answer holds for every earlier read. It is
  /// repeated after an election timeout.
  void route_reads() {
    if (leader() == 0) return;
    const uint64_t ticket = server().own_reads.request_due(server().now, config().election_ticks);
    if (ticket == 0) return;
    server().observer.report(detail::ReadRouted{role(), leader()});
    if (leader_)
      leader_->handle_read(server(), config().id, ticket);
    else  // The ticket holds the incarnation, which must be on disk first.
      server().outbox.send_after(server().log.start_write().number(),
                                 {config().id, leader(), 0, ReadRequest{ticket}});
  }

  // ---- Shared steps

  /// What has reached the disk now counts: the server's own vote, and its own copy of the entries.
  void poll_disk() {
    server().log.poll();
    detail::notice_disk_progress(server());
    if (role() == Role::candidate || role() == Role::pre_candidate) count_votes(false);
    if (leader_) commit_what_a_majority_has(false);
  }

  void assert_invariants() const {
    PAXO_ASSERT(storage().log.trimmed_to() <= commit_index() && commit_index() <= log_length());
    PAXO_ASSERT(is_leader() == leader_.has_value() && is_leader() == (leader() == config().id));
  }

  Server server_;
  detail::FollowerRole<Server> follower_;
  detail::CandidateRole<Server> candidate_;
  std::optional<detail::LeaderRole<Server>> leader_;
  detail::ProposalQueue<Server> proposals_;

  // A leader's timers and checks. They keep their last values between its terms.
  uint32_t heartbeat_elapsed_ = 0;
  uint32_t heard_count_ = 0;
  DiskWatchdog watchdog_{config().election_ticks};
  LogIndex length_at_last_check_ = 0;
};

}  // namespace paxoscope::raft
