#include "two_phase_commit/three_phase_server.h"

#include "base/hash_members.h"
#include "base/overloaded.h"
#include "two_phase_commit/explain/explainer.h"
#include "two_phase_commit/three_phase_safety_rules.h"

namespace paxoscope::two_phase_commit::three_phase {

Server::Server(const Config& config, Storage storage) : site_(config, std::move(storage)) {
  recover();
}

void Server::recover() {
  observer().report(Restarted{site_.state()});
  if (!site_.state().prepared) return;
  if (rules().is_disabled(Switch::N5_passive)) return ask_for_outcome(Phase::electing);
  // The others may have decided either way without this server, so it only asks for the outcome (N5).
  awaited_ = others();
  ask_for_outcome(Phase::recovering);
}

Result<uint64_t> Server::propose(const Command& command) {
  if (requests_.size() >= ClientRequests::kMaxPending || queue_.size() >= kMaxQueued)
    return fail(ClientRequests::kBusyError);
  if (is_coordinator()) queue_.push_back(command);
  return requests_.add(site_, command);
}

void Server::handle(const Message& message) {
  const ServerId from = message.from;
  if (message.to != config().id || !contains(others(), from)) return;
  std::visit(Overloaded{[&](const Forward& m) { handle_forward(from, m); },
                        [&](const Prepare& m) { handle_prepare(m); },
                        [&](const Yes& m) { handle_vote(from, m.transaction, true); },
                        [&](const No& m) { handle_vote(from, m.transaction, false); },
                        [&](const PreCommit& m) { handle_pre_commit(from, m.transaction); },
                        [&](const Ack& m) { handle_ack(from, m.transaction); },
                        [&](const Commit& m) { handle_outcome(m.transaction, true); },
                        [&](const Abort& m) { handle_outcome(m.transaction, false); },
                        [&](const Ask& m) { handle_state_request(from, m.transaction); },
                        [&](const StateRequest& m) { handle_state_request(from, m.transaction); },
                        [&](const InDoubt& m) { handle_state(from, m.transaction, false); },
                        [&](const PreCommitted& m) { handle_state(from, m.transaction, true); },
                        [&](const Recovering& m) { handle_recovering(from, m.transaction); }},
             message.body);
}

void Server::tick(uint32_t ticks) {
  site_.advance_clock(ticks);
  if (deadline_ <= site_.now()) fire_timer();
}

void Server::fire_timer() {
  if (deadline_ == kNoDeadline) return;
  PAXO_ASSERT(site_.state().prepared);
  observer().report(TimedOut{*this});
  switch (phase_) {
    case Phase::voting:
      return decide(false);
    case Phase::pre_committing:
      // The silent servers have crashed. The others are pre-committed, and would commit without this one
      // (N2).
      return decide(rules().has(Switch::N2_timeout));
    case Phase::following:
      return ask_for_outcome(Phase::electing);
    case Phase::electing:
      return end_election();
    case Phase::collecting:
      return apply_termination_rule();
    case Phase::recovering:
      return ask_for_outcome(Phase::recovering);
    case Phase::idle:
      break;
  }
}

void Server::take_outgoing(std::vector<Message>& out) {
  while (phase_ == Phase::idle && !queue_.empty()) begin_next();
  site_.flush(out);
  if (prepare_write_ != 0 && storage().durable() >= prepare_write_) enter(Phase::voting);
}

void Server::enter(Phase phase) {
  PAXO_ASSERT(site_.state().prepared == (phase != Phase::idle));
  phase_ = phase;
  prepare_write_ = 0;
  deadline_ = phase == Phase::idle ? kNoDeadline : site_.now() + config().timeout_ticks;
}

void Server::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(
      hasher,
      add(site_, requests_, queue_, phase_, deadline_, pre_committed_, yes_votes_, awaited_, operational_),
      add_clock(prepare_write_));
  hasher.add(prepare_write_ != 0);
}

// --- The three phases (N1, N2)

void Server::handle_forward(ServerId from, const Forward& forward) {
  observer().report(ForwardReceived{forward.command});
  if (is_coordinator() && queue_.size() < kMaxQueued && site_.record_forward(from, forward.id))
    queue_.push_back(forward.command);
}

void Server::begin_next() {
  const Command command = queue_.front();
  queue_.erase(queue_.begin());
  site_.prepare(command);
  requests_.assign_transaction(command, current());
  observer().report(TransactionStarted{current(), command, others()});
  if (others() == 0) return finish(true);
  // Prepare waits for the disk so that a restart cannot reuse the transaction's number. So does the timeout.
  site_.send_when_durable(others(), Prepare{current(), command});
  phase_ = Phase::voting;
  prepare_write_ = site_.newest_write();
}

void Server::handle_prepare(const Prepare& prepare) {
  const TransactionId transaction = prepare.transaction;
  const ServerSet coordinator = server_bit(config().coordinator());
  requests_.assign_transaction(prepare.command, transaction);
  const Vote vote = choose_vote(site_.state(), transaction);
  observer().report(VoteChosen{prepare, vote});
  if (vote == Vote::none) return;
  if (vote == Vote::no) {
    site_.abort_unprepared(transaction);
    return site_.send_when_durable(coordinator, No{{transaction}});
  }
  // The transactions that this server missed cannot have committed without its vote.
  site_.abort_unprepared(transaction - 1);
  site_.prepare(prepare.command);
  enter(Phase::following);
  observer().report(YesSent{transaction, site_.has_unwritten_changes()});
  if (rules().is_disabled(Switch::N1_durable)) return site_.send(coordinator, Yes{{transaction}});
  // Yes waits for the disk, or a crash could make this server forget a transaction that then commits (N1).
  site_.send_when_durable(coordinator, Yes{{transaction}});
}

