#include "analysis/story/comparison_outcome.h"

#include <algorithm>

#include "analysis/metrics/log_transfer.h"
#include "analysis/story/comparison_story.h"
#include "analysis/story/phrases.h"
#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

std::string outage_text(TimeUs time_us) {
  return format_metric(MetricDefinition::Unit::duration, time_us);
}

/// Says for how long no leader could decide until `now_us`, which is what the strip shows.
std::string gaps_clause(const AvailabilityRecord& record, TimeUs now_us) {
  const GapSummary gaps = record.gaps_until(now_us);
  const DecidingSpan& last = record.spans_until(now_us).back();
  if (gaps.count == 0) return last.is_start_up ? "is still starting" : "can decide throughout";
  const std::string longest = outage_text(gaps.longest_us);
  if (gaps.count > 1) return concat("cannot decide for up to ", longest, " at a time");
  return concat("cannot decide for ", longest, last.is_gap() ? " so far" : "");
}

/// Says how long requests waited, with a figure of the Metrics tool. It never says that none did, because a
/// request may have lost its server.
std::string waiting_clause(const Run& side, const RunMetrics& metrics) {
  if (metrics.downtime_us == 0) {
    // One of the user's requests can wait long without an outage, while others complete.
    const bool is_slow =
        !metrics.has_clients && metrics.total.max_us > side.scenario().world.election_timeout_us;
    return is_slow ? concat(" (one request takes ", outage_text(metrics.total.max_us), ")") : "";
  }
  // Nothing but the end of the run limits the wait of a single request that is still open at rest.
  const bool is_open = !metrics.has_clients &&
                       metrics.downtime_us > side.simulation().state().downtime.downtime_us(side.now_us());
  return is_open ? concat(" (a request waits for the last ", outage_text(metrics.downtime_us), " of the run)")
                 : concat(" (downtime for clients: ", outage_text(metrics.downtime_us), ")");
}

/// Says what becomes of the side's leader, as the end of a clause.
std::string leader_clause(const Run& side, const RunMetrics& metrics, const AvailabilityRecord& record) {
  if (metrics.outcome == RunOutcome::unstable) return " and keeps changing its leader";
  if (metrics.leader_changes > 1) return concat(" and changes its leader ", metrics.leader_changes, " times");
  const DecidingSpan& last = record.spans_until(metrics.end_us).back();
  if (metrics.leader_changes == 1)
    return last.leader != 0 ? concat(", and ", server_name(side.names(), last.leader), " takes over")
                            : " and changes its leader once";
  return record.gaps_until(metrics.end_us).count == 0 ? " and keeps its leader" : ", but keeps its leader";
}

/// Returns whether there is just one gap, and it lies between the leaders of two configurations.
bool is_gap_between_configurations(const AvailabilityRecord& record, TimeUs now_us) {
  const std::span<const DecidingSpan> spans = record.spans_until(now_us);
  if (record.gaps_until(now_us).count != 1) return false;
  for (size_t i = 1; i + 1 < spans.size(); ++i)
    if (spans[i].is_gap())
      return spans[i - 1].leader != 0 && spans[i + 1].epoch.configuration > spans[i - 1].epoch.configuration;
  return false;
}

/// Says what becomes of one side, without its name: "can decide throughout and keeps its leader".
std::string outcome_clause(const Run& run, const ComparisonOutcome& outcome, size_t side) {
  const Run& own = side_of(run, side);
  const RunMetrics& metrics = outcome.metrics(side);
  const AvailabilityRecord& record = outcome.availability(side);
  if (metrics.outcome == RunOutcome::stuck) {
    const ServerId leader = record.spans_until(run.now_us()).back().leader;
    if (leader == 0) return concat("is ", kStillDown);
    return concat("is ", kStillDown, " for its clients, although ", server_name(own.names(), leader),
                  " leads a quorum");
  }
  return concat(gaps_clause(record, run.now_us()),
                is_gap_between_configurations(record, run.now_us()) ? " while it changes configuration" : "",
                waiting_clause(own, metrics), leader_clause(own, metrics, record));
}

