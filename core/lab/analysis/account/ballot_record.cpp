#include "analysis/account/ballot_record.h"

#include <algorithm>
#include <utility>

#include "world/world.h"

namespace paxoscope {
namespace {

bool is_running_ballot(BallotPhase phase) {
  return phase == BallotPhase::preparing || phase == BallotPhase::accepting;
}

ServerSet acceptors_in(const std::vector<AcceptedProposal>& reports) {
  ServerSet acceptors = 0;
  for (const AcceptedProposal& report : reports) acceptors |= server_bit(report.acceptor);
  return acceptors;
}

}  // namespace

BallotRecord::BallotRecord(const RunReplay& replay) {
  for (const ServerId id : servers_in(replay.facts().servers()))
    servers_[id] = ballot_facts_of(*replay.facts().world(), id);
  if (const std::optional<ChosenEntry> chosen = replay.chosen_at(1)) chosen_ = chosen->identity;
}

BallotRecord::Attempt* BallotRecord::find(ServerId proposer, const Epoch& ballot) {
  for (auto attempt = attempts_.rbegin(); attempt != attempts_.rend(); ++attempt)
    if (attempt->proposer == proposer && attempt->ballot == ballot) return &*attempt;
  return nullptr;
}

void BallotRecord::observe(const RunReplay& replay, const FactsStep& step, Milestones& found) {
  const World& world = *replay.facts().world();
  const std::string_view prepare = world.protocol().info().subjects->request_type;
  for (const ServerId id : servers_in(step.touched)) {
    const BallotFacts before = std::exchange(servers_[id], ballot_facts_of(world, id));
    const MessageFacts* message = step.delivered && step.delivered->to == id ? &*step.delivered : nullptr;
    const Change change{world, step, id, before, servers_[id], message, found};
    if (message != nullptr && message->reply == ReplyKind::none)
      if (Attempt* attempt = find(message->from, message->epoch))
        note_request(change, *attempt, message->type != prepare);
    if (change.after.ballot && change.after.ballot != before.ballot) note_start(change);
    if (Attempt* own = find(id, change.after.ballot); own != nullptr && !own->detail.is_phase_two)
      note_phase_two(change, *own);
    if (id == world.touched()) note_choice(change);
    note_learning(change);
    note_answers(change);
  }
  for (const ServerId id : servers_in(replay.facts().servers())) note_stuck(replay, id, found);
}

void BallotRecord::note_start(const Change& change) {
  using Cause = BallotDetail::Cause;
  constexpr size_t kMaxAttempts = 64;
  const BallotFacts &before = change.before, &after = change.after;
  const bool is_asked = before.phase == BallotPhase::idle ||
                        (change.step.action && change.step.action->kind == ActionKind::propose);
  const std::vector<OpenFuture>& waiting = change.world.host(change.id)->futures;
  const bool serves_user = std::any_of(waiting.begin(), waiting.end(),
                                       [](const OpenFuture& future) { return future.command.client == 0; });
  if (attempts_.size() == kMaxAttempts) attempts_.erase(attempts_.begin());
  attempts_.push_back(
      {change.id,
       after.ballot,
       {.attempt = ++started_,
        .cause = is_asked                                                            ? Cause::request
                 : before.phase == BallotPhase::refused || change.message != nullptr ? Cause::refusal
                                                                                     : Cause::timeout,
        .is_routine = !serves_user && !change.step.is_action && started_ > 1,
        .needed = after.quorums.read,
        .rival = before.ballot,
        .own_value = after.own_value}});
  change.found.push_back(attempts_.back().milestone(Stage::ballot_started, after.roles.acceptors));
}

/// The acceptor has handled a Prepare or an Accept of `attempt`. It may be the proposer itself.
void BallotRecord::note_request(const Change& change, Attempt& attempt, bool is_accept) {
  const BallotFacts &before = change.before, &after = change.after;
  if (!contains(after.roles.acceptors, change.id)) return;
  const bool is_news = !servers_[attempt.proposer].learned || (change.message && change.message->is_late);
  if (after.promised > attempt.ballot && after.accepted != attempt.ballot) {
    if (!is_news || std::exchange(attempt.was_refused, true)) return;
    Milestone refusal = attempt.milestone(Stage::ballot_refused, server_bit(change.id), change.id);
    auto& detail = std::get<BallotDetail>(refusal.detail);
    detail.is_phase_two = is_accept;
    detail.rival = after.promised;
    detail.has_reply =
        std::any_of(change.step.sent.begin(), change.step.sent.end(),
                    [](const MessageFacts& sent) { return sent.reply == ReplyKind::negative; });
    change.found.push_back(std::move(refusal));
    return;
  }
  std::vector<AcceptedProposal>& reports = attempt.detail.reports;
  if (is_accept || attempt.detail.is_phase_two || after.promised != attempt.ballot ||
      contains(acceptors_in(reports), change.id))
    return;
  reports.push_back({change.id, before.accepted, before.value});
  if (is_news && reports.size() >= attempt.detail.needed)
    change.found.push_back(attempt.milestone(Stage::ballot_promised, acceptors_in(reports)));
}

/// Follows the proposer's own ballot through phase 1.
void BallotRecord::note_phase_two(const Change& change, Attempt& attempt) {
  const BallotFacts& after = change.after;
  BallotDetail& detail = attempt.detail;
  const bool is_new = change.before.ballot != after.ballot;
  if (!is_new && change.before.phase != BallotPhase::preparing) return;
  // A server handles its messages to itself at once, or when its disk write completes.
  if (after.promised == attempt.ballot || (is_new && after.phase == BallotPhase::refused))
    note_request(change, attempt, false);
  if (after.phase == BallotPhase::preparing) {
    attempt.heard = after.replied;
    return;
  }
  const bool has_sent_accept =
      std::any_of(change.step.sent.begin(), change.step.sent.end(), [&](const MessageFacts& sent) {
        return sent.reply == ReplyKind::none && sent.epoch == attempt.ballot &&
               sent.type != change.world.protocol().info().subjects->request_type;
      });
  if (!has_sent_accept && after.accepted != attempt.ballot) return;
  attempt.heard |= server_bit(change.message != nullptr ? change.message->from : change.id);
  std::erase_if(detail.reports,
                [&](const AcceptedProposal& report) { return !contains(attempt.heard, report.acceptor); });
  const AcceptedProposal* highest = detail.highest_report();
  detail.is_phase_two = true;
  detail.needed = after.quorums.write;
  detail.value = after.proposed;
  if (after.own_value) detail.own_value = after.own_value;
  attempt.stuck_with.reset();
  change.found.push_back(
      attempt.milestone(Stage::value_picked, attempt.heard, highest != nullptr ? highest->acceptor : 0));
  if (after.promised > attempt.ballot) note_request(change, attempt, true);
}

void BallotRecord::note_choice(const Change& change) {
  if (!change.step.chosen || chosen_ != 0) return;
  // With a slow disk, the acceptor may have accepted another ballot meanwhile.
  const World& world = change.world;
  const BallotFacts disk =
      world.protocol().info().subjects->ballot_facts(world.disk_of(*world.host(change.id)), nullptr);
  chosen_ = disk.value.identity();
  const Attempt* attempt = find(disk.accepted.owner, disk.accepted);
  change.found.push_back({Stage::value_chosen, change.id, 0, change.step.chosen->by, disk.accepted,
                          BallotDetail{.attempt = attempt != nullptr ? attempt->detail.attempt : 0,
                                       .is_phase_two = true,
                                       .is_chosen = true,
                                       .needed = change.after.quorums.write,
                                       .value = disk.value}});
}

BallotDetail BallotRecord::outcome_at(const Change& change) {
  const Attempt* attempt = find(change.id, change.before.ballot);
  const std::optional<Command>& learned = change.after.learned;
  return {
      .attempt = attempt != nullptr && change.before.phase != BallotPhase::idle ? attempt->detail.attempt : 0,
      .is_chosen = learned && learned->identity() == chosen_,
      .needed = change.after.quorums.write,
      .value = learned};
}

void BallotRecord::note_learning(const Change& change) {
  if (!change.after.learned || change.before.learned) return;
  const bool is_told =
      change.message != nullptr && change.message->reply == ReplyKind::none && !change.message->epoch;
  change.found.push_back({Stage::value_learned,
                          change.id,
                          is_told ? change.message->from : 0,
                          server_bit(change.id),
                          {},
                          outcome_at(change)});
}

void BallotRecord::note_answers(const Change& change) {
  // A server that has learned the value gives all background clients the same answer from then on.
  const bool learns = change.after.learned && !change.before.learned;
  for (const HistoryEvent& event : change.step.requests) {
    if (!event.ends() || event.server != change.id || (event.command.client != 0 && !learns)) continue;
    // The action's own step says that a server which is no proposer has refused a request.
    if (!contains(change.after.roles.proposers, change.id) ||
        (event.kind == HistoryEventKind::failed && !change.after.learned))
      continue;
    BallotDetail detail = outcome_at(change);
    detail.answer = event;
    change.found.push_back({Stage::proposal_ended, change.id, 0, 0, {}, std::move(detail)});
  }
}

void BallotRecord::note_stuck(const RunReplay& replay, ServerId id, Milestones& found) {
  const BallotFacts& server = servers_[id];
  if (!is_running_ballot(server.phase) || replay.facts().world()->host(id)->status != ServerStatus::up)
    return;
  Attempt* attempt = find(id, server.ballot);
  if (attempt == nullptr || attempt->was_refused || attempt->stuck_with == server.replied ||
      !expects_no_reply(replay, id))
    return;
  attempt->stuck_with = server.replied;
  found.push_back(attempt->milestone(Stage::ballot_stuck, server.replied));
  auto& detail = std::get<BallotDetail>(found.back().detail);
  detail.is_chosen = detail.value && detail.value->identity() == chosen_;
}

}  // namespace paxoscope
