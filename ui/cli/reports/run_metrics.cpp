#include "ui/cli/reports/run_metrics.h"

#include <algorithm>

#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {
namespace {

bool any_truncated(const MetricsSeries& side) {
  return std::any_of(side.runs.begin(), side.runs.end(), [](const RunMetrics& run) { return run.truncated; });
}

}  // namespace

void print_metrics(std::span<const MetricsSeries> series) {
  for (const MetricsSeries& side : series) {
    const bool many = side.runs.size() > 1;
    say("  metrics for ", side.protocol, side.variant.empty() ? "" : " ", side.variant,
        many ? concat(", median and range of ", side.runs.size(), " seeds:") : ":");
    for (const MetricDefinition& metric : metric_definitions()) {
      const MetricSpread spread = spread_of(metric, side.runs);
      std::string line = concat("    ", metric.name);
      line.resize(20, ' ');
      line += spread.runs == 0 ? "none" : format_metric(metric.unit, spread.median);
      if (many && spread.runs > 0)
        line += concat(" (", format_metric(metric.unit, spread.min), " to ",
                       format_metric(metric.unit, spread.max), ")");
      if (const size_t stuck = side.count(RunOutcome::stuck); stuck > 0 && metric.grows_while_stuck)
        line +=
            concat(", and ", kStillDown, " at the end", many ? concat(" with ", stuck, " of the seeds") : "");
      say(line);
    }
    if (any_truncated(side))
      say("    The measurement ends early, at the limit on events or client operations. Shorten the run with "
          "--until.");
  }
}

Json metrics_json(std::span<const MetricsSeries> series) {
  auto all = Json::array();
  for (const MetricsSeries& side : series) {
    Json json{{"protocol", side.protocol},
              {"variant", side.variant},
              {"seeds", side.runs.size()},
              {"truncated", any_truncated(side)}};
    for (const RunOutcome outcome : {RunOutcome::recovers, RunOutcome::unstable, RunOutcome::stuck})
      json["outcomes"][run_outcome_id(outcome)] = side.count(outcome);
    for (const MetricDefinition& metric : metric_definitions()) {
      const MetricSpread spread = spread_of(metric, side.runs);
      Json& figure = json["summary"][metric.key];
      if (spread.runs > 0) figure = {{"median", spread.median}, {"min", spread.min}, {"max", spread.max}};
    }
    all.push_back(std::move(json));
  }
  return all;
}

}  // namespace paxoscope::command