void Server::handle_vote(ServerId from, TransactionId transaction, bool yes) {
  const bool is_current = is_in(Phase::voting, transaction);
  observer().report(VoteReceived{transaction, from, is_current, yes});
  if (!is_current) return;
  if (!yes) return decide(false);

  yes_votes_ |= server_bit(from);
  const bool pre_commits = may_pre_commit(yes_votes_, config(), rules());
  observer().report(VotesCounted{yes_votes_, config(), pre_commits});
  if (pre_commits) send_pre_commit(others());
}

void Server::send_pre_commit(ServerSet receivers) {
  observer().report(PreCommitSent{current(), receivers});
  pre_committed_ = true;
  awaited_ = receivers;
  enter(Phase::pre_committing);
  site_.send(receivers, PreCommit{{current()}});
}

void Server::handle_pre_commit(ServerId from, TransactionId transaction) {
  const bool is_ignored = !site_.state().is_prepared(transaction) || phase_ == Phase::recovering;
  observer().report(PreCommitReceived{transaction, is_ignored});
  if (is_ignored) return;
  pre_committed_ = true;
  if (phase_ == Phase::following) enter(Phase::following);
  site_.send(server_bit(from), Ack{{transaction}});
}

void Server::handle_ack(ServerId from, TransactionId transaction) {
  const bool is_current = is_in(Phase::pre_committing, transaction);
  if (is_current) awaited_ &= ~server_bit(from);
  const bool commits = is_current && has_enough_acks(awaited_, rules());
  observer().report(AckReceived{transaction, from, is_current, awaited_, commits});
  if (commits) decide(true);
}

void Server::decide(bool committed) {
  const Notice notice{current()};
  observer().report(OutcomeDecided{committed});
  finish(committed);
  // The outcome must be on disk first, or this server could later answer Recovering although it has decided.
  site_.send_when_durable(others(), committed ? Body(Commit{notice}) : Abort{notice});
}

void Server::handle_outcome(TransactionId transaction, bool committed) {
  const bool is_prepared = site_.state().is_prepared(transaction);
  const bool aborts_unvoted = !committed && transaction > current();
  observer().report(OutcomeReceived{transaction, is_prepared, aborts_unvoted});
  if (is_prepared) return finish(committed);
  if (aborts_unvoted) site_.abort_unprepared(transaction);
}

void Server::finish(bool committed) {
  observer().report(TransactionFinished{current(), committed});
  site_.finish(committed);
  pre_committed_ = false;
  yes_votes_ = awaited_ = operational_ = 0;
  enter(Phase::idle);
}

// --- The termination protocol and recovery (N3 to N5)

void Server::ask_for_outcome(Phase phase) {
  observer().report(AskSent{current(), phase == Phase::recovering});
  operational_ = 0;
  enter(phase);
  site_.send(others(), Ask{{current()}});
}

void Server::handle_state_request(ServerId from, TransactionId transaction) {
  // A server that has not voted aborts before it answers. A later Yes could let the transaction commit.
  const bool aborts_unvoted = transaction > current();
  const StateReply reply =
      choose_state_reply(site_.state(), transaction, phase_ == Phase::recovering, pre_committed_);
  observer().report(StateRequested{transaction, aborts_unvoted, reply});
  if (aborts_unvoted) site_.abort_unprepared(transaction);

  const ServerSet asker = server_bit(from);
  const Notice notice{transaction};
  if (reply == StateReply::commit) return site_.send_when_durable(asker, Commit{notice});
  if (reply == StateReply::abort) return site_.send_when_durable(asker, Abort{notice});
  // These answers do not wait for the disk, so a slow disk is never mistaken for a crash.
  if (reply == StateReply::recovering) return site_.send(asker, Recovering{notice});
  site_.send(asker, reply == StateReply::pre_committed ? Body(PreCommitted{notice}) : InDoubt{notice});
}

void Server::handle_state(ServerId from, TransactionId transaction, bool pre_committed) {
  const bool is_electing = is_in(Phase::electing, transaction);
  const bool is_collecting = is_in(Phase::collecting, transaction);
  // A state reported during the election may be out of date, because a PreCommit can still be in flight.
  if (is_electing) operational_ |= server_bit(from);
  if (is_collecting) {
    if (pre_committed) pre_committed_ = true;
    awaited_ &= ~server_bit(from);
  }
  observer().report(StateReceived{transaction, from, is_electing, is_collecting, pre_committed, awaited_});
  if (is_collecting && awaited_ == 0) apply_termination_rule();
}

/// An election always lasts a whole timeout. By then, the last messages of every earlier coordinator have
/// arrived.
void Server::end_election() {
  const bool takes_over = becomes_backup(config().id, operational_, rules());
  observer().report(ElectionEnded{current(), operational_, takes_over});
  if (!takes_over) return ask_for_outcome(Phase::electing);
  awaited_ = operational_;
  enter(Phase::collecting);
  site_.send(operational_, StateRequest{{current()}});
  if (awaited_ == 0) apply_termination_rule();
}

void Server::apply_termination_rule() {
  const Termination termination = choose_termination(pre_committed_, operational_, rules());
  observer().report(TerminationChosen{current(), pre_committed_, operational_, termination});
  if (termination == Termination::pre_commit) return send_pre_commit(operational_);
  decide(termination == Termination::commit);
}

void Server::handle_recovering(ServerId from, TransactionId transaction) {
  const bool is_current = is_in(Phase::recovering, transaction);
  if (is_current) awaited_ &= ~server_bit(from);
  const bool aborts = is_current && may_abort_after_restart(awaited_, rules());
  observer().report(RecoveringReceived{transaction, from, is_current, awaited_, aborts});
  if (aborts) decide(false);
}

}  // namespace paxoscope::two_phase_commit::three_phase
