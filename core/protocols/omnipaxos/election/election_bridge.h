// Connects ballot leader election with Sequence Paxos.
//
// In the paper, one event connects them: the election names a leader. This file has that, and the liveness
// rules that we add because they need to know both the promise and the heartbeats (B2, P9, F9).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/election/ballot_leader_election.h"
#include "omnipaxos/election/route_choice.h"
#include "omnipaxos/sequence_paxos/sequence_paxos.h"
#include "replica/codec.h"
#include "storage/disk_watchdog.h"

namespace paxoscope::omnipaxos::detail {

/// Runs the election for one Sequence Paxos, which each function receives as `paxos`.
template <class T, PaxosState State>
class ElectionBridge {
 public:
  using Paxos = SequencePaxos<T, State>;
  using Outbox = typename Paxos::Outbox;

  /// Without `elects`, the host names the leaders, and no heartbeat is sent or answered.
  ElectionBridge(const Config& config, bool elects, BallotLeaderElection::Start start, const Ballot& promised)
      : rules_{config.switches, config.optimizations},
        observer_(config),
        elects_(elects),
        election_(config, start, promised),
        watchdog_(config.election_ticks) {
    if (elects) election_.ask_now();
  }

  [[nodiscard]] const BallotLeaderElection& election() const { return election_; }
  BallotLeaderElection& election() { return election_; }
  void report_restart() { observer_.report(ElectionRestarted{election_.leader()}); }
  void keep_notes() {
    observer_.keep_notes();
    election_.keep_notes();
  }
  void trace_lines(LineTracer lines) {
    observer_.trace_lines(lines);
    election_.trace_lines(lines);
  }

  // ---- Timers

  void tick(Paxos& paxos) {
    if (!elects_) return;
    if (election_.ticks_to_round_end() == 1) {
      observer_.report(RoundTimedOut{});
      watch_disk(paxos);
    }
    const std::optional<Ballot> elected = election_.tick(paxos.values().promised, paxos.notes());
    if (election_.elapsed_ticks() == 0) finish_round(paxos, elected);
  }

  void end_round_now(Paxos& paxos) {
    if (!elects_) return;
    observer_.report(RoundTimedOut{});
    finish_round(paxos, election_.end_round(paxos.values().promised, paxos.notes()));
  }

  /// A deposed leader gives way for as long as its PrepareRequests are rejected. If they no longer are, the
  /// higher ballot is lost or out of reach, and other servers may still count on this one, so it competes
  /// again (P9).
  void on_resend_timeout(Paxos& paxos) {
    if (!elects_ || !paxos.overtaken() || paxos.take_refused_again()) {
      unrejected_periods_ = 0;
      return;
    }
    // A rejection takes no longer than a heartbeat round to come back.
    if (++unrejected_periods_ < 2 + 2 * election_.round_ticks() / paxos.config().resend_ticks) return;
    unrejected_periods_ = 0;
    election_.refused_by(paxos.overtaken_by());
  }

  // ---- Messages

  /// Handles a heartbeat or a rejection, rejects a lower ballot, and passes everything else to Sequence
  /// Paxos.
  [[gnu::noinline]] void handle(Paxos& paxos, ServerId from, const Body<T>& body) {
    if (const auto* request = std::get_if<HeartbeatRequest>(&body))
      return answer_heartbeat(paxos, from, *request);
    if (const auto* reply = std::get_if<HeartbeatReply>(&body)) return election_.handle_reply(from, *reply);
    if (std::holds_alternative<NotAccepted>(body)) return handle_rejection(paxos, from, body);
    if (const auto* prepare = std::get_if<Prepare>(&body)) return handle_prepare(paxos, from, *prepare);
    if (has_lower_ballot(paxos, body) && answers_lower_ballots(paxos)) return reject(from);
    paxos.handle(from, body);
  }

  [[nodiscard]] bool has_messages() const {
    return election_.request_due() || !replies_.empty() || !rejected_.empty();
  }

