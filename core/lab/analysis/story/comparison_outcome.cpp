#include "analysis/story/comparison_outcome.h"

#include <algorithm>

#include "analysis/causes/leader_history.h"
#include "analysis/metrics/log_transfer.h"
#include "analysis/story/comparison_story.h"
#include "analysis/story/phrases.h"
#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

std::string outage_text(TimeUs time_us) {
  return format_metric(MetricDefinition::Unit::duration, time_us);
}

/// Says what becomes of one side, without its name: "has no downtime and keeps its leader".
std::string outcome_clause(const Run& side, const RunMetrics& metrics) {
  if (metrics.outcome == RunOutcome::stuck) return concat("is ", kStillDown);
  LeaderHistory history(side.simulation());
  TimeUs gap_us = 0;
  ServerId leader = 0;
  bool is_reconfigured = false;
  for (const LeaderChange& change : history.changes()) {
    if (change.previous != 0) gap_us = std::max(gap_us, change.gap_us);
    leader = change.leader;
    is_reconfigured = change.cause == LeaderChange::Cause::reconfiguration;
  }
  const char* at_most = metrics.leader_changes > 1 ? "up to " : "";
  std::string outage = "has no downtime";
  if (metrics.downtime_us > 0) {
    // Nothing but the end of the run limits the wait of a single request that is still open at rest.
    const bool is_open = !metrics.has_clients &&
                         metrics.downtime_us > side.simulation().state().downtime.downtime_us(side.now_us());
    outage = concat(metrics.has_clients ? "keeps clients waiting for "
                    : is_open           ? "leaves a request waiting for the last "
                                        : "keeps a request waiting for ",
                    is_open ? "" : at_most, outage_text(metrics.downtime_us), is_open ? " of the run" : "");
  } else if (gap_us > 0 && metrics.leader_changes > 0) {
    outage = concat("keeps no request waiting, but cannot decide for ", at_most, outage_text(gap_us));
  }
  if (metrics.outcome == RunOutcome::unstable) return outage + " and keeps changing its leader";
  if (metrics.leader_changes > 1)
    return concat(outage, " and changes its leader ", metrics.leader_changes, " times");
  if (metrics.leader_changes == 1)
    return concat(outage, ", and ", server_name(side.names(), leader), " takes over");
  return outage + (is_reconfigured && metrics.has_clients && metrics.downtime_us > 0
                       ? " while its new configuration holds an election, but keeps its leader"
                       : " and keeps its leader");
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
      has_ended_[side] = !runs_[side].advance(max_events);
      if (has_ended_[side]) metrics_[side] = runs_[side].metrics(kDefaultMetricsWindowUs);
      if (max_events != UINT64_MAX) break;
    }
  }
  is_complete_ = has_ended_[0] && has_ended_[1];
  return is_complete_;
}

std::string compare_outcomes(const Run& run, const ComparisonOutcome& outcome, const SideNames& names,
                             const std::array<const ProgressReport*, 2>& reports) {
  SideNames clauses, causes, transfers;
  for (const size_t side : {0U, 1U}) {
    clauses[side] = outcome_clause(side_of(run, side), outcome.metrics(side));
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
