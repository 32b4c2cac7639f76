#include "two_phase_commit/site.h"

#include <algorithm>

#include "base/hash_members.h"
#include "replica/codec.h"
#include "two_phase_commit/explain/explainer.h"

namespace paxoscope::two_phase_commit {

Site::Site(const Config& config, Storage storage)
    : config_(config), storage_(std::move(storage)), decided_(storage_.values().outcomes.length()) {
  observer_.trace_lines(config.lines);
  edit().members = config.members;
  edit().incarnation = std::max(state().incarnation, config.forgotten_starts) + 1;
}

PersistentState& Site::edit() {
  dirty_ = true;
  return storage_.edit();
}

void Site::prepare(const Command& command) {
  PAXO_ASSERT(!state().prepared);
  edit().prepared = true;
  edit().prepared_command = command;
}

void Site::finish(bool committed) {
  PersistentState& next = edit();
  PAXO_ASSERT(next.prepared);
  next.outcomes.append(Outcome{committed, committed ? next.prepared_command : Command()});
  next.prepared = false;
  next.prepared_command = {};
  abort_unprepared(next.aborted_through);
}

void Site::abort_unprepared(TransactionId last) {
  if (last <= state().length()) return;
  PersistentState& next = edit();
  next.aborted_through = std::max(next.aborted_through, last);
  // The log has no gaps, so these outcomes are appended only after that of the prepared transaction.
  while (!next.prepared && next.outcomes.length() < last) next.outcomes.append(Outcome());
}

bool Site::record_forward(ServerId from, ForwardId id) {
  if (from < state().newest_forward.size() && id <= state().newest_forward[from]) return false;
  std::vector<ForwardId>& newest = edit().newest_forward;
  if (newest.size() <= from) newest.resize(from + 1);
  newest[from] = id;
  return true;
}

std::optional<bool> Site::vote_on(TransactionId transaction) const {
  const CastVote& vote = votes_[transaction % votes_.size()];
  return vote.transaction == transaction ? std::optional(vote.yes) : std::nullopt;
}

void Site::remember_vote(const Body& body) {
  const auto* yes = std::get_if<Yes>(&body);
  const auto* no = std::get_if<No>(&body);
  if (yes == nullptr && no == nullptr) return;
  const TransactionId transaction = yes != nullptr ? yes->transaction : no->transaction;
  CastVote& vote = votes_[transaction % votes_.size()];
  if (vote.transaction < transaction) vote = {transaction, yes != nullptr};
}

void Site::send(ServerSet receivers, const Body& body) {
  remember_vote(body);
  for (const ServerId to : servers_in(receivers)) outbox_.at_once.push_back({config_.id, to, body});
}

void Site::send_when_durable(ServerSet receivers, const Body& body) {
  remember_vote(body);
  for (const ServerId to : servers_in(receivers)) outbox_.send_after(newest_write(), {config_.id, to, body});
}

void Site::send_when_durable(ServerSet receivers, const Body& body, Switch rule) {
  if (enabled(rule))
    send_when_durable(receivers, body);
  else
    send(receivers, body);
}

void Site::completed(uint64_t write) {
  observer_.report(WriteCompleted{write});
  storage_.set_durable(write);
  advance_decided();
}

void Site::flush(std::vector<Message>& out) {
  if (std::exchange(dirty_, false)) pending_writes_.push_back({storage_.commit(), state().outcomes.length()});
  advance_decided();
  outbox_.release(out, [this](const Message&) { return storage_.durable(); });
}

void Site::advance_decided() {
  auto write = pending_writes_.begin();
  for (; write != pending_writes_.end() && write->number <= storage_.durable(); ++write)
    decided_ = write->outcomes;
  pending_writes_.erase(pending_writes_.begin(), write);
}

void Site::add_to(Hasher& hasher) const {
  // Durable::add_to() hashes the storage.
  PAXO_HASH_MEMBERS(hasher, add(dirty_, decided_, pending_writes_, outbox_), add_clock(now_),
                    skip(config_, storage_, observer_, votes_));
  hasher.add_clock(storage_.written(), storage_.durable());
}

}  // namespace paxoscope::two_phase_commit
