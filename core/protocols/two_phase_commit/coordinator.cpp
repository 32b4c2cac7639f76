#include "two_phase_commit/coordinator.h"

#include "base/hash_members.h"
#include "replica/facts.h"
#include "two_phase_commit/explain/explainer.h"
#include "two_phase_commit/safety_rules.h"

namespace paxoscope::two_phase_commit {

void Coordinator::recover(Site& site) {
  site.observer().report(CoordinatorRestarted{site.state()});
  // A transaction without a commit record has aborted (T3).
  if (site.state().prepared) site.finish(false);
  if (site.state().commit_record != 0) send_commit(site);
}

bool Coordinator::submit(const Command& command) {
  if (queue_.size() >= kMaxQueued) return false;
  queue_.push_back(command);
  return true;
}

bool Coordinator::begin_next(Site& site) {
  if (site.state().prepared || queue_.empty()) return false;
  const Command command = queue_.front();
  queue_.erase(queue_.begin());
  site.prepare(command);
  const TransactionId transaction = site.state().length();
  const ServerSet participants = site.config().participants();
  site.observer().report(TransactionStarted{transaction, command, participants});
  if (participants == 0) {
    site.finish(true);
    return true;
  }
  // Prepare waits for the disk so that a restart cannot reuse the transaction's number.
  site.send_when_durable(participants, Prepare{transaction, command});
  prepare_write_ = site.newest_write();
  return true;
}

void Coordinator::start_vote_timer(const Site& site) {
  if (prepare_write_ == 0 || site.storage().durable() < prepare_write_) return;
  prepare_write_ = 0;
  vote_deadline_ = site.now() + site.config().timeout_ticks;
}

void Coordinator::handle(Site& site, const Message& message) {
  const Body& body = message.body;
  if (const auto* forward = std::get_if<Forward>(&body)) handle_forward(site, message.from, *forward);
  if (const auto* yes = std::get_if<Yes>(&body)) handle_yes(site, message.from, yes->transaction);
  if (const auto* no = std::get_if<No>(&body)) handle_no(site, message.from, no->transaction);
  if (const auto* done = std::get_if<Done>(&body)) handle_done(site, message.from, done->transaction);
  if (const auto* ask = std::get_if<Ask>(&body)) handle_ask(site, message.from, ask->transaction);
}

/// Starts at most one transaction per request. Otherwise a duplicate could commit after the client has been
/// told that its request aborted.
void Coordinator::handle_forward(Site& site, ServerId from, const Forward& forward) {
  site.observer().report(ForwardReceived{forward.command});
  if (queue_.size() < kMaxQueued && site.record_forward(from, forward.id)) queue_.push_back(forward.command);
}

void Coordinator::handle_yes(Site& site, ServerId from, TransactionId transaction) {
  const bool is_current = site.state().is_prepared(transaction);
  if (is_current) yes_votes_ |= server_bit(from);
  const bool commits = is_current && may_commit(yes_votes_, site.config(), site.rules());
  site.observer().report(YesReceived{transaction, from, is_current, yes_votes_, site.config(), commits});
  if (commits) commit(site);
}

void Coordinator::handle_no(Site& site, ServerId from, TransactionId transaction) {
  const bool aborts = site.state().is_prepared(transaction);
  site.observer().report(NoReceived{transaction, from, aborts});
  if (aborts) abort(site);
}

void Coordinator::commit(Site& site) {
  const TransactionId transaction = site.state().length();
  site.finish(true);
  site.edit().commit_record = transaction;
  vote_deadline_ = kNoDeadline;
  prepare_write_ = yes_votes_ = acknowledged_ = 0;
  send_commit(site);
}

void Coordinator::abort(Site& site) {
  const TransactionId transaction = site.state().length();
  site.finish(false);
  vote_deadline_ = kNoDeadline;
  prepare_write_ = yes_votes_ = 0;
  // Abort need not wait for the disk: after a crash, the missing commit record gives the same outcome.
  site.send(site.config().participants(), Abort{{transaction}});
}

void Coordinator::send_commit(Site& site) {
  const TransactionId transaction = site.state().commit_record;
  const ServerSet receivers = site.config().participants() & ~acknowledged_;
  site.observer().report(CommitSent{transaction, receivers, site.has_unwritten_changes()});
  // Until the commit record is on disk, a crash would still abort the transaction (T2).
  site.send_when_durable(receivers, Commit{{transaction}}, Switch::T2_durable);
  resend_deadline_ = site.now() + site.config().resend_ticks;
}

void Coordinator::handle_done(Site& site, ServerId from, TransactionId transaction) {
  const bool is_current = transaction == site.state().commit_record;
  if (is_current) acknowledged_ |= server_bit(from);
  const bool discards = is_current && may_discard_commit_record(acknowledged_, site.config(), site.rules());
  site.observer().report(DoneReceived{transaction, from, is_current, acknowledged_, site.config(), discards});
  if (!discards) return;
  site.edit().commit_record = 0;
  acknowledged_ = 0;
  resend_deadline_ = kNoDeadline;
}

void Coordinator::handle_ask(Site& site, ServerId from, TransactionId transaction) {
  const CoordinatorAnswer answer = answer_as_coordinator(site.state(), transaction);
  site.observer().report(CoordinatorAsked{transaction, answer});
  if (answer == CoordinatorAnswer::commit)
    site.send_when_durable(server_bit(from), Commit{{transaction}}, Switch::T2_durable);
  if (answer == CoordinatorAnswer::abort) site.send(server_bit(from), Abort{{transaction}});
}

void Coordinator::expire(Site& site, uint64_t time) {
  if (resend_deadline_ <= time) {
    site.observer().report(DoneTimedOut{site.state().commit_record});
    send_commit(site);
  }
  if (vote_deadline_ <= time) {
    site.observer().report(VoteTimedOut{site.state().length(), yes_votes_});
    abort(site);
  }
}

void Coordinator::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(queue_, yes_votes_, acknowledged_, vote_deadline_, resend_deadline_),
                    add_clock(prepare_write_));
  hasher.add(prepare_write_ != 0);
}

}  // namespace paxoscope::two_phase_commit
