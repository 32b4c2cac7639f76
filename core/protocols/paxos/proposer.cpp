#include "paxos/proposer.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "paxos/progress_rules.h"
#include "paxos/safety_rules.h"

namespace paxoscope::paxos::detail {

Proposer::Proposer(ServerState& server)
    : highest_round_(
          std::max(round_after_restart(server.stable(), server.rules), server.stable().initial_round)),
      timer_(server.config.seed) {
  server.observer.report(ProposerRestarted{server.stable()});
}

uint64_t Proposer::handle_request(ServerState& server, const Command* value) {
  const bool has_learned = server.stable().decided;
  const bool is_busy = phase_ != Phase::idle;
  server.observer.report(RequestReceived{value, has_learned, is_busy});
  // A round that the user has picked is meant for this request, so it goes before those that wait.
  const uint64_t number = requests_.add(value, /*goes_first=*/requested_round_ != 0);
  if (has_learned)
    finish(server.stable().decision);
  else if (!is_busy)
    start_phase_one(server);
  return number;
}

// ---- Phase 1

void Proposer::start_phase_one(ServerState& server) {
  const bool is_round_requested = requested_round_ != 0;
  const uint32_t round = is_round_requested ? std::exchange(requested_round_, 0) : highest_round_ + 1;
  ballot_ = make_ballot(round, server.config.id, server.rules);
  observe(ballot_);
  if (server.rules.has(Switch::S1_restart)) server.edit_stable().number = round;
  const ServerSet proposers = server.config.members & server.config.roles.proposers;
  server.observer.report(BallotStarted{ballot_, is_round_requested, proposers});

  phase_ = Phase::preparing;
  replied_ = 0;
  highest_reported_ = {};
  is_value_reported_ = false;
  timer_.on_ballot_started(server.now);
  send_to_silent_acceptors(server);
}

std::optional<Command> Proposer::handle_promise(ServerState& server, ServerId acceptor,
                                                const Promise& promise) {
  const bool is_stale = !is_running(Phase::preparing, promise.ballot);
  server.observer.report(PromiseReceived{promise, is_stale});
  if (promise.ballot < ballot_) timer_.on_late_promise();
  if (is_stale) return std::nullopt;

  replied_ |= server_bit(acceptor);
  server.observer.report(PromiseCounted{promise, highest_reported_, replied_, server.config.promises});
  if (is_highest_report(promise.accepted, highest_reported_, server.rules)) {
    highest_reported_ = promise.accepted;
    value_ = promise.value;
    is_value_reported_ = true;
  }
  if (!has_promise_quorum(replied_, server.config.promises, server.rules)) return std::nullopt;

  timer_.on_phase_one_completed(server.now);
  return start_phase_two(server);
}

// ---- Phase 2

std::optional<Command> Proposer::start_phase_two(ServerState& server) {
  const Command* own_value = requests_.first_value();
  const ValueInputs inputs{is_value_reported_, own_value != nullptr, requests_.is_read_first()};
  const ValueChoice choice = choose_value(inputs, server.rules);
  server.observer.report(
      ValueSelected{inputs, choice, ballot_, replied_, highest_reported_, value_, own_value});
  switch (choice) {
    case ValueChoice::reported_value:
      break;
    case ValueChoice::own_value:
      value_ = *own_value;
      is_value_reported_ = false;
      break;
    case ValueChoice::no_value:
      phase_ = Phase::idle;
      requests_.answer_with_no_value();
      return std::nullopt;
    case ValueChoice::read_without_phase_two:
      return value_;
  }

  phase_ = Phase::accepting;
  replied_ = 0;
  send_to_silent_acceptors(server);
  return std::nullopt;
}

/// Only notes that `acceptor` needs no retransmission. The learner finds out whether the value is chosen.
void Proposer::handle_accepted(ServerState& server, ServerId acceptor, const Accepted& accepted) {
  const bool is_own_ballot = is_running(Phase::accepting, accepted.ballot);
  server.observer.report(OwnBallotChecked{is_own_ballot});
  if (is_own_ballot) replied_ |= server_bit(acceptor);
}

void Proposer::finish(const Command& chosen) {
  phase_ = Phase::idle;
  timer_.reset_backoff();
  requests_.answer_with(chosen);
}

/// Sends this phase's request to the acceptors that have not replied to it, which at first is all of them.
void Proposer::send_to_silent_acceptors(ServerState& server) {
  timer_.start_phase(server);
  for (const ServerId to : servers_in(server.config.acceptors() & ~replied_)) {
    if (phase_ == Phase::preparing)
      server.send_once_durable(to, Prepare{ballot_}, Switch::S1_restart);
    else
      server.send(to, Accept{ballot_, value_});
  }
}

// ---- Trying again

void Proposer::handle_refused(ServerState& server, const Refused& refused) {
  const bool is_for_running_ballot =
      is_running(Phase::preparing, refused.ballot) || is_running(Phase::accepting, refused.ballot);
  const RefusalOutcome outcome = check_refusal(is_for_running_ballot, server.rules);
  server.observer.report(RefusalChecked{refused, outcome});
  if (outcome == RefusalOutcome::ignore_stale) return;

  observe(refused.promised);
  if (outcome == RefusalOutcome::retry_at_once) return start_phase_one(server);
  phase_ = Phase::refused;
  highest_round_ += timer_.start_backoff(server);
}

void Proposer::handle_timeout(ServerState& server) {
  if (phase_ == Phase::idle) return;
  const TimeoutOutcome outcome = check_timeout(phase_ == Phase::refused, server.rules);
  server.observer.report(
      TimeoutChecked{ballot_, phase_ == Phase::preparing, replied_, server.config.acceptors(), outcome});
  switch (outcome) {
    case TimeoutOutcome::end_backoff:
      return start_phase_one(server);
    case TimeoutOutcome::retransmit:
      return send_to_silent_acceptors(server);
    case TimeoutOutcome::abandon_ballot:
      timer_.adapt_timeout(server);
      return start_phase_one(server);
    case TimeoutOutcome::keep_waiting:
      return;
  }
}

void Proposer::tick(ServerState& server) {
  if (server.now >= timer_.deadline()) handle_timeout(server);
}

uint64_t Proposer::deadline(const ServerState& server) const {
  if (phase_ == Phase::idle) return kNoDeadline;
  const TimeoutOutcome outcome = check_timeout(phase_ == Phase::refused, server.rules);
  return outcome == TimeoutOutcome::keep_waiting ? kNoDeadline : timer_.deadline();
}

Result<void> Proposer::request_round(const ServerState& server, uint32_t round) {
  if (server.stable().decided)
    return fail(
        "this server has already learned the chosen value, so it starts no more ballots; use another "
        "proposer");
  const uint32_t used = std::max(server.stable().number, ballot_.n);
  if (round <= used)
    return fail(concat("this server has already used ballot number ", used, "; choose a higher one"));
  requested_round_ = round;
  phase_ = Phase::idle;
  return {};
}

}  // namespace paxoscope::paxos::detail