  [[gnu::noinline]] void collect(const Paxos& paxos, Outbox& out) {
    const Config& config = paxos.config();
    if (election_.take_request_due())
      for (const ServerId peer : config.peers)
        out.emplace_back(config.pid, peer, config.configuration, HeartbeatRequest{election_.round()});
    for (const auto& [to, reply] : replies_) out.emplace_back(config.pid, to, config.configuration, reply);
    replies_.clear();
    for (const ServerId to : rejected_) {
      const NotAccepted rejection{paxos.values().promised, hears_promised_leader(paxos)};
      out.emplace_back(config.pid, to, config.configuration, rejection);
      observer_.report(NotAcceptedSent{rejection});
    }
    rejected_.clear();
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(
        hasher,
        add(election_, replies_, rejected_, unrejected_periods_, orphan_reports_, orphan_reports_ballot_),
        add_clock(watchdog_, length_at_last_round_), skip(rules_, observer_, elects_));
  }

 private:
  /// A leader steps down after this many rounds with a report of an orphaned promise. One that has entries to
  /// send is rejected sooner.
  static constexpr uint32_t kOrphanReportsToStepDown = 3;

  void finish_round(Paxos& paxos, const std::optional<Ballot>& elected) {
    if (elected) paxos.lead(*elected);
    watch_orphaned_promises(paxos);
    renew_route(paxos);
  }

  void answer_heartbeat(const Paxos& paxos, ServerId from, const HeartbeatRequest& request) {
    observer_.report(HeartbeatRequestReceived{request.round});
    election_.record_request(from);
    if (!elects_) return;
    if (election_.disk_stalled()) return observer_.report(HeartbeatAnswered{nullptr});

    HeartbeatReply& reply = replies_.emplace_back(from, election_.reply(request)).second;
    const Route offer = offered_route(paxos, election_, from);
    reply.path = offer.ballot;
    reply.path_hops = offer.hops;
    const Ballot& promised = paxos.values().promised;
    if (rules_.has(Optimization::orphan_reports) && promised && promised.server != from &&
        !election_.heard_owner_of(promised))
      reply.orphaned = promised;
    observer_.report(HeartbeatAnswered{&reply});
  }

  /// A server whose disk has stalled withdraws from the election. A leader whose followers form a quorum
  /// without it blocks nobody, so it stays (B2).
  void watch_disk(Paxos& paxos) {
    const auto& storage = paxos.storage();
    const bool is_stalled =
        watchdog_.check(election_.round_ticks(), storage.state.written(), storage.state.durable());
    const LogIndex overdue = std::exchange(length_at_last_round_, storage.log.length());
    const LeaderProgress& leader = paxos.leader_progress();
    const bool keeps_deciding = !election_.disk_stalled() && leader.sync_decided && leader.chosen >= overdue;
    const bool blocks_progress = is_stalled && !keeps_deciding;
    observer_.report(DiskChecked{blocks_progress});
    election_.set_disk_stalled(blocks_progress && rules_.has(Switch::B2_disk), paxos.notes());
  }

  // ---- Rejections (P9)

  /// A Prepare is decided here, because only the election knows whether the Promise could arrive.
  void handle_prepare(Paxos& paxos, ServerId from, const Prepare& prepare) {
    const PrepareInputs inputs{.ballot = prepare.ballot,
                               .promised = paxos.values().promised,
                               .is_one_way_link = election_.is_one_way(from)};
    const PrepareOutcome outcome = check_prepare(inputs, rules_);
    observer_.report(PrepareReceived{prepare, inputs});
    if (outcome == PrepareOutcome::one_way_link) return;
    if (outcome == PrepareOutcome::lower_ballot && answers_lower_ballots(paxos)) return reject(from);
    paxos.act_on_prepare(from, prepare, outcome);
  }

  void reject(ServerId from) {
    rejected_.push_back(from);
    observer_.report(LowerBallotRejected{from});
  }

  [[nodiscard]] bool hears_promised_leader(const Paxos& paxos) const {
    return elects_ && election_.heard_owner_of(paxos.values().promised);
  }

