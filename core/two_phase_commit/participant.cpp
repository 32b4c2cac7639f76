#include "two_phase_commit/participant.h"

#include <algorithm>

namespace paxoscope::two_phase_commit {

namespace {

void vote_yes(Site& site, TransactionId transaction) {
  (void)PAXO_STEP(site.lines(), "prepare.persist", site.enabled(Switch::T1_durable),
                  site.has_unwritten_changes(), "");
  PAXO_LINE(site.lines(), "prepare.yes", "{}", transaction);
  site.send_when_durable(server_bit(site.config().coordinator()), Yes{{transaction}}, Switch::T1_durable);
}

}  // namespace

void Participant::recover(Site& site) {
  PAXO_LINE(site.lines(), "restart.participant", "");
  if (PAXO_IF(site.lines(), "restart.prepared", site.state().prepared, "")) ask_for_outcome(site);
}

void Participant::handle(Site& site, const Message& message) {
  const Body& body = message.body;
  if (const auto* prepare = std::get_if<Prepare>(&body)) handle_prepare(site, *prepare);
  if (const auto* commit = std::get_if<Commit>(&body)) handle_commit(site, message.from, commit->transaction);
  if (const auto* abort = std::get_if<Abort>(&body)) handle_abort(site, abort->transaction);
  if (const auto* ask = std::get_if<Ask>(&body)) handle_ask(site, message.from, ask->transaction);
  if (const auto* doubt = std::get_if<InDoubt>(&body))
    handle_in_doubt(site, message.from, doubt->transaction);
}

void Participant::handle_prepare(Site& site, const Prepare& prepare) {
  const PersistentState& state = site.state();
  const TransactionId transaction = prepare.transaction;
  const ServerSet coordinator = server_bit(site.config().coordinator());
  PAXO_LINE(site.lines(), "prepare.on", "{}, {}", transaction, prepare.command);
  if (PAXO_IF(site.lines(), "prepare.committed", state.has_committed(transaction), "")) return;
  if (state.is_prepared(transaction)) {
    vote_yes(site, transaction);
  } else if (PAXO_IF(site.lines(), "prepare.aborted",
                     transaction <= std::max(state.length(), state.aborted_through), "")) {
    site.note(Rule::T1, "{s} has already aborted transaction {0}, so it votes No.", transaction);
    site.send_when_durable(coordinator, No{{transaction}});
  } else if (PAXO_IF(site.lines(), "prepare.locked", state.prepared, "")) {
    site.note(Rule::T4, "Transaction {0} must wait at {s}, where an earlier one holds the lock.",
              transaction);
    if (!waiting_for_lock_ || waiting_for_lock_->transaction < transaction) waiting_for_lock_ = prepare;
  } else {
    site.note(Rule::T1, "{s} prepares transaction {0} and votes Yes. It gives up its right to abort.",
              transaction);
    // The transactions that this server missed cannot have committed without its vote.
    site.abort_unprepared(transaction - 1);
    site.prepare(prepare.command);
    PAXO_LINE(site.lines(), "prepare.lock", "{}", transaction);
    vote_yes(site, transaction);
    deadline_ = site.now() + site.config().timeout_ticks;
  }
}

void Participant::handle_commit(Site& site, ServerId from, TransactionId transaction) {
  PAXO_LINE(site.lines(), "outcome.commit", "{}", transaction);
  if (PAXO_IF(site.lines(), "outcome.commit-prepared", site.state().is_prepared(transaction), "")) {
    site.note(Rule::T1, "{s} learns that transaction {0} has committed, and releases its lock.", transaction);
    finish(site, true);
  }
  if (site.state().has_committed(transaction) &&
      PAXO_IF(site.lines(), "outcome.done", from == site.config().coordinator(), "{}", line_server(from)))
    site.send_when_durable(server_bit(from), Done{{transaction}});
}

void Participant::handle_abort(Site& site, TransactionId transaction) {
  PAXO_LINE(site.lines(), "outcome.abort", "{}", transaction);
  if (!PAXO_IF(site.lines(), "outcome.abort-prepared", site.state().is_prepared(transaction), ""))
    return site.abort_unprepared(transaction);
  site.note(Rule::T1, "{s} learns that transaction {0} has aborted, and releases its lock.", transaction);
  finish(site, false);
}

void Participant::handle_ask(Site& site, ServerId from, TransactionId transaction) {
  const PersistentState& state = site.state();
  const ServerSet asker = server_bit(from);
  PAXO_LINE(site.lines(), "ask.on", "{}", transaction);
  if (PAXO_IF(site.lines(), "ask.prepared", state.is_prepared(transaction), "")) {
    site.note(Rule::T4, "{s} is in doubt about transaction {0} too, so it cannot help.", transaction);
    return site.send_when_durable(asker, InDoubt{{transaction}});
  }
  const bool finished = transaction <= state.outcomes.length();
  if (finished) site.note(Rule::T4, "{s} knows the outcome of transaction {0} and reports it.", transaction);
  if (PAXO_RULE(site.lines(), "ask.unvoted", site.enabled(Switch::T4_first), !finished, "")) {
    site.note(Rule::T4, "{s} has not voted Yes on transaction {0}, so it aborts and answers Abort.",
              transaction);
    site.abort_unprepared(transaction);
  }
  PAXO_LINE(site.lines(), "ask.reply", "{}", state.has_committed(transaction) ? "Commit" : "Abort");
  site.send_when_durable(
      asker, state.has_committed(transaction) ? Body(Commit{{transaction}}) : Abort{{transaction}});
}

void Participant::handle_in_doubt(Site& site, ServerId from, TransactionId transaction) {
  PAXO_LINE(site.lines(), "blocked.on", "{}, {}", transaction, line_server(from));
  if (!site.state().is_prepared(transaction)) return;
  in_doubt_ |= server_bit(from);
  if (!PAXO_IF(site.lines(), "blocked.all", is_blocked(site), "{}", line_servers(in_doubt_))) return;
  if (!PAXO_STEP(site.lines(), "blocked.wait", site.enabled(Switch::T4_guess), true, ""))
    return finish(site, true);
  site.note(Rule::T4,
            "Every participant is in doubt about transaction {0}, so {s} must wait for the coordinator.",
            transaction);
}

void Participant::expire(Site& site, uint64_t time) {
  if (deadline_ > time) return;
  PAXO_LINE(site.lines(), "doubt.timeout", "{}", site.state().length());
  if (!PAXO_STEP(site.lines(), "doubt.wait", site.enabled(Switch::T1_alone), true, ""))
    return finish(site, false);
  if (const std::optional<Prepare> waiting = std::exchange(waiting_for_lock_, std::nullopt)) {
    site.note(Rule::T1, "Transaction {0} did not get the lock in time, so {s} aborts it and votes No.",
              waiting->transaction);
    PAXO_LINE(site.lines(), "doubt.waiting", "{}", waiting->transaction);
    site.abort_unprepared(waiting->transaction);
    site.send_when_durable(server_bit(site.config().coordinator()), No{{waiting->transaction}});
  }
  ask_for_outcome(site);
}

void Participant::ask_for_outcome(Site& site) {
  const Config& config = site.config();
  const TransactionId transaction = site.state().length();
  site.note(Rule::T4, "{s} is in doubt about transaction {0}, and asks the other servers for the outcome.",
            transaction);
  site.send(config.members & ~server_bit(config.id), Ask{{transaction}});
  PAXO_LINE(site.lines(), "doubt.ask", "{}", transaction);
  in_doubt_ |= server_bit(config.id);
  deadline_ = site.now() + config.timeout_ticks;
}

void Participant::finish(Site& site, bool committed) {
  site.finish(committed);
  in_doubt_ = 0;
  deadline_ = kNoDeadline;
  if (const std::optional<Prepare> waiting = std::exchange(waiting_for_lock_, std::nullopt))
    handle_prepare(site, *waiting);
}

bool Participant::is_blocked(const Site& site) const {
  return in_doubt_ == site.config().participants();
}

void Participant::add_to(const Site& site, Hasher& hasher) const {
  hasher.add(in_doubt_, waiting_for_lock_.has_value());
  if (waiting_for_lock_) HashWriter(hasher).value(*waiting_for_lock_);
  site.add_deadline(hasher, deadline_);
}

}  // namespace paxoscope::two_phase_commit
