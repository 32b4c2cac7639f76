// Sequence Paxos (Omni-Paxos §4): replicates one log under the ballots that the election proposes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "base/overloaded.h"
#include "base/result.h"
#include "base/text.h"
#include "omnipaxos/messages/well_formed.h"
#include "omnipaxos/sequence_paxos/follower.h"
#include "omnipaxos/sequence_paxos/forwarder.h"
#include "omnipaxos/sequence_paxos/leader.h"
#include "omnipaxos/sequence_paxos/relayer.h"

namespace paxoscope::omnipaxos::detail {

template <class T, PaxosState State>
class ElectionBridge;

/// What NotAccepted messages have told a server. The election reads it (P9).
struct Rejections {
  /// If a NotAccepted has made this server step down, the highest ballot in any since. A promise resets it.
  Ballot deposed_by;
  Ballot to_exceed;        ///< The highest ballot with an unreachable owner, since the election last asked.
  bool is_recent = false;  ///< A NotAccepted has arrived since the election last asked.

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(deposed_by, to_exceed, is_recent)); }
};

}  // namespace paxoscope::omnipaxos::detail

namespace paxoscope::omnipaxos {

/// One server's part in one configuration. This class changes roles and passes each event to the part that
/// handles it. It does no I/O: the host delivers messages, fires timers, reports completed writes, and takes
/// the messages to send from collect().
template <class T, PaxosState State>
class SequencePaxos {
 public:
  using StorageType = StorageFor<T, State>;
  using Outbox = std::vector<Message<T>>;

  // ---- Starting

  /// Starts a server. If `storage` has been used before, this is a restart, and the server asks for a
  /// Prepare.
  SequencePaxos(const Config& config, StorageType storage, bool resubmit, bool report_settled)
      : SequencePaxos(config, storage.state.values().incarnation + 1, storage, resubmit, report_settled) {}

  /// Continues in the next configuration, with the log and the unsettled proposals of the previous one.
  SequencePaxos(const Config& config, StorageType storage, ShadowLog<T> shadow_log)
      : server_(config, std::move(storage), std::move(shadow_log)),
        follower_(server_.rules, values().incarnation) {
    // With a designated leader, every member starts synchronized (C6).
    if (values().promised && values().accepted == values().promised) server_.phase = Phase::accept;
    persist();
    server_.log.record_start();
  }

  /// Ends this configuration, and returns what the next one continues with.
  std::pair<StorageType, ShadowLog<T>> release() {
    return {std::move(server_.log.storage()), std::move(server_.shadow_log)};
  }

  // ---- Changing roles

  /// Takes the election's result. If it is this server's ballot, the prepare phase begins.
  void lead(const Ballot& ballot) {
    const detail::ElectedInputs inputs{
        .elected = ballot, .self = config().pid, .promised = values().promised, .state = role_state()};
    const detail::ElectedOutcome outcome = detail::check_elected(inputs, server_.rules);
    server_.observer.report(detail::ElectedHandled{inputs, outcome, server_.log.summary()});
    if (outcome == detail::ElectedOutcome::lead) {
      become_follower(Phase::prepare);
      become_leader(ballot);
      leader_->start_prepare_phase(server_);
      start_accept_phase_if_quorum();
    } else if (outcome == detail::ElectedOutcome::step_down) {
      become_follower(Phase::recover);
      server_.forget_progress();
    }
    assert_invariants();
  }

  /// Starts as the leader that the stop-sign has designated, without a prepare phase (C6).
  void lead_without_prepare() {
    PAXO_ASSERT(values().promised.server == config().pid);
    server_.observer.report(detail::DesignatedLeaderStarted{values().promised});
    become_leader(values().promised);
    leader_->start_as_designated(server_);
  }

  /// Does the same once the start of the configuration is on disk. Otherwise a restart could use the ballot
  /// again.
  void lead_once_durable() {
    is_designated_ = true;
    lead_if_designated();
  }

  // ---- Messages