  /// A follower rejects an outdated PrepareRequest too. That tells a deposed leader that it is still
  /// outranked.
  static bool has_lower_ballot(const Paxos& paxos, const Body<T>& body) {
    const Ballot& promised = paxos.values().promised;
    if (const auto* sync = std::get_if<AcceptSync<T>>(&body)) return sync->ballot < promised;
    if (const auto* accept = std::get_if<Accept<T>>(&body)) return accept->ballot < promised;
    if (const auto* request = std::get_if<PrepareRequest>(&body))
      return request->promised < promised && !paxos.leading();
    return false;
  }

  /// The paper ignores a lower ballot. But once the promised leader is unreachable, no heartbeat carries its
  /// ballot any more, and without an answer its rival could not learn what to exceed.
  [[nodiscard]] bool answers_lower_ballots(const Paxos& paxos) const {
    return rules_.has(Optimization::explicit_rejection) || !hears_promised_leader(paxos);
  }

  void handle_rejection(Paxos& paxos, ServerId from, const Body<T>& rejection) {
    paxos.handle(from, rejection);
    election_.refused_by(paxos.take_refusal());
  }

  /// An idle leader sends nothing that a follower could reject, and a follower without a quorum cannot take
  /// over. Its report of a higher promise, whose owner it cannot reach, therefore counts as a rejection.
  void watch_orphaned_promises(Paxos& paxos) {
    const Ballot promised = paxos.values().promised;
    if (std::exchange(orphan_reports_ballot_, promised) != promised) orphan_reports_ = 0;
    if (!paxos.leading() || !election_.quorum_connected()) return;
    const auto& replies = election_.last_round();
    const auto highest = std::max_element(
        replies.begin(), replies.end(), [](const auto& a, const auto& b) { return a.orphaned < b.orphaned; });
    if (highest == replies.end() || highest->orphaned <= promised) return;
    if (++orphan_reports_ < kOrphanReportsToStepDown) return;

    const ServerId reporter = paxos.config().peers[static_cast<size_t>(highest - replies.begin())];
    observer_.report(OrphanedPromiseConfirmed{reporter, highest->orphaned});
    if (rules_.has(Switch::P9_orphan))
      handle_rejection(paxos, reporter, NotAccepted{highest->orphaned, false});
  }

  // ---- Relays (F9)

  /// A peer's route to a higher ballot says the same as a NotAccepted. A leader needs that if it has lost its
  /// quorum and has nothing to send, or if its peers ignore lower ballots.
  void renew_route(Paxos& paxos) {
    const bool is_cut_off = paxos.leading() && !election_.quorum_connected();
    const bool gets_no_rejections =
        !rules_.has(Optimization::explicit_rejection) && (paxos.leading() || paxos.overtaken());
    const bool takes_routes_as_rejections = is_cut_off || gets_no_rejections;
    observer_.report(RouteSearchStarted{takes_routes_as_rejections});
    for (size_t i = 0; takes_routes_as_rejections && i < paxos.config().peers.size(); ++i) {
      const BallotLeaderElection::Heard& peer = election_.last_round()[i];
      // A longer route is less certain to be current, so it counts only if proposals are waiting for one.
      if (peer.path_hops == 1 || (peer.path_hops != 0 && is_cut_off && paxos.proposer().unsettled() != 0))
        handle_rejection(paxos, paxos.config().peers[i], NotAccepted{peer.path, true});
    }
    paxos.set_route(choose_route(paxos, election_));
    observer_.report(RouteChosen{paxos.route().next});
  }

  RuleSet rules_;
  ObserverFor<T> observer_;
  bool elects_;
  BallotLeaderElection election_;
  std::vector<std::pair<ServerId, HeartbeatReply>> replies_;
  std::vector<ServerId> rejected_;  ///< The servers that are owed a NotAccepted.

  DiskWatchdog watchdog_;
  LogIndex length_at_last_round_ = 0;
  uint32_t unrejected_periods_ = 0;  ///< Resend timeouts since a deposed leader was last rejected.
  uint32_t orphan_reports_ = 0;  ///< Rounds with such a report while `orphan_reports_ballot_` was promised.
  Ballot orphan_reports_ballot_;
};

}  // namespace paxoscope::omnipaxos::detail
