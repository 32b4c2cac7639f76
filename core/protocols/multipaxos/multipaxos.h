// Multi-Paxos (Lamport, Paxos Made Simple §3): one instance of Paxos per log slot, and a leader whose phase 1
// covers them all. README.md gives a reading order.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "multipaxos/acceptor.h"
#include "multipaxos/election_timer.h"
#include "multipaxos/leader.h"
#include "multipaxos/learner.h"
#include "multipaxos/reads.h"
#include "multipaxos/recovery.h"
#include "multipaxos/requests.h"

namespace paxoscope::multipaxos {

/// One server with log entries of type T. It passes each event to its parts, and changes its role. It does no
/// I/O: the host passes in requests, messages, time and completed writes, and takes out messages and results.
template <class T>
class MultiPaxos {
 public:
  using Request = PendingRequest<T>;
  /// A server also sends messages to itself, which the host must deliver.
  static constexpr bool kTalksToItself = true;
  static constexpr size_t kMostRequests = detail::kMaxRequests;

  /// Starts or restarts a server with the contents of its stable storage.
  MultiPaxos(const Config& config, Storage<T> storage)
      : server_(config, std::move(storage)), timer_(config.election_ticks) {
    timer_.wait_for_leader(config, server_.leader(), server_.now);
  }

  // ---- Clients

  /// Returns the request's number, which is at least 1. take_settled() has its result later.
  Result<uint64_t> propose(const T& value) { return requests_.add(server_, false, value); }
  Result<uint64_t> read() { return requests_.add(server_, true, {}); }
  void take_settled(std::vector<News<T>>& out) { requests_.move_results_to(out); }
  /// Replaces the decided slots up to `index` by a snapshot, or all of them if it is 0.
  Result<void> compact(LogIndex index) {
    return detail::compact_log(server_, index == 0 ? decided() : index);
  }

  // ---- The network and the disk

  void handle(const Message<T>& message) {
    if (message.to != config().id || !contains(config().members, message.from)) return;
    std::visit([&](const auto& body) { this->receive(message.from, body); }, message.body);
  }
  /// Tells the server that the messages on its link to `peer` were lost.
  void reconnected(ServerId peer) {
    requests_.give_up(server_, [&](const Request& request) { return request.offered_to == peer; });
  }
  /// Starts a write if anything has changed, and adds the messages that may leave now to `out`.
  void take_outgoing(std::vector<Message<T>>& out) { server_.flush(out); }
  /// Returns the number of the last write that was started.
  uint64_t written() const { return server_.storage.state.written(); }
  /// Tells the server that the writes up to `write` are on disk.
  void completed(uint64_t write) { server_.storage.state.set_durable(write); }
  /// Makes later writes wait for completed().
  void defer_writes() { server_.storage.state.defer_writes(); }

  // ---- Time

  void tick(uint32_t ticks);
  /// Starts phase 1 with a new ballot, as a follower does when its election timeout expires.
  void campaign();
  /// Sends heartbeats, if the server's role has any.
  void beat();
  /// Sends each overdue Accept and request again.
  void repair();
  /// Returns "election", "heartbeat" or "resend": the timer that expires next.
  const char* next_timer() const {
    if (timer_.deadline() <= std::min(heartbeat_at_, server_.resend_at)) return "election";
    return heartbeat_at_ <= server_.resend_at ? "heartbeat" : "resend";
  }
  uint32_t ticks_to_next_timer() const {
    return ticks_until(std::min({timer_.deadline(), heartbeat_at_, server_.resend_at}));
  }
  uint32_t ticks_to_election() const { return ticks_until(timer_.deadline()); }
  uint32_t ticks_to_heartbeat() const { return ticks_until(heartbeat_at_); }
  /// Returns Config::election_ticks, or a multiple of it while messages arrive too late.
  uint32_t timeout_ticks() const { return timer_.timeout_ticks(); }
  uint32_t heartbeat_ticks() const { return std::max<uint32_t>(config().election_ticks / 5, 1); }

  // ---- Inspection