  /// Handles a message of this configuration. Heartbeats, the messages of reconfiguration and malformed
  /// messages are ignored.
  void handle(ServerId from, const Body<T>& body) {
    has_work_ = true;
    std::visit(Overloaded{[&](const Prepare& prepare) { handle_bare_prepare(from, prepare); },
                          [&](const Promise<T>& promise) { handle_promise(from, promise); },
                          [&](const AcceptSync<T>& sync) { handle_accept_sync(from, sync); },
                          [&](const Accept<T>& accept) { handle_accept(from, accept); },
                          [&](const Accepted& accepted) { handle_accepted(from, accepted); },
                          [&](const Decide& decide) { handle_decide(from, decide); },
                          [&](const NotAccepted& rejection) { handle_not_accepted(from, rejection); },
                          [&](const PrepareRequest& request) { handle_prepare_request(from, request); },
                          [&](const Forward<T>& forward) { handle_forward(from, forward); },
                          [&](const Rejected& rejected) { handle_rejected(rejected); },
                          [&](const Relay<T>& relay) { handle_relay(from, relay); },
                          [&](const Report& report) { handle_report(report); },
                          [&](const Compact& request) { handle_compact(from, request); }, [](const auto&) {}},
               body);
    assert_invariants();
  }

  /// A fast path of handle() for Accept, Accepted and Decide. It returns false, and does nothing,
  /// for any other message, and for an Accept of another ballot, which the caller may have to reject (P9).
  bool handle_replication(ServerId from, const Body<T>& body) {
    if (const auto* accept = std::get_if<Accept<T>>(&body);
        accept != nullptr && accept->ballot == values().promised)
      handle_accept(from, *accept);
    else if (const auto* accepted = std::get_if<Accepted>(&body))
      handle_accepted(from, *accepted);
    else if (const auto* decide = std::get_if<Decide>(&body))
      handle_decide(from, *decide);
    else
      return false;
    has_work_ = true;
    return true;
  }

  /// Adds the messages that can be sent now to `out`. Those that wait for a write follow once it is complete.
  void collect(Outbox& out) {
    if (std::exchange(has_work_, false)) collect_from_parts(out);
  }

  // ---- Proposals

  /// Takes a proposal of this server's clients, and returns its future. Unless this server can append it, it
  /// is pending in the shadow log until there is a leader to forward it to (P11).
  uint64_t propose(const T& entry) {
    has_work_ = true;
    const bool can_append = is_accepting_leader() && !server_.log.is_stopped();
    server_.observer.report(detail::ProposalReceived{entry, proposer().incarnation(),
                                                     proposer().end_counter(), role(), phase(),
                                                     server_.log.is_stopped(), can_append});
    return can_append ? leader_->propose(server_, entry) : server_.shadow_log.add(entry);
  }

  /// Proposes to end this configuration. `placeholder` stands for the stop-sign in the log. Requires that no
  /// other stop-sign of this server is unsettled.
  uint64_t propose_stop(const T& placeholder, StopSignRef stop) {
    has_work_ = true;
    const uint64_t future = server_.shadow_log.add_stop(placeholder, std::move(stop));
    if (is_accepting_leader()) leader_->append_own_pending(server_);
    return future;
  }

  /// Sets the relay through which proposals reach the leader, or none (F9).
  void set_route(const Route& route) {
    if (forwarder_.set_route(server_, route)) has_work_ = true;
  }

  // ---- Timers, links and the disk

  /// Repeats whatever may have been lost. The host calls it every Config::resend_ticks (P8).
  void resend() {
    has_work_ = true;
    server_.observer.report(detail::ResendTimedOut{role()});
    if (leader_)
      leader_->resend(server_);
    else
      follower_.resend(server_);
    forwarder_.resend(server_, role());
    relayer_.forget_silent_guests();
    assert_invariants();
  }

  /// Sends the entries that wait for their batch to fill.
  void flush() { batch_.must_flush = has_work_ = true; }

