#include "two_phase_commit/participant.h"

#include "base/hash_members.h"
#include "replica/codec.h"
#include "two_phase_commit/explain/explainer.h"
#include "two_phase_commit/safety_rules.h"

namespace paxoscope::two_phase_commit {

namespace {

/// Yes waits for the disk, or a crash could make this server forget a transaction that then commits (T1).
void vote_yes(Site& site, TransactionId transaction) {
  site.observer().report(YesSent{transaction, site.has_unwritten_changes()});
  site.send_when_durable(server_bit(site.config().coordinator()), Yes{{transaction}}, Switch::T1_durable);
}

}  // namespace

void Participant::recover(Site& site) {
  site.observer().report(ParticipantRestarted{site.state().prepared});
  if (site.state().prepared) ask_for_outcome(site);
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
  const TransactionId transaction = prepare.transaction;
  const PrepareOutcome outcome = check_prepare(site.state(), transaction);
  site.observer().report(PrepareChecked{prepare, outcome});
  switch (outcome) {
    case PrepareOutcome::ignore:
      return;
    case PrepareOutcome::repeat_yes:
      return vote_yes(site, transaction);
    case PrepareOutcome::vote_no:
      return site.send_when_durable(server_bit(site.config().coordinator()), No{{transaction}});
    case PrepareOutcome::wait_for_lock:
      if (!waiting_for_lock_ || waiting_for_lock_->transaction < transaction) waiting_for_lock_ = prepare;
      return;
    case PrepareOutcome::vote_yes:
      // The transactions that this server missed cannot have committed without its vote.
      site.abort_unprepared(transaction - 1);
      site.prepare(prepare.command);
      deadline_ = site.now() + site.config().timeout_ticks;
      return vote_yes(site, transaction);
  }
}

void Participant::handle_commit(Site& site, ServerId from, TransactionId transaction) {
  const bool is_prepared = site.state().is_prepared(transaction);
  site.observer().report(OutcomeReceived{transaction, /*committed=*/true, is_prepared});
  if (is_prepared) finish(site, true);
  if (!site.state().has_committed(transaction)) return;

  const bool is_from_coordinator = from == site.config().coordinator();
  site.observer().report(CommitSenderChecked{from, is_from_coordinator});
  // Done lets the coordinator forget the commit, so the outcome must be on this disk first (T3).
  if (is_from_coordinator) site.send_when_durable(server_bit(from), Done{{transaction}});
}

void Participant::handle_abort(Site& site, TransactionId transaction) {
  const bool is_prepared = site.state().is_prepared(transaction);
  site.observer().report(OutcomeReceived{transaction, /*committed=*/false, is_prepared});
  if (is_prepared) return finish(site, false);
  site.abort_unprepared(transaction);
}

void Participant::handle_ask(Site& site, ServerId from, TransactionId transaction) {
  const ParticipantAnswer answer = answer_as_participant(site.state(), transaction, site.rules());
  site.observer().report(ParticipantAsked{transaction, site.state(), answer});
  const ServerSet asker = server_bit(from);
  if (answer == ParticipantAnswer::in_doubt) return site.send_when_durable(asker, InDoubt{{transaction}});
  if (answer == ParticipantAnswer::commit) return site.send_when_durable(asker, Commit{{transaction}});
  if (answer == ParticipantAnswer::abort_unvoted) site.abort_unprepared(transaction);
  site.send_when_durable(asker, Abort{{transaction}});
}

void Participant::handle_in_doubt(Site& site, ServerId from, TransactionId transaction) {
  const bool is_current = site.state().is_prepared(transaction);
  if (is_current) in_doubt_ |= server_bit(from);
  const bool blocks = is_current && is_blocked(site);
  site.observer().report(InDoubtReceived{transaction, from, is_current, in_doubt_, blocks});
  // All have voted Yes, but the coordinator may have timed out first. The only safe choice is to wait (T4).
  if (blocks && site.rules().is_disabled(Switch::T4_guess)) finish(site, true);
}

void Participant::expire(Site& site, uint64_t time) {
  if (deadline_ > time) return;
  site.observer().report(OutcomeTimedOut{site.state().length(), waiting_for_lock_});
  // The coordinator may have committed, so a participant that has voted Yes must not abort alone (T1).
  if (site.rules().is_disabled(Switch::T1_alone)) return finish(site, false);
  if (const std::optional<Prepare> waiting = std::exchange(waiting_for_lock_, std::nullopt)) {
    site.abort_unprepared(waiting->transaction);
    site.send_when_durable(server_bit(site.config().coordinator()), No{{waiting->transaction}});
  }
  ask_for_outcome(site);
}

void Participant::ask_for_outcome(Site& site) {
  const Config& config = site.config();
  const TransactionId transaction = site.state().length();
  site.observer().report(AskSent{transaction});
  site.send(config.members & ~server_bit(config.id), Ask{{transaction}});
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

void Participant::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(waiting_for_lock_, in_doubt_, deadline_));
}

}  // namespace paxoscope::two_phase_commit