  const Config& config() const { return server_.config; }
  const Storage<T>& storage() const { return server_.storage; }
  const Values& values() const { return server_.stable(); }
  LogIndex decided() const { return server_.decided(); }
  Role role() const { return server_.own.role; }
  /// Returns the server's own latest ballot.
  const Ballot& ballot() const { return server_.own.ballot; }
  /// Returns the highest ballot whose owner it has heard of.
  const Ballot& follows() const { return server_.own.leader_ballot; }
  ServerSet promised_by() const { return recovery_.promised_by(); }
  /// Returns the acceptors of a leader's entry in an undecided slot.
  ServerSet accepted_by(LogIndex slot) const { return leader_.accepted_by(slot, decided()); }
  const std::vector<Request>& requests() const { return requests_.pending(); }
  std::vector<Note> take_notes() { return server_.observer.notes().take(); }
  /// Reports executed pseudo-code lines to `tracer` from here on.
  void trace_lines(LineTracer tracer) { server_.observer.trace_lines(tracer); }
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(server_, requests_, recovery_, leader_, learner_, reads_),
                      add_clock(timer_, heartbeat_at_));
  }

 private:
  void receive(ServerId from, const Prepare& m) { detail::handle_prepare(server_, from, m); }
  void receive(ServerId from, const Promise<T>& promise);
  void receive(ServerId, const Forward<T>& m) { leader_.handle_forward(server_, m); }
  void receive(ServerId from, const Accept<T>& accept);
  void receive(ServerId from, const Accepted& accepted);
  void receive(ServerId, const Refused& refused);
  void receive(ServerId from, const Decide& decide);
  void receive(ServerId from, const Learn& m) { learner_.handle_learn(server_, from, m); }
  void receive(ServerId from, const Learnt<T>& m) { learner_.handle_learnt(server_, requests_, from, m); }
  void receive(ServerId from, const Heartbeat& heartbeat);
  void receive(ServerId from, const HeartbeatAnswer& m) { reads_.handle_heartbeat_answer(server_, from, m); }
  void receive(ServerId from, const Read& request);
  void receive(ServerId, const ReadAnswer& m) { requests_.handle_read_answer(server_, m); }

  void handle_election_timeout();
  void send_prepare();
  void become_leader();
  void hear_from(const Ballot& sender);
  void follow(Ballot leader_ballot);
  void abandon_if_overtaken();
  /// Returns at least 1, or UINT32_MAX for a timer that is not running.
  uint32_t ticks_until(uint64_t deadline) const {
    if (deadline == detail::kNoDeadline) return UINT32_MAX;
    return deadline <= server_.now ? 1 : static_cast<uint32_t>(deadline - server_.now);
  }

  detail::ServerState<T> server_;
  detail::Requests<T> requests_;
  detail::Recovery<T> recovery_;
  detail::Leader<T> leader_;
  detail::Learner<T> learner_;
  detail::Reads<T> reads_;
  detail::ElectionTimer timer_;
  uint64_t heartbeat_at_ = detail::kNoDeadline;
};

// ---- Becoming leader

template <class T>
void MultiPaxos<T>::campaign() {
  detail::Leadership& own = server_.own;
  own.role = Role::candidate;
  own.ballot = detail::next_ballot(values(), own.leader_ballot, config().id);
  server_.observer.report(detail::CampaignStarted{own});
  server_.edit_stable().number = own.ballot.n;
  server_.ballot_write = server_.latest_write();
  if (config().candidates_beat) own.leader_ballot = own.ballot;
  timer_.forget_overtaking();
  leader_.abandon_slots();
  reads_.abandon();
  recovery_.start(decided() + 1);
  send_prepare();
  beat();
}

template <class T>
void MultiPaxos<T>::send_prepare() {
  timer_.wait_for_promises(server_.now);
  recovery_.send_prepare(server_);
}

template <class T>
void MultiPaxos<T>::receive(ServerId from, const Promise<T>& promise) {
  const bool is_stale = role() != Role::candidate || promise.ballot != ballot();
  server_.observer.report(detail::PromiseChecked<T>{promise, server_.own, is_stale});
  if (is_stale) return timer_.record_stale_promise(promise.ballot);

  learner_.adopt_decided(server_, requests_, promise.report);
  recovery_.merge_promise(server_, from, promise.report);
  if (detail::is_quorum(promised_by(), config().promises)) become_leader();
}

template <class T>
void MultiPaxos<T>::become_leader() {
  server_.own.role = Role::leader;
  timer_.record_victory(ballot());
  recovery_.recover_slots(server_, leader_);
  beat();
  leader_.handle_queue(server_);
  requests_.offer_to_new_leader(server_);
}

// ---- Leading

template <class T>
void MultiPaxos<T>::receive(ServerId from, const Accepted& accepted) {
  const LogIndex before = decided();
  leader_.handle_accepted(server_, requests_, from, accepted);
  if (decided() != before) reads_.answer_confirmed(server_);
}

template <class T>
void MultiPaxos<T>::receive(ServerId from, const Read& request) {
  if (!reads_.add(server_, from, request, recovery_.inherited())) return;
  beat();
  reads_.answer_confirmed(server_);
}

template <class T>
void MultiPaxos<T>::beat() {
  const bool sends = role() == Role::leader || (role() == Role::candidate && config().candidates_beat);
  heartbeat_at_ = sends ? server_.now + heartbeat_ticks() : detail::kNoDeadline;
  if (!sends) return;
  const Heartbeat heartbeat{ballot(), decided(), reads_.open_round()};
  server_.observer.report(detail::HeartbeatSent{heartbeat});
  server_.send_to_each(server_.others(), heartbeat, server_.ballot_write);
}