  /// Reports that the link to `peer` is back. A new Prepare and Promise repair whatever it lost (P10).
  void reconnected(ServerId peer) {
    has_work_ = true;
    server_.observer.report(detail::Reconnected{peer, role()});
    if (leader_)
      leader_->prepare_again(peer);
    else
      follower_.request_prepare_from(peer);
  }

  /// Reports that State::durable() has advanced.
  void storage_progress() {
    has_work_ = true;
    const bool has_accepted_more = server_.poll_disk(role());
    if (has_accepted_more && leader_)
      leader_->count_acceptances(server_);
    else if (has_accepted_more)
      follower_.decide_chosen_entries(server_);
    lead_if_designated();
    start_accept_phase_if_quorum();
  }

  // ---- Compaction

  /// Replaces this server's decided entries up to `index` by a snapshot. Index 0 means as far as possible.
  Result<void> take_snapshot(LogIndex index) {
    if (!StateOf<T>::exists) return fail("this entry type does not support snapshots");
    if (!server_.log.has_state()) return fail(kNoState);
    const LogIndex limit = server_.log.compactable_index();
    if (index > limit)
      return fail(concat("a snapshot can cover only decided entries, which end at index ", limit));
    if (index == 0) index = limit;
    if (index <= server_.log.trimmed_to()) return fail("there are no new entries since the last snapshot");
    compact(index, true);
    return {};
  }

  /// At a leader, makes every member compact its log up to `index`, or trim it if `keep_state` is false. No
  /// member will ask for those entries again, because all have them decided on disk. Index 0 means as far as
  /// possible.
  Result<void> compact_everywhere(LogIndex index, bool keep_state) {
    if (!is_accepting_leader())
      return fail("only the leader can do this, because only it knows what every member has decided");
    if (keep_state && !server_.log.has_state()) return fail(kNoState);
    if (!keep_state && server_.log.is_stopped())
      return fail("cannot trim during a reconfiguration: new members may still need the log");
    const LogIndex limit = decided_everywhere();
    if (index > limit) return fail(concat("not every member is known to have decided beyond index ", limit));
    if (index == 0) index = limit;
    if (index <= server_.log.trimmed_to()) return fail("no new entries have been decided by every member");
    compact(index, keep_state);
    for (const ServerId peer : config().peers)
      server_.template send<Compact>(server_.outbox, peer, index, keep_state);
    return {};
  }

  /// Returns a decided index that a crash cannot take back.
  [[nodiscard]] LogIndex durable_decided() const { return server_.log.durable_decided(); }

  /// At a leader, returns the index up to which every member has decided on disk.
  [[nodiscard]] LogIndex decided_everywhere() const {
    LogIndex index = std::min(server_.log.durable_decided(), server_.log.compactable_index());
    for (const detail::FollowerProgress& follower : leader_progress().followers)
      index = std::min(index, follower.durable_decided);
    return index;
  }

  // ---- State

  const Config& config() const { return server_.config; }
  bool leading() const { return bool(leader_); }
  Phase phase() const { return server_.phase; }
  const PaxosValues& values() const { return server_.log.values(); }
  const StorageType& storage() const { return server_.log.storage(); }
  StorageType& storage() { return server_.log.storage(); }
  /// Returns the shadow log.
  ShadowLog<T>& proposer() { return server_.shadow_log; }
  const ShadowLog<T>& proposer() const { return server_.shadow_log; }
  /// Returns an empty state unless this server leads.
  const detail::LeaderProgress& leader_progress() const {
    static const detail::LeaderProgress kNone;
    return leader_ ? leader_->state() : kNone;
  }
  const Session& session() const { return follower_.session(); }
  const Route& route() const { return forwarder_.route(); }
  /// Returns whether this server still prepares its own ballot, and meanwhile uses a relay to a lower one.
  bool relays_as_candidate() const { return leader_ && route().next != 0; }
  /// Returns whether entries wait for their batch to fill.
  bool holds_back() const { return batch_.is_held_back; }
  /// Returns the length of the log that is on disk and accepted in the promised ballot.
  LogIndex durable_length() const { return server_.log.accepted_length().value_or(0); }
  /// Returns whether a write quorum is known to have accepted the promised ballot's adopted log.
  bool sync_decided() const { return server_.sync_decided; }
  /// Returns the low-water mark that this server's next shadow entry carries (F8).
  uint64_t mark() const { return server_.shadow_log.low_water_mark(config().mark_step); }
  /// Returns the index of the decided stop-sign, or 0 (C1).
  LogIndex sealed_at() const {
    return server_.log.is_stopped() && values().decided == server_.log.length() ? values().decided : 0;
  }

