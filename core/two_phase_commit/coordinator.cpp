#include "two_phase_commit/coordinator.h"

#include "replica/facts.h"

namespace paxoscope::two_phase_commit {

void Coordinator::recover(Site& site) {
  PAXO_LINE(site.lines(), "restart.coordinator", "");
  if (PAXO_IF(site.lines(), "restart.running", site.state().prepared, "")) {
    site.note(Rule::T3, "{s} finds no commit record for transaction {0}, so the transaction has aborted.",
              site.state().length());
    site.finish(false);
  }
  if (PAXO_IF(site.lines(), "restart.record", site.state().commit_record != 0, "")) send_commit(site);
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
  PAXO_LINE(site.lines(), "begin.next", "{}\n{}, {}", transaction, transaction, command);
  if (PAXO_IF(site.lines(), "begin.alone", participants == 0, "")) {
    site.finish(true);
    return true;
  }
  site.note(Rule::T2, "{s} starts transaction {0} and asks every participant to vote.", transaction);
  // Prepare waits for the disk so that a restart cannot reuse the transaction's number.
  site.send_when_durable(participants, Prepare{transaction, command});
  PAXO_LINE(site.lines(), "begin.prepare", "{}", line_servers(participants));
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
  if (const auto* done = std::get_if<Done>(&body)) handle_done(site, message.from, done->transaction);
  if (const auto* ask = std::get_if<Ask>(&body)) handle_ask(site, message.from, ask->transaction);
  if (const auto* no = std::get_if<No>(&body)) {
    PAXO_LINE(site.lines(), "abort.no", "{} from {}", no->transaction, line_server(message.from));
    if (site.state().is_prepared(no->transaction))
      abort(site, "{s} aborts transaction {0} because a participant voted No.");
  }
}

/// Starts at most one transaction per request. Otherwise a duplicate could commit after the client has been
/// told that its request aborted.
void Coordinator::handle_forward(Site& site, ServerId from, const Forward& forward) {
  PAXO_LINE(site.lines(), "request.forwarded", "{}", forward.command);
  if (queue_.size() < kMaxQueued && site.record_forward(from, forward.id)) queue_.push_back(forward.command);
}

void Coordinator::handle_yes(Site& site, ServerId from, TransactionId transaction) {
  PAXO_LINE(site.lines(), "yes.on", "{}, {}", transaction, line_server(from));
  if (PAXO_IF(site.lines(), "yes.stale", !site.state().is_prepared(transaction), "")) return;
  yes_votes_ |= server_bit(from);
  PAXO_LINE(site.lines(), "yes.add", "{}", line_servers(yes_votes_));
  const bool unanimous = yes_votes_ == site.config().participants();
  const bool majority = count_of(yes_votes_) + 1 >= majority_of(site.config().members);
  const ServerSet missing = site.config().participants() & ~yes_votes_;
  if (site.enabled(Switch::T2_all)) {
    if (!PAXO_IF(site.lines(), "yes.all", !unanimous, "{}", line_servers(missing))) commit(site);
  } else {
    PAXO_SKIPPED(site.lines(), "yes.all", majority && !unanimous, "{}", line_servers(missing));
    if (majority) commit(site);
  }
}

void Coordinator::commit(Site& site) {
  const TransactionId transaction = site.state().length();
  site.note(Rule::T2, "{s} has the votes that it needs, and writes the commit record of transaction {0}.",
            transaction);
  site.finish(true);
  site.edit().commit_record = transaction;
  PAXO_LINE(site.lines(), "commit.record", "{}", transaction);
  vote_deadline_ = kNoDeadline;
  prepare_write_ = yes_votes_ = acknowledged_ = 0;
  send_commit(site);
}

void Coordinator::abort(Site& site, const char* explanation) {
  const TransactionId transaction = site.state().length();
  site.note(Rule::T2, explanation, transaction);
  site.finish(false);
  vote_deadline_ = kNoDeadline;
  prepare_write_ = yes_votes_ = 0;
  PAXO_LINE(site.lines(), "abort.send", "{}", transaction);
  // Abort need not wait for the disk: after a crash, the missing commit record gives the same outcome.
  site.send(site.config().participants(), Abort{{transaction}});
}

void Coordinator::send_commit(Site& site) {
  (void)PAXO_STEP(site.lines(), "commit.persist", site.enabled(Switch::T2_durable),
                  site.has_unwritten_changes(), "{}", site.state().commit_record);
  PAXO_LINE(site.lines(), "commit.send", "{}", line_servers(site.config().participants() & ~acknowledged_));
  site.send_when_durable(site.config().participants() & ~acknowledged_, Commit{{site.state().commit_record}},
                         Switch::T2_durable);
  resend_deadline_ = site.now() + site.config().resend_ticks;
}

void Coordinator::handle_done(Site& site, ServerId from, TransactionId transaction) {
  PAXO_LINE(site.lines(), "done.on", "{}, {}", transaction, line_server(from));
  if (PAXO_IF(site.lines(), "done.stale", transaction != site.state().commit_record, "")) return;
  acknowledged_ |= server_bit(from);
  PAXO_LINE(site.lines(), "done.add", "{}", line_servers(acknowledged_));
  const ServerSet participants = site.config().participants();
  if (PAXO_RULE(site.lines(), "done.all", site.enabled(Switch::T3_done), acknowledged_ != participants, "{}",
                line_servers(participants & ~acknowledged_)))
    return;
  PAXO_LINE(site.lines(), "done.forget", "{} → none", transaction);
  site.note(Rule::T3, "{s} discards the commit record of transaction {0}.", transaction);
  site.edit().commit_record = 0;
  acknowledged_ = 0;
  resend_deadline_ = kNoDeadline;
}

/// Answers from the commit record alone. A delayed Ask may therefore get Abort for a committed transaction,
/// but only after its sender has persisted the commit, and then the sender ignores the answer.
void Coordinator::handle_ask(Site& site, ServerId from, TransactionId transaction) {
  PAXO_LINE(site.lines(), "presume.on", "{}", transaction);
  if (PAXO_IF(site.lines(), "presume.commit", transaction == site.state().commit_record, "")) {
    site.note(Rule::T3, "{s} has a commit record for transaction {0}, so it answers Commit.", transaction);
    site.send_when_durable(server_bit(from), Commit{{transaction}}, Switch::T2_durable);
  } else if (PAXO_IF(site.lines(), "presume.abort", transaction <= site.state().outcomes.length(), "")) {
    site.note(Rule::T3, "{s} has no commit record for transaction {0}, so it answers Abort.", transaction);
    site.send(server_bit(from), Abort{{transaction}});
  }
}

void Coordinator::expire(Site& site, uint64_t time) {
  if (resend_deadline_ <= time) {
    PAXO_LINE(site.lines(), "done.resend", "");
    site.note(Rule::T3, "{s} resends Commit for transaction {0} because a participant has not replied Done.",
              site.state().commit_record);
    send_commit(site);
  }
  if (vote_deadline_ <= time) {
    PAXO_LINE(site.lines(), "abort.timeout", "{}", line_servers(yes_votes_));
    abort(site, "{s} aborts transaction {0} because it timed out waiting for a vote.");
  }
}

void Coordinator::add_to(const Site& site, Hasher& hasher) const {
  HashWriter writer(hasher);
  writer(queue_, yes_votes_, acknowledged_);
  hasher.add(prepare_write_ == 0 ? 0 : prepare_write_ - site.storage().durable() + 1);
  site.add_deadline(hasher, vote_deadline_);
  site.add_deadline(hasher, resend_deadline_);
}

}  // namespace paxoscope::two_phase_commit