template <class T>
void MultiPaxos<T>::receive(ServerId, const Refused& refused) {
  const bool steps_down = detail::must_step_down(refused, server_.own);
  server_.observer.report(detail::RefusalChecked{refused, server_.own, steps_down});
  if (steps_down) follow(std::max(follows(), refused.promised));
}

// ---- Following

template <class T>
void MultiPaxos<T>::receive(ServerId from, const Accept<T>& accept) {
  if (detail::refuse_if_outdated(server_, from, accept)) return;
  hear_from(accept.entry.ballot);
  learner_.learn(server_, requests_, from, accept.entry.ballot, accept.decided);
  detail::accept_entry(server_, from, accept);
}

template <class T>
void MultiPaxos<T>::receive(ServerId from, const Decide& decide) {
  server_.observer.report(detail::Received<Decide>{decide});
  hear_from(decide.ballot);
  learner_.learn(server_, requests_, from, decide.ballot, decide.decided);
}

template <class T>
void MultiPaxos<T>::receive(ServerId from, const Heartbeat& heartbeat) {
  server_.observer.report(detail::Received<Heartbeat>{heartbeat});
  timer_.record_heartbeat(heartbeat.ballot, server_.now);
  hear_from(heartbeat.ballot);
  abandon_if_overtaken();
  const bool confirms = detail::confirms_leader(heartbeat, values().promised);
  server_.observer.report(detail::ConfirmationChecked{confirms});
  if (confirms) server_.send(from, HeartbeatAnswer{heartbeat.ballot, heartbeat.round});
  learner_.learn(server_, requests_, from, heartbeat.ballot, heartbeat.decided);
}

template <class T>
void MultiPaxos<T>::hear_from(const Ballot& sender) {
  if (sender.server == config().id) return;
  const detail::SenderOutcome outcome = detail::check_sender(sender, server_.own);
  server_.observer.report(detail::SenderChecked{sender, server_.own, outcome});
  if (outcome == detail::SenderOutcome::follow) follow(sender);
  if (outcome == detail::SenderOutcome::remember) server_.own.leader_ballot = sender;
}

template <class T>
void MultiPaxos<T>::follow(Ballot leader_ballot) {
  const ServerId previous_leader = server_.leader();
  if (std::exchange(server_.own.role, Role::follower) != Role::follower) {
    heartbeat_at_ = detail::kNoDeadline;
    leader_.abandon_slots();
    leader_.drop_queue();
    reads_.abandon();
  }
  if (std::exchange(server_.own.leader_ballot, leader_ballot) != leader_ballot) {
    timer_.record_new_leader(decided());
    // Even the same server may have dropped forwarded proposals between two of its ballots.
    requests_.give_up(server_, [](const Request&) { return true; });
  }
  timer_.wait_for_leader(config(), leader_ballot.server, server_.now);
  if (server_.leader() != previous_leader) requests_.offer_to_new_leader(server_);
}

/// A quiet candidate that lacks a quorum never announces its ballot, and an idle leader sends nothing that an
/// acceptor could refuse. The old ballot's heartbeats would then keep this server from ever campaigning (M5).
template <class T>
void MultiPaxos<T>::abandon_if_overtaken() {
  const Ballot followed = server_.own.leads() ? ballot() : follows(), promised = values().promised;
  if (config().candidates_beat || role() == Role::candidate || followed >= promised) return;
  if (!timer_.record_overtaking(server_.now)) return;
  server_.observer.report(detail::BallotOvertaken{followed, promised});
  if (server_.rules.has(Switch::M5_overtaken)) follow(std::max(follows(), promised));
}

// ---- Timers

template <class T>
void MultiPaxos<T>::tick(uint32_t ticks) {
  const uint64_t now = server_.now += ticks;
  if (now >= timer_.deadline())
    handle_election_timeout();
  else if (role() != Role::candidate)
    timer_.record_time_with_leader(ticks, decided());
  if (now >= heartbeat_at_) abandon_if_overtaken();
  if (now >= heartbeat_at_) beat();
  if (now >= server_.resend_at) repair();
}

template <class T>
void MultiPaxos<T>::handle_election_timeout() {
  if (role() == Role::candidate) return send_prepare();
  timer_.record_suspicion(follows(), server_.now, decided());
  campaign();
  if (timer_.back_off(server_.rules)) server_.observer.report(detail::TimeoutLengthened{timer_.factor()});
}

template <class T>
void MultiPaxos<T>::repair() {
  server_.observer.report(detail::ResendTimedOut{});
  server_.resend_at = detail::kNoDeadline;
  leader_.resend_overdue(server_);
  requests_.resend_overdue(server_);
  if (leader_.has_proposals() || !requests().empty()) server_.start_resend_timer();
}

}  // namespace paxoscope::multipaxos