  /// Returns whether a NotAccepted has made this server step down, and it has promised nothing since.
  bool overtaken() const { return bool(rejections_.deposed_by); }
  /// Returns the highest ballot that has rejected it since then.
  const Ballot& overtaken_by() const { return rejections_.deposed_by; }
  /// Returns whether a higher ballot has rejected this server since the last call.
  bool take_refused_again() { return std::exchange(rejections_.is_recent, false); }
  /// Returns the highest ballot, since the last call, that the election must exceed.
  Ballot take_refusal() { return std::exchange(rejections_.to_exceed, Ballot{}); }

  /// Describes the first invariant that a message has contradicted, or returns null.
  const char* broken_fact() const {
    return server_.broken_invariant ? detail::describe(*server_.broken_invariant) : nullptr;
  }
  /// Returns the notes on the rules that have acted, if Config::explain is set.
  Notes& notes() { return server_.observer.notes(); }
  /// Keeps notes from now on, whatever Config::explain says.
  void keep_notes() { server_.observer.keep_notes(); }
  /// Reports executed pseudo-code lines to `lines`, in place of Config::lines.
  void trace_lines(LineTracer lines) {
    server_.observer.trace_lines(lines);
    server_.shadow_log.trace_lines(lines);
  }
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(
        hasher, add(server_, follower_, leader_, forwarder_, relayer_, rejections_, batch_, is_designated_),
        skip(has_work_));
  }

 private:
  friend class detail::ElectionBridge<T, State>;  // It calls act_on_prepare().

  static constexpr const char* kNoState =
      "the log was trimmed without a snapshot, so no snapshot can be taken here";

  SequencePaxos(const Config& config, uint32_t incarnation, StorageType& storage, bool resubmit,
                bool report_settled)
      : server_(config, std::move(storage), ShadowLog<T>(config.pid, incarnation, resubmit, report_settled)),
        follower_(server_.rules, incarnation) {
    server_.log.start_incarnation();
    if (incarnation == 1) return;
    follower_.request_prepare_from_all();
    server_.observer.report(detail::Restarted{incarnation, values().promised});
  }

  // ---- Roles

  detail::ServerRole role() const {
    return leader_ ? detail::ServerRole::leader : detail::ServerRole::follower;
  }
  detail::RoleState role_state() const {
    return {role(), phase(), leader_ ? leader_->state().ballot : Ballot{}};
  }
  bool is_accepting_leader() const { return leader_ && phase() == Phase::accept; }

  void become_follower(Phase phase) {
    leader_.reset();
    follower_.leave_ballot();
    server_.phase = phase;
    rejections_.deposed_by = {};
    is_designated_ = false;
    has_work_ = true;
  }

  void become_leader(const Ballot& ballot) {
    has_work_ = true;
    set_route({});
    leader_.emplace(ballot, config().peers);
  }

  void lead_if_designated() {
    if (!is_designated_ || !server_.may_reveal_promise()) return;
    is_designated_ = false;
    lead_without_prepare();
  }

  void start_accept_phase_if_quorum() {
    if (!leader_ || phase() != Phase::prepare || !leader_->has_prepare_quorum(server_)) return;
    set_route({});
    leader_->start_accept_phase(server_);
  }

  // ---- Messages from a leader

