#include "two_phase_commit/three_phase_server.h"

#include "base/overloaded.h"

namespace paxoscope::two_phase_commit::three_phase {

Server::Server(const Config& config, Storage storage) : site_(config, std::move(storage)) {
  recover();
}

void Server::recover() {
  PAXO_LINE(lines(), "restart.on", "");
  if (!PAXO_IF(lines(), "restart.prepared", site_.state().prepared, "")) return;
  if (!PAXO_STEP(lines(), "restart.passive", enabled(Switch::N5_passive), true, "{}", current()))
    return ask_for_outcome(Phase::electing);
  note(Rule::N5, "{s} may have missed the decision on transaction {0}, so it must be told the outcome.");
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
                        [&](const Ask& m) { report_state(from, m.transaction); },
                        [&](const StateRequest& m) { report_state(from, m.transaction); },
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
  switch (phase_) {
    case Phase::voting:
      PAXO_LINE(lines(), "vote.timeout", "{}", line_servers(others() & ~yes_votes_));
      note(Rule::N1, "{s} aborts transaction {0} because it timed out waiting for a vote.");
      return decide(false);
    case Phase::pre_committing:
      PAXO_LINE(lines(), "ack.timeout", "{}", line_servers(awaited_));
      return decide(PAXO_STEP(lines(), "ack.crashed", enabled(Switch::N2_timeout), true, ""));
    case Phase::following:
      PAXO_LINE(lines(), "elect.start", "");
      return ask_for_outcome(Phase::electing);
    case Phase::electing:
      return end_election();
    case Phase::collecting:
      return apply_termination_rule();
    case Phase::recovering:
      PAXO_LINE(lines(), "recover.timeout", "");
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
  site_.add_to(hasher);
  requests_.add_to(site_, hasher);
  HashWriter writer(hasher);
  writer(queue_, pre_committed_, yes_votes_, awaited_, operational_);
  hasher.add(static_cast<uint64_t>(phase_),
             prepare_write_ == 0 ? 0 : prepare_write_ - storage().durable() + 1);
  site_.add_deadline(hasher, deadline_);
}

// --- The three phases (N1, N2)

void Server::handle_forward(ServerId from, const Forward& forward) {
  PAXO_LINE(lines(), "request.forwarded", "{}", forward.command);
  if (is_coordinator() && queue_.size() < kMaxQueued && site_.record_forward(from, forward.id))
    queue_.push_back(forward.command);
}

void Server::begin_next() {
  const Command command = queue_.front();
  queue_.erase(queue_.begin());
  site_.prepare(command);
  requests_.assign_transaction(command, current());
  PAXO_LINE(lines(), "begin.next", "{}\n{}, {}", current(), current(), command);
  if (PAXO_IF(lines(), "begin.alone", others() == 0, "")) return finish(true);
  note(Rule::N1, "{s} starts transaction {0} and asks every participant to vote.");
  PAXO_LINE(lines(), "begin.prepare", "{}", line_servers(others()));
  // Prepare waits for the disk so that a restart cannot reuse the transaction's number. So does the timeout.
  site_.send_when_durable(others(), Prepare{current(), command});
  phase_ = Phase::voting;
  prepare_write_ = site_.newest_write();
}

void Server::handle_prepare(const Prepare& prepare) {
  const PersistentState& state = site_.state();
  const TransactionId transaction = prepare.transaction;
  const ServerSet coordinator = server_bit(config().coordinator());
  requests_.assign_transaction(prepare.command, transaction);
  PAXO_LINE(lines(), "prepare.on", "{}, {}", transaction, prepare.command);
  if (PAXO_IF(lines(), "prepare.repeated", state.is_prepared(transaction) || state.has_committed(transaction),
              ""))
    return;
  if (PAXO_IF(lines(), "prepare.refuse", state.prepared || transaction <= current(), "")) {
    site_.abort_unprepared(transaction);
    return site_.send_when_durable(coordinator, No{{transaction}});
  }
  // The transactions that this server missed cannot have committed without its vote.
  site_.abort_unprepared(transaction - 1);
  site_.prepare(prepare.command);
  enter(Phase::following);
  note(Rule::N1, "{s} prepares transaction {0} and votes Yes. It is now in doubt.");
  PAXO_LINE(lines(), "prepare.lock", "{}", transaction);
  if (PAXO_STEP(lines(), "prepare.persist", enabled(Switch::N1_durable), site_.has_unwritten_changes(), ""))
    site_.send_when_durable(coordinator, Yes{{transaction}});
  else
    site_.send(coordinator, Yes{{transaction}});
  PAXO_LINE(lines(), "prepare.yes", "{}", transaction);
}

void Server::handle_vote(ServerId from, TransactionId transaction, bool yes) {
  PAXO_LINE(lines(), "vote.on", "{}, {}", transaction, line_server(from));
  if (PAXO_IF(lines(), "vote.stale", !is_in(Phase::voting, transaction), "")) return;
  if (PAXO_IF(lines(), "vote.no", !yes, "")) {
    note(Rule::N1, "{s} aborts transaction {0} because a participant voted No.");
    return decide(false);
  }
  yes_votes_ |= server_bit(from);
  PAXO_LINE(lines(), "vote.add", "{}", line_servers(yes_votes_));
  const ServerSet missing = others() & ~yes_votes_;
  if (!enabled(Switch::N1_all) && count_of(yes_votes_) + 1 < majority_of(config().members)) return;
  if (PAXO_RULE(lines(), "vote.all", enabled(Switch::N1_all), missing != 0, "{}", line_servers(missing)))
    return;
  PAXO_LINE(lines(), "vote.done", "");
  send_pre_commit(others());
}

void Server::send_pre_commit(ServerSet receivers) {
  note(Rule::N2, "{s} sends PreCommit for transaction {0}, so that nobody is in doubt when it commits.");
  PAXO_LINE(lines(), "round.send", "{}", line_servers(receivers));
  pre_committed_ = true;
  awaited_ = receivers;
  enter(Phase::pre_committing);
  site_.send(receivers, PreCommit{{current()}});
}

void Server::handle_pre_commit(ServerId from, TransactionId transaction) {
  PAXO_LINE(lines(), "precommit.on", "{}", transaction);
  if (PAXO_IF(lines(), "precommit.stale",
              !site_.state().is_prepared(transaction) || phase_ == Phase::recovering, ""))
    return;
  note(Rule::N2, "{s} learns that every participant has voted Yes on transaction {0}.");
  PAXO_LINE(lines(), "precommit.ack", "");
  pre_committed_ = true;
  if (phase_ == Phase::following) enter(Phase::following);
  site_.send(server_bit(from), Ack{{transaction}});
}

void Server::handle_ack(ServerId from, TransactionId transaction) {
  PAXO_LINE(lines(), "ack.on", "{}, {}", transaction, line_server(from));
  if (PAXO_IF(lines(), "ack.stale", !is_in(Phase::pre_committing, transaction), "")) return;
  awaited_ &= ~server_bit(from);
  PAXO_LINE(lines(), "ack.count", "{}", line_servers(awaited_));
  if (PAXO_RULE(lines(), "ack.all", enabled(Switch::N2_acks), awaited_ != 0, "{}", line_servers(awaited_)))
    return;
  PAXO_LINE(lines(), "ack.commit", "");
  decide(true);
}

void Server::decide(bool committed) {
  const Notice notice{current()};
  PAXO_LINE(lines(), "decide.send", "{}", committed ? "Commit" : "Abort");
  finish(committed);
  // The outcome must be on disk first, or this server could later answer Recovering although it has decided.
  site_.send_when_durable(others(), committed ? Body(Commit{notice}) : Abort{notice});
}

void Server::handle_outcome(TransactionId transaction, bool committed) {
  PAXO_LINE(lines(), "outcome.on", "{}", transaction);
  if (PAXO_IF(lines(), "outcome.prepared", site_.state().is_prepared(transaction), ""))
    return finish(committed);
  if (PAXO_IF(lines(), "outcome.unvoted", !committed && transaction > current(), ""))
    site_.abort_unprepared(transaction);
}

void Server::finish(bool committed) {
  if (committed)
    PAXO_LINE(lines(), "finish.commit", "{}", current());
  else
    PAXO_LINE(lines(), "finish.abort", "{}", current());
  PAXO_LINE(lines(), "finish.release", "");
  site_.finish(committed);
  pre_committed_ = false;
  yes_votes_ = awaited_ = operational_ = 0;
  enter(Phase::idle);
}

// --- The termination protocol and recovery (N3 to N5)

void Server::ask_for_outcome(Phase phase) {
  note(phase == Phase::recovering ? Rule::N5 : Rule::N3,
       "{s} asks the other servers for the outcome of transaction {0}.");
  PAXO_LINE(lines(), "ask.send", "{}", current());
  operational_ = 0;
  enter(phase);
  site_.send(others(), Ask{{current()}});
}

void Server::report_state(ServerId to, TransactionId transaction) {
  const PersistentState& state = site_.state();
  const Notice notice{transaction};
  PAXO_LINE(lines(), "report.on", "{}", transaction);
  if (PAXO_IF(lines(), "report.unvoted", transaction > current(), "")) site_.abort_unprepared(transaction);
  if (PAXO_IF(lines(), "report.outcome", !state.is_prepared(transaction), ""))
    return site_.send_when_durable(server_bit(to),
                                   state.has_committed(transaction) ? Body(Commit{notice}) : Abort{notice});
  // These answers do not wait for the disk, so a slow disk is never mistaken for a crash.
  if (PAXO_IF(lines(), "report.recovering", phase_ == Phase::recovering, ""))
    return site_.send(server_bit(to), Recovering{notice});
  site_.send(server_bit(to), PAXO_IF(lines(), "report.state", pre_committed_, "") ? Body(PreCommitted{notice})
                                                                                  : InDoubt{notice});
}

void Server::handle_state(ServerId from, TransactionId transaction, bool pre_committed) {
  PAXO_LINE(lines(), "state.on", "{}, {}", transaction, line_server(from));
  // A state reported during the election may be out of date, because a PreCommit can still be in flight.
  if (PAXO_IF(lines(), "state.electing", is_in(Phase::electing, transaction), ""))
    operational_ |= server_bit(from);
  if (PAXO_IF(lines(), "state.stale", !is_in(Phase::collecting, transaction), "")) return;
  if (PAXO_IF(lines(), "state.adopt", pre_committed, "")) pre_committed_ = true;
  awaited_ &= ~server_bit(from);
  PAXO_LINE(lines(), "state.count", "{}", line_servers(awaited_));
  if (awaited_ == 0) apply_termination_rule();
}

/// An election always lasts a whole timeout. By then, the last messages of every earlier coordinator have
/// arrived.
void Server::end_election() {
  const ServerSet lower = operational_ & (server_bit(config().id) - 1);
  PAXO_LINE(lines(), "elect.end", "{}", line_servers(operational_));
  if (PAXO_RULE(lines(), "elect.lower", enabled(Switch::N3_lowest), lower != 0, "{}", line_servers(lower)) ||
      !PAXO_STEP(lines(), "elect.win", enabled(Switch::N3_elect), true, ""))
    return ask_for_outcome(Phase::electing);
  note(Rule::N3, "{s} takes over transaction {0} as the backup coordinator.");
  awaited_ = operational_;
  enter(Phase::collecting);
  site_.send(operational_, StateRequest{{current()}});
  if (awaited_ == 0) apply_termination_rule();
}

void Server::apply_termination_rule() {
  PAXO_LINE(lines(), "rule.on", "");
  if (!PAXO_RULE(lines(), "rule.any", enabled(Switch::N4_commit), pre_committed_, "")) {
    note(Rule::N4, "{s} ends transaction {0} by aborting it.");
    PAXO_LINE(lines(), "rule.abort", "");
    return decide(false);
  }
  note(Rule::N4, "A server is pre-committed, so {s} must commit transaction {0}.");
  if (PAXO_RULE(lines(), "rule.others", enabled(Switch::N4_precommit), operational_ != 0, "{}",
                line_servers(operational_)))
    return send_pre_commit(operational_);
  PAXO_LINE(lines(), "rule.commit", "");
  decide(true);
}

/// Only an operational server can be the first to commit, so once all have restarted undecided, none ever
/// will.
void Server::handle_recovering(ServerId from, TransactionId transaction) {
  PAXO_LINE(lines(), "recover.on", "{}, {}", transaction, line_server(from));
  if (PAXO_IF(lines(), "recover.stale", !is_in(Phase::recovering, transaction), "")) return;
  awaited_ &= ~server_bit(from);
  PAXO_LINE(lines(), "recover.count", "{}", line_servers(awaited_));
  if (PAXO_RULE(lines(), "recover.all", enabled(Switch::N5_all), awaited_ != 0, "{}", line_servers(awaited_)))
    return;
  note(Rule::N5, "{s} concludes that no server has decided transaction {0}, and aborts it.");
  PAXO_LINE(lines(), "recover.abort", "");
  decide(false);
}

}  // namespace paxoscope::two_phase_commit::three_phase
