#include "node/host/membership/host_membership.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "base/text.h"
#include "node/host/peers/peer_notices.h"
#include "node/host/peers/quorum_probe.h"
#include "node/host/state/log_entries.h"
#include "node/host/state/roster_version.h"

namespace paxoscope::native {

HostMembership::HostMembership(HostContext& context, const HostLimits& limits, LocalReplica& replica,
                               const Roster& roster, const ReplicatedState& state, const WalScheduler& wal,
                               HostRequests& requests, const PeerDialer& dialer)
    : context_(context),
      replica_(replica),
      roster_(roster),
      state_(state),
      wal_(wal),
      requests_(requests),
      dialer_(dialer),
      changes_(
          roster,
          {std::min<int64_t>(context.options.patience_ms, QuorumProbe::kMaxWaitMs),
           limits.membership_timeout_ms},
          [this](std::string entry, Done done) {
            requests_.add_unordered(std::move(entry), std::move(done));
          },
          [this](Done done) { requests_.add_unordered({}, std::move(done)); }, probe_sender(),
          context.runtime, context.replies, context.paths),
      reconciler_(roster, context.network, PeerLiveness(probe_sender(), context.runtime)),
      removal_notifier_([this](Done done) { requests_.add_unordered({}, std::move(done)); }, context.network,
                        context.runtime, context.paths),
      handover_(roster.self(), handover_actions(), PeerLiveness(probe_sender(), context.runtime),
                context.replies, context.paths) {}

SendProbe HostMembership::probe_sender() {
  return [this](ServerId to, uint64_t number) {
    send_part_request(context_.network, to, {kProbeIndex, number});
  };
}

LeaderHandover::Actions HostMembership::handover_actions() {
  return {
      .commit = [this](Done done) { requests_.add_unordered(std::string(1, kReadMark), std::move(done)); },
      .transfer = [this](ServerId to) { return begin_transfer(to); },
      .fire_election =
          [this] {
            replica_.fire_election_timeout();
            context_.scheduler.wake();
          }};
}

// --- From clients

void HostMembership::change_voters(const std::vector<ServerId>& voters, bool forced, Done done) {
  if (!context_.traits.reconfigures)
    return done(
        {Ending::Kind::refused, roster_.identity().protocol + " does not support membership changes"});
  start_change(plan_voter_change(voters, forced, replica_.members(), roster_), std::move(done));
}

void HostMembership::promote_learner(ServerId id, bool forced, Done done) {
  start_change(plan_learner_change({id, true}, forced, roster_, context_.network), std::move(done));
}

void HostMembership::remove_learner(ServerId id, Done done) {
  start_change(plan_learner_change({id, false}, false, roster_, context_.network), std::move(done));
}

void HostMembership::cancel_join(ServerId id, Done done) {
  start_change(plan_join_cancellation(id, replica_.members(), roster_), std::move(done));
}

void HostMembership::transfer_leadership(ServerId to, Done done) {
  if (!context_.traits.reconfigures)
    return done(
        {Ending::Kind::refused, roster_.identity().protocol + " does not support leadership transfer"});
  // With leader 0, the entry would be a membership change that bypasses the removal guard.
  if (roster_.find(to) == nullptr) return done({Ending::Kind::refused, concat("there is no server ", to)});
  start_change(MembershipPlan{Wish{replica_.members(), to}, server_bit(to)}, std::move(done));
}

void HostMembership::resign(Done done) {
  if (!context_.running) return context_.refuse_after_stop(std::move(done));
  if (!handover_.active() && !replica_->facts().leads) return context_.reply_later(std::move(done), {});
  handover_.start(std::move(done), context_.runtime.now_ms());
  context_.scheduler.wake();
}

void HostMembership::start_change(const Result<MembershipPlan, Ending>& plan, Done done) {
  if (!plan) return done(plan.error());
  if (!context_.running) return context_.refuse_after_stop(std::move(done));
  for (const ServerId id : servers_in(plan->joiners))
    if (!context_.network.hears(id))
      context_.options.tell(
          concat("server ", id, " is joining but not connected; MEMBERS REMOVE ", id, " cancels its join"));
  const Wish* wish = std::get_if<Wish>(&plan->change);
  const bool changes_roster = wish == nullptr || wish->leader == 0;
  changes_.start(*plan, changes_roster ? std::optional(state_.roster_version()) : std::nullopt,
                 std::move(done));
  context_.scheduler.wake();
}

// --- From the network

void HostMembership::receive_join(const Hello& hello, JoinReply reply) {
  const auto answer = [this, reply](const Result<std::string>& identity) {
    context_.paths.count(identity ? HostPath::join_accepted : HostPath::join_refused);
    identity ? reply(RecordKind::answer, *identity) : reply(RecordKind::refusal, identity.error().text);
  };
  Result<std::string> entry = plan_join(hello, context_.protocol.info(), dialer_);
  if (!entry) return answer(entry);
  auto on_end = [this, hello, reply = std::move(reply), answer](const Ending& ending) {
    if (ending.kind == Ending::Kind::unknown) return reply(RecordKind::unknown_outcome, ending.text);
    if (ending.kind != Ending::Kind::done) return answer(fail(ending.text));
    // The entry was skipped because of another change, which this server has applied by now.
    if (!ending.text.empty()) return receive_join(hello, reply);
    answer(identity_for_joiner(hello.folder, roster_));
  };
  requests_.add_unordered(make_conditional(*entry, state_.roster_version()), std::move(on_end));
}

void HostMembership::probe_answered(ServerId from, uint64_t number, LogIndex progress) {
  const int64_t now_ms = context_.runtime.now_ms();
  changes_.probe_answered(from, number);
  handover_.probe_answered(from, number, progress, now_ms);
  reconciler_.probe_answered(from, number, now_ms);
}

void HostMembership::receive_notice(ServerId from, const PartAnswer& notice) {
  uint64_t epoch = 0;
  if (!read_notice(notice, PeerNotice::take_over, epoch)) return;
  const Epoch leader = replica_.leader_epoch();
  if (leader.owner == from && leader.number == epoch && !wal_.paused()) resigned_epoch_ = leader;
  context_.scheduler.wake();
}

void HostMembership::shut_down() {
  handover_.abort(kShuttingDown);
  changes_.shut_down();
}

// --- In a round

void HostMembership::take_over_if_asked() {
  const Epoch resigned = std::exchange(resigned_epoch_, {});
  if (resigned && resigned == replica_.leader_epoch()) replica_.fire_election_timeout();
}

void HostMembership::hand_over_to(ServerId to) {
  if (!replica_.last_facts().leads || to == roster_.self()) return;
  if (const Result<void> begun = reconciler_.transfer_leadership(*replica_, to); !begun)
    return context_.options.tell("cannot transfer leadership: " + begun.error().text);
  context_.paths.count(HostPath::leadership_transferred);
  context_.scheduler.wake();
}

void HostMembership::maintain(int64_t now_ms) {
  if (handover_.active()) advance_handover(now_ms);
  if (context_.traits.reconfigures) advance_changes(now_ms);
}

bool HostMembership::announce_leader() {
  const Epoch epoch = replica_.shown_leader();
  if (!epoch || epoch == announced_leader_) return false;
  announced_leader_ = epoch;
  ++leader_changes_;
  context_.options.tell(concat(epoch.owner == roster_.self() ? "this server" : concat("server ", epoch.owner),
                               " is the leader in ", context_.protocol.info().words.epoch, " ",
                               epoch.number));
  return true;
}

void HostMembership::advance_handover(int64_t now_ms) {
  if (wal_.paused()) return handover_.abort(wal_.pause_reason());
  const ServerSet successors = possible_successors();
  bool is_alone = true;
  for (const ServerId id : servers_in(successors)) is_alone = is_alone && !context_.network.connected(id);
  if (is_alone) return handover_.abort("no other voter is reachable");
  const bool leads = static_cast<bool>(replica_.last_facts().leads);
  handover_.advance({leads, replica_.leader_epoch().owner, successors, state_.applied()}, now_ms);
}

ServerSet HostMembership::possible_successors() const {
  return replica_.members() & roster_.voters() & ~server_bit(roster_.self());
}

/// A protocol without a transfer of its own lets any server campaign at any time.
bool HostMembership::begin_transfer(ServerId to) {
  if (!context_.traits.reconfigures)
    send_notice(context_.network, to, PeerNotice::take_over, uint64_t{replica_.last_facts().leads.number});
  else if (!reconciler_.transfer_leadership(*replica_, to))
    return false;
  context_.scheduler.wake();
  return true;
}

void HostMembership::advance_changes(int64_t now_ms) {
  if (!changes_.empty()) {
    const DiskFacts disk = replica_->durable().facts();
    changes_.advance({disk.members, replica_->learners(), disk.next != 0, replica_.leader_epoch().owner},
                     now_ms);
  }
  const Facts& facts = replica_.last_facts();
  // A paused leader cannot learn that it has been replaced, so it must not act as one.
  reconciler_.observe(wal_.paused() ? Epoch{} : facts.leads, facts.length, state_.applied());
  if (reconciler_.is_handover_due()) {
    reconciler_.record_handover();
    resign([](const Ending&) {});
  }
  if (!handover_.active() && reconciler_.reconcile(*replica_, now_ms)) context_.scheduler.wake();
  if (context_.traits.removed_must_stop)
    reconciler_.find_removed(*replica_, state_.applied());
  else
    reconciler_.find_removed_by_seal(*replica_);
  removal_notifier_.advance(reconciler_.removed(), now_ms);
}

int64_t HostMembership::deadline_ms() const {
  return std::min(changes_.deadline_ms(), handover_.deadline_ms());
}

}  // namespace paxoscope::native