  /// Only a ballot's owner sends these, and never to itself.
  bool is_from_owner(ServerId from, const Ballot& ballot) const {
    return from == ballot.server && from != config().pid;
  }

  void act_on_prepare(ServerId from, const Prepare& prepare, detail::PrepareOutcome outcome) {
    has_work_ = true;
    if (outcome != detail::PrepareOutcome::promise || !is_from_owner(from, prepare.ballot)) return;
    become_follower(Phase::prepare);
    follower_.handle_prepare(server_, prepare);
    assert_invariants();
  }
  /// Only a program that runs this class without OmniPaxos gets here. See ElectionBridge::handle_prepare().
  void handle_bare_prepare(ServerId from, const Prepare& prepare) {
    const detail::PrepareInputs inputs{.ballot = prepare.ballot, .promised = values().promised};
    act_on_prepare(from, prepare, detail::check_prepare(inputs, server_.rules));
  }
  void handle_accept_sync(ServerId from, const AcceptSync<T>& sync) {
    if (is_from_owner(from, sync.ballot) && detail::is_well_formed(sync))
      follower_.handle_accept_sync(server_, sync);
  }
  void handle_accept(ServerId from, const Accept<T>& accept) {
    if (is_from_owner(from, accept.ballot) && detail::is_well_formed(accept))
      follower_.handle_accept(server_, accept);
  }
  void handle_decide(ServerId from, const Decide& decide) {
    if (is_from_owner(from, decide.ballot)) follower_.handle_decide(server_, decide);
  }

  void handle_compact(ServerId from, const Compact& request) {
    // Until a quorum has accepted this ballot's log, a stop-sign that it lacks may still be chosen.
    const bool may_add_members =
        !server_.sync_decided || detail::adds_members(values().stop, values().members);
    const detail::CompactInputs inputs{.request = request,
                                       .is_from_leader = is_from_owner(from, values().promised),
                                       .phase = phase(),
                                       .decided = values().decided,
                                       .index = std::min(request.index, server_.log.compactable_index()),
                                       .has_snapshot = storage().snapshot != nullptr,
                                       .may_add_members = may_add_members};
    const detail::CompactOutcome outcome = detail::check_compact(inputs, server_.rules);
    server_.observer.report(detail::CompactReceived{from, inputs, outcome, follower_.duties().is_stranded});
    if (outcome == detail::CompactOutcome::stranded) follower_.give_up_on_sync();
    if (outcome == detail::CompactOutcome::compact && inputs.index > server_.log.trimmed_to())
      compact(inputs.index, request.keep_state);
  }

  // ---- Messages to a leader

  void handle_promise(ServerId from, const Promise<T>& promise) {
    if (!detail::is_well_formed(promise)) return;
    const bool is_current = role_state().leads(promise.ballot);
    server_.observer.report(detail::PromiseReceived{promise.ballot,
                                                    promise.session,
                                                    {promise.accepted, promise.length, promise.decided},
                                                    promise.suffix.size(),
                                                    role_state(),
                                                    is_current});
    if (is_current && leader_->handle_promise(server_, from, promise)) start_accept_phase_if_quorum();
  }

  void handle_accepted(ServerId from, const Accepted& accepted) {
    const bool is_current = is_accepting_leader() && accepted.ballot == leader_->state().ballot;
    server_.observer.report(detail::AcceptedReceived{accepted, role_state(), is_current});
    if (is_current) leader_->handle_accepted(server_, from, accepted);
  }

  /// A server that has promised a higher ballot would only reject the Prepare.
  void handle_prepare_request(ServerId from, const PrepareRequest& request) {
    const bool is_ignored = !leader_ || request.promised > leader_progress().ballot;
    const bool is_answered = !is_ignored && leader_->prepare_again(from);
    server_.observer.report(
        detail::PrepareRequestHandled{from, request.promised, role_state(), is_ignored, is_answered});
  }