/// Returns the rule that keeps a side from recovering, as the end of a sentence. It may be empty.
std::string cause_clause(const RunMetrics& metrics, const ProgressReport* report) {
  if (metrics.outcome == RunOutcome::recovers || report == nullptr) return "";
  if (report->diagnosis.causes.empty())
    return report->is_certain ? ", because no server reaches a quorum" : "";
  std::string rule = report->diagnosis.causes.front().rule->text;
  rule.pop_back();
  // A name such as PreVote keeps its capital.
  const std::string first_word = rule.substr(0, rule.find(' '));
  if (first_word.substr(1) == ascii_lowercase(first_word.substr(1)))
    rule.replace(0, 1, ascii_lowercase(rule.substr(0, 1)));
  return ", because " + rule;
}

/// Returns "B sends 20 entries and C 19, in 50 ms", or nothing if no server has joined.
std::string transfer_clause(const Run& side) {
  const LogTransfer transfer = measure_log_transfer(side.simulation());
  ServerSet senders = 0;
  for (ServerId id = 1; id <= kMaxServers; ++id)
    if (transfer.entries[id] > 0) senders |= server_bit(id);
  std::string text;
  for (const ServerId id : servers_in(senders)) {
    const std::string name = server_name(side.names(), id);
    const bool is_last = (senders >> 1) < server_bit(id);
    text += text.empty() ? concat(name, is_last ? " alone" : "", " sends ",
                                  quantity(transfer.entries[id], "entry", "entries"))
                         : concat(is_last ? " and " : ", ", name, " ", transfer.entries[id]);
  }
  return text.empty() ? text : concat(text, ", in ", outage_text(transfer.duration_us));
}

}  // namespace

ComparisonOutcome::ComparisonOutcome(const Run& run)
    : inputs_{MeasuredInputs(run), MeasuredInputs(*run.beside())},
      runs_{MeasuredRun(inputs_[0], run.end_us()), MeasuredRun(inputs_[1], run.end_us())} {}

bool ComparisonOutcome::advance(uint64_t max_events) {
  for (const size_t side : {0U, 1U}) {
    while (!has_ended_[side]) {
      has_ended_[side] = !runs_[side].advance(max_events, &availability_[side]);
      if (has_ended_[side]) metrics_[side] = runs_[side].metrics(kDefaultMetricsWindowUs);
      if (max_events != UINT64_MAX) break;
    }
  }
  is_complete_ = has_ended_[0] && has_ended_[1];
  return is_complete_;
}

std::optional<std::string> outcome_headline(const ComparisonOutcome& outcome, size_t side, TimeUs now_us) {
  const RunOutcome ending = outcome.metrics(side).outcome;
  if (ending == RunOutcome::stuck) return concat(capital(kStillDown), ".");
  const AvailabilityRecord& record = outcome.availability(side);
  const GapSummary gaps = record.gaps_until(now_us);
  if (ending != RunOutcome::recovers || gaps.count == 0 || record.spans_until(now_us).back().leader == 0)
    return std::nullopt;
  return gaps.count == 1
             ? concat("Recovered after ", outage_text(gaps.longest_us), ".")
             : concat("Recovered from ", gaps.count, " gaps of up to ", outage_text(gaps.longest_us), ".");
}

std::string compare_outcomes(const Run& run, const ComparisonOutcome& outcome, const SideNames& names,
                             const std::array<const ProgressReport*, 2>& reports) {
  SideNames clauses, causes, transfers;
  for (const size_t side : {0U, 1U}) {
    clauses[side] = outcome_clause(run, outcome, side);
    causes[side] = cause_clause(outcome.metrics(side), reports[side]);
    transfers[side] = transfer_clause(side_of(run, side));
  }
  // The side that fares worse comes last, with its cause.
  const size_t last = outcome.metrics(0).outcome > outcome.metrics(1).outcome ? 0 : 1, first = 1 - last;
  std::string text = clauses[0] == clauses[1] ? concat("Both end alike: each ", clauses[0],
                                                       causes[0] == causes[1] ? causes[0] : "", ".")
                                              : concat(names[first], " ", clauses[first], "; ", names[last],
                                                       " ", clauses[last], causes[last], ".");
  std::string sent;
  for (const size_t side : {0U, 1U})
    if (!transfers[side].empty()) append_item(sent, "; ", "in ", names[side], ", ", transfers[side]);
  if (!sent.empty()) append_sentences(text, concat("New servers get the log: ", sent, "."));
  return text;
}

}  // namespace paxoscope
