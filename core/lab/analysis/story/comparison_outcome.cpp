#include "analysis/story/comparison_outcome.h"

#include <algorithm>

#include "analysis/metrics/log_transfer.h"
#include "analysis/story/claim_kinds.h"
#include "analysis/story/comparison_claims.h"
#include "analysis/story/rest_result.h"
#include "base/ascii.h"

namespace paxoscope {
namespace {

/// Says for how long no leader could decide until `now_us`, which is what the strip shows.
void add_gaps(Sentences& said, const AvailabilityRecord& record, TimeUs now_us) {
  using namespace claims;
  const GapSummary gaps = record.gaps_until(now_us);
  const DecidingSpan& last = record.spans_until(now_us).back();
  said.add(Join::space,
           gaps.count == 0  ? (last.is_start_up ? kStillStarting : kNoGap)
           : gaps.count > 1 ? kSeveralGaps
           : last.is_gap()  ? kOpenGap
                            : kOneGap,
           {.count = gaps.count, .time_us = gaps.longest_us});
  if (is_gap_between_configurations(record.spans_until(now_us))) said.add(Join::space, kWhileReconfiguring);
}

/// Says how long requests waited, with a figure of the Metrics tool. It never says that none did, because a
/// request may have lost its server.
void add_waiting(Sentences& said, const Run& side, const RunMetrics& metrics) {
  using namespace claims;
  if (metrics.downtime_us == 0) {
    // One of the user's requests can wait long without an outage, while others complete.
    if (!metrics.has_clients && metrics.total.max_us > side.scenario().world.election_timeout_us)
      said.add(Join::parenthesis, kSlowRequest, {.time_us = metrics.total.max_us});
    return;
  }
  // Nothing but the end of the run limits the wait of a single request that is still open at rest.
  const bool is_open = !metrics.has_clients &&
                       metrics.downtime_us > side.simulation().state().downtime.downtime_us(side.now_us());
  said.add(Join::parenthesis, is_open ? kRequestWaits : kClientDowntime, {.time_us = metrics.downtime_us});
}

/// Says what becomes of the side's leader.
void add_leader(Sentences& said, const RunMetrics& metrics, const AvailabilityRecord& record, TimeUs now_us) {
  using namespace claims;
  const ServerId leader = record.spans_until(now_us).back().leader;
  // On an unreliable network, the one change may come long after the story's end.
  const bool has_taken_over = leader != 0 && leader == metrics.last_leader;
  if (metrics.outcome == RunOutcome::unstable)
    said.add(Join::and_item, kKeepsChangingLeader);
  else if (metrics.leader_changes == 0)
    said.add(record.gaps_until(now_us).count == 0 ? Join::and_item : Join::but, kKeepsLeader);
  else if (metrics.leader_changes == 1 && has_taken_over)
    said.add(Join::and_clause, kTakesOver, {leader});
  else
    said.add(Join::and_item, metrics.leader_changes == 1 ? kChangesLeaderOnce : kChangesLeader,
             {.count = metrics.leader_changes});
}

/// Says what becomes of one side, without its name: "can decide throughout and keeps its leader".
Sentences outcome_clause(const Run& run, const ComparisonOutcome& outcome, size_t side) {
  using namespace claims;
  const RunMetrics& metrics = outcome.metrics(side);
  const AvailabilityRecord& record = outcome.account(side).availability();
  Sentences said;
  if (metrics.outcome == RunOutcome::stuck) {
    const ServerId leader = record.spans_until(run.now_us()).back().leader;
    if (leader == 0) return said.add(Join::space, kIsDown);
    return said.add(Join::space, kIsDownForClients).add(Join::although, kLeadsQuorum, {leader});
  }
  add_gaps(said, record, run.now_us());
  add_waiting(said, side_of(run, side), metrics);
  add_leader(said, metrics, record, run.now_us());
  if (metrics.outcome != RunOutcome::unstable && metrics.leader_changes > 0 &&
      side_of(run, side).simulation().state().progress.elected_leader_changes() == 0)
    said.add(Join::space, kLater);
  return said;
}

/// Names the rule that keeps a side from recovering, as the end of a sentence. The result may be empty.
Sentences cause_clause(const RunMetrics& metrics, const ProgressReport* report) {
  Sentences said;
  if (metrics.outcome == RunOutcome::recovers || report == nullptr) return said;
  if (report->diagnosis.causes.empty())
    return report->is_certain ? said.add(Join::because, claims::kNoServerHasQuorum) : said;
  std::string rule = report->diagnosis.causes.front().rule->text;
  // A name such as PreVote keeps its capital.
  const std::string first_word = rule.substr(0, rule.find(' '));
  if (first_word.substr(1) == ascii_lowercase(first_word.substr(1)))
    rule.replace(0, 1, ascii_lowercase(rule.substr(0, 1)));
  return said.add(Join::because, claims::kStallRule).naming(rule);
}

/// Says "B sends 20 entries and C 19, in 50 ms". The result is empty if no server has joined.
Sentences transfer_clause(const Run& side) {
  using namespace claims;
  const LogTransfer transfer = measure_log_transfer(side.simulation());
  ServerSet senders = 0;
  for (ServerId id = 1; id <= kMaxServers; ++id)
    if (transfer.entries[id] > 0) senders |= server_bit(id);
  Sentences said;
  size_t position = 0;
  for (const ServerId id : servers_in(senders)) {
    const ClaimKind& kind = position > 0 ? kSendsToo : count_of(senders) == 1 ? kSendsAlone : kSends;
    said.add(list_join(position++, count_of(senders), Join::comma), kind,
             {.server = id, .count = transfer.entries[id]});
  }
  return senders == 0 ? said : said.add(Join::comma, kTransferTakes, {.time_us = transfer.duration_us});
}

}  // namespace

ComparisonOutcome::ComparisonOutcome(const StoryPlayer& story)
    : story_(story),
      inputs_{MeasuredInputs(*story.run()), MeasuredInputs(*story.run()->beside())},
      runs_{MeasuredRun(inputs_[0], story.run()->end_us()), MeasuredRun(inputs_[1], story.run()->end_us())} {}

bool ComparisonOutcome::advance(uint64_t max_events) {
  for (const size_t side : {0U, 1U}) {
    while (!has_ended_[side]) {
      has_ended_[side] = !runs_[side].advance(max_events);
      if (has_ended_[side]) metrics_[side] = runs_[side].metrics(kDefaultMetricsWindowUs);
      if (max_events != UINT64_MAX) break;
    }
  }
  is_complete_ = has_ended_[0] && has_ended_[1];
  return is_complete_;
}

Sentences outcome_claims(const ComparisonOutcome& outcome, size_t side, TimeUs now_us) {
  const RunOutcome ending = outcome.metrics(side).outcome;
  if (ending == RunOutcome::stuck) return Sentences().say(claims::kEndsDown);
  const AvailabilityRecord& record = outcome.account(side).availability();
  const GapSummary gaps = record.gaps_until(now_us);
  if (ending != RunOutcome::recovers || gaps.count == 0 || record.spans_until(now_us).back().leader == 0 ||
      is_gap_between_configurations(record.spans_until(now_us)))
    return {};
  return recovery_headline(gaps);
}

std::optional<std::string> outcome_headline(const ComparisonOutcome& outcome, size_t side, TimeUs now_us) {
  const Sentences said = outcome_claims(outcome, side, now_us);
  return said.empty() ? std::nullopt : std::optional(said.text({}));
}

Sentences closing_claims(const Run& run, const ComparisonOutcome& outcome, const SideNames& names,
                         const std::array<const ProgressReport*, 2>& reports) {
  using namespace claims;
  const auto clause = [&](size_t side) { return outcome_clause(run, outcome, side); };
  const auto cause = [&](size_t side) { return cause_clause(outcome.metrics(side), reports[side]); };
  // Two durations are alike if they are rounded to the same.
  const auto are_alike = [&](const Sentences& one, const Sentences& other) {
    const Phrases phrases{run.names(), {}};
    return Sentences().say(kBothSides).add(one).text(phrases) ==
           Sentences().say(kBothSides).add(other).text(phrases);
  };
  Sentences said;
  if (are_alike(clause(0), clause(1))) {
    said.say(kBothSides).add(clause(0));
    if (are_alike(cause(0), cause(1))) said.add(cause(0));
  } else {
    // The side that fares worse comes last, with its cause.
    const size_t last = outcome.metrics(0).outcome > outcome.metrics(1).outcome ? 0 : 1, first = 1 - last;
    said.say(kSide, {.count = first}).naming(names[first]).add(clause(first));
    said.add(Join::semicolon, kSide, {.count = last}).naming(names[last]).add(clause(last)).add(cause(last));
  }
  bool has_transfer = false;
  for (const size_t side : {0U, 1U}) {
    const Sentences transfer = transfer_clause(side_of(run, side));
    if (transfer.empty()) continue;
    if (!has_transfer) said.say(kLogsTransferred);
    said.add(has_transfer ? Join::semicolon : Join::colon, kInSide, {.count = side})
        .naming(names[side])
        .add(transfer);
    has_transfer = true;
  }
  return said;
}

std::string compare_outcomes(const Run& run, const ComparisonOutcome& outcome, const SideNames& names,
                             const std::array<const ProgressReport*, 2>& reports) {
  return closing_claims(run, outcome, names, reports).text({run.names(), {}});
}

}  // namespace paxoscope