  /// A peer has promised a higher ballot, so a leader steps down (P9).
  void handle_not_accepted(ServerId from, const NotAccepted& rejection) {
    const detail::RejectionInputs inputs{.rejection = rejection, .promised = values().promised};
    const detail::RejectionOutcome outcome = detail::check_rejection(inputs, server_.rules);
    server_.observer.report(detail::NotAcceptedHandled{from, inputs, outcome, role_state()});
    if (outcome == detail::RejectionOutcome::stale) return;

    const bool is_deposed = leader_ || overtaken();
    if (leader_) become_follower(Phase::recover);
    if (is_deposed) rejections_.deposed_by = std::max(rejections_.deposed_by, rejection.promised);
    if (outcome == detail::RejectionOutcome::compete)
      rejections_.to_exceed = std::max(rejections_.to_exceed, rejection.promised);
    rejections_.is_recent = true;
  }

  // ---- Proposals of other servers

  /// A proposal for a higher ballot is meant for that ballot's leader.
  void handle_forward(ServerId from, const Forward<T>& forward) {
    if (!detail::is_well_formed(forward.stop)) return;
    const bool is_ignored = !leader_ || forward.tag > leader_progress().ballot;
    server_.observer.report(detail::ForwardReceived{forward.tag, forward.proposer, forward.counter,
                                                    forward.entries.size(), role_state(), is_ignored});
    if (!is_ignored) leader_->handle_forward(server_, from, forward);
  }

  void handle_relay(ServerId from, const Relay<T>& relay) {
    const bool is_destination = leader_ && !relays_as_candidate();
    if (relayer_.handle_relay(server_, from, relay, is_destination, route()))
      handle_forward(from, relay.forward);
  }

  void handle_report(const Report& report) {
    const bool is_passed_on = report.proposer != config().pid;
    server_.observer.report(
        detail::ReportReceived{report.proposer, {report.decided, report.synced}, is_passed_on});
    if (is_passed_on)
      relayer_.pass_back(server_, report);
    else
      forwarder_.handle_report(server_, report);
  }

  void handle_rejected(const Rejected& rejected) {
    if (rejected.promised < rejected.tag) return;
    server_.observer.report(detail::RejectedReceived{rejected});
    relayer_.handle_rejected(server_, rejected);
    forwarder_.handle_rejected(server_, rejected);
  }

  // ---- Shared steps

  void persist() {
    if (leader_)
      leader_->persist(server_);
    else
      follower_.persist(server_);
  }

  void compact(LogIndex index, bool keep_state) {
    has_work_ = true;
    detail::compact_log(server_, index, keep_state);
    persist();
  }

  [[gnu::always_inline]] void collect_from_parts(Outbox& out) {
    if (leader_)
      leader_->collect(server_, batch_, out);
    else
      follower_.collect(server_, out);
    if (server_.shadow_log.unsettled() != 0 && (!leader_ || relays_as_candidate()))
      forwarder_.collect(server_, out);
    relayer_.collect(server_, out);
    server_.shadow_log.clean_up(storage().attempts, server_.log.trimmed_to(), values().decided,
                                config().cleanup_batch);
    if (!server_.outbox.empty()) server_.move_outbox_to(out);
  }

  /// The path that every entry takes skips this, because it would be too costly there.
  void assert_invariants() const {
    server_.assert_invariants();
    if (leader_) leader_->assert_invariants(server_);
    PAXO_ASSERT(!overtaken() || (!leader_ && phase() == Phase::recover));
  }

  detail::ServerState<T, State> server_;
  detail::FollowerRole<T, State> follower_;
  std::optional<detail::LeaderRole<T, State>> leader_;
  detail::Forwarder<T, State> forwarder_;
  detail::Relayer<T, State> relayer_;
  detail::Rejections rejections_;
  detail::Batch batch_;
  bool is_designated_ = false;  ///< This server leads as soon as its configuration's start is on disk.
  bool has_work_ = true;        ///< Something has happened since the last collect().
};

}  // namespace paxoscope::omnipaxos
