#include "analysis/metrics/metrics.h"

#include <algorithm>

#include "analysis/metrics/plot_windows.h"
#include "base/text.h"
#include "engine/run/properties/downtime.h"

namespace paxoscope {
namespace {

LatencyStats latency_stats(std::span<TimeUs> latencies) {
  if (latencies.empty()) return {};
  std::sort(latencies.begin(), latencies.end());
  const auto percentile = [&](size_t percent) {
    return latencies[(latencies.size() * percent + 99) / 100 - 1];
  };
  return {latencies.size(), percentile(50), percentile(99), latencies.back()};
}

/// Completes the statistics of windows that have only their counts. `latencies` is in order of completion.
void add_latencies(std::span<MetricsWindow> windows, std::vector<TimeUs> latencies) {
  size_t first = 0;
  for (MetricsWindow& window : windows) {
    const auto count = static_cast<size_t>(window.stats.completed);
    window.stats = latency_stats({latencies.data() + first, count});
    first += count;
  }
}

/// Writes `value` / 10^`decimals` with exactly that many decimals.
std::string fixed_point(int64_t value, size_t decimals) {
  std::string digits = concat(value);
  if (decimals == 0) return digits;
  if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
  return digits.insert(digits.size() - decimals, ".");
}

int64_t rounded_quotient(int64_t dividend, int64_t divisor) {
  return (dividend + divisor / 2) / divisor;
}

using MetricUnit = MetricDefinition::Unit;

constexpr MetricDefinition kMetricDefinitions[] = {
    {"operations", "Operations",
     "Client operations that completed. No-ops and failed operations do not count.", MetricUnit::count,
     [](const RunMetrics& run) { return static_cast<int64_t>(run.total.completed); }},
    {"p50_us", "Latency p50",
     "The median time from an operation's first submission to its reply, retries included.",
     MetricUnit::latency, [](const RunMetrics& run) -> int64_t { return run.total.p50_us; }},
    {"p99_us", "Latency p99", "99% of the completed operations took at most this long.", MetricUnit::latency,
     [](const RunMetrics& run) -> int64_t { return run.total.p99_us; }},
    {"max_us", "Latency max",
     "The longest time that an operation took, or that a client waited before it gave one up.",
     MetricUnit::latency, [](const RunMetrics& run) -> int64_t { return run.total.max_us; }},
    {"downtime_us", "Downtime", kDowntimeDefinition, MetricUnit::duration,
     [](const RunMetrics& run) -> int64_t { return run.downtime_us; }, true},
    {"timeouts", "Client timeouts", "How often a client's timeout expired before its request was answered.",
     MetricUnit::count, [](const RunMetrics& run) { return static_cast<int64_t>(run.timeouts); }},
    {"leader_changes", "Leader changes", "How often leadership moved to a different server.",
     MetricUnit::count, [](const RunMetrics& run) -> int64_t { return run.leader_changes; }},
    {"messages_per_op", "Messages/op",
     "Messages between servers for each completed operation, rounded. Heartbeats do not count.",
     MetricUnit::per_operation,
     [](const RunMetrics& run) -> int64_t {
       const auto completed = static_cast<int64_t>(run.total.completed);
       return completed == 0 ? 0 : rounded_quotient(static_cast<int64_t>(run.peer_messages), completed);
     }},
};

}  // namespace

size_t MetricsSeries::count(RunOutcome outcome) const {
  return static_cast<size_t>(
      std::count_if(runs.begin(), runs.end(), [&](const RunMetrics& run) { return run.outcome == outcome; }));
}

RunMetrics measure_history(const History& history, TimeUs end_us, TimeUs window_us) {
  RunMetrics metrics;
  metrics.end_us = end_us;
  for (TimeUs from_us = 0; from_us < end_us || from_us == 0; from_us += window_us)
    metrics.windows.push_back({from_us, std::min(from_us + window_us, end_us), {}});

  std::vector<std::vector<TimeUs>> invoked_us;  // By client, then by operation number; -1 if it is not open.
  std::vector<TimeUs> latencies;                // In order of completion.
  std::vector<CompletedOperation> operations;   // In the same order.
  TimeUs longest_in_vain_us = 0;
  for (uint64_t position = 1; position <= history.length(); ++position) {
    const HistoryEvent& event = history.at(position);
    if (invoked_us.size() <= event.command.client) invoked_us.resize(event.command.client + 1);
    std::vector<TimeUs>& of_client = invoked_us[event.command.client];
    if (of_client.size() <= event.command.number) of_client.resize(event.command.number + 1, -1);
    TimeUs& start_us = of_client[event.command.number];
    if (event.kind == HistoryEventKind::invoked) start_us = event.time_us;
    if (event.kind == HistoryEventKind::ok && start_us >= 0) {
      latencies.push_back(event.time_us - start_us);
      operations.push_back({start_us, event.time_us});
      ++metrics.windows[std::min(static_cast<size_t>(event.time_us / window_us), metrics.windows.size() - 1)]
            .stats.completed;
    }
    if (event.kind == HistoryEventKind::unknown && start_us >= 0)
      longest_in_vain_us = std::max(longest_in_vain_us, event.time_us - start_us);
    if (event.ends()) start_us = -1;
  }

  metrics.plot_windows = join_empty_windows(metrics.windows, operations);
  align_with_bursts(metrics.plot_windows, operations);
  include_first_rounds(metrics.plot_windows, operations);
  add_latencies(metrics.windows, latencies);
  add_latencies(metrics.plot_windows, latencies);
  metrics.total = latency_stats({latencies.data(), latencies.size()});
  metrics.total.max_us = std::max(metrics.total.max_us, longest_in_vain_us);
  return metrics;
}

std::span<const MetricDefinition> metric_definitions() {
  return kMetricDefinitions;
}

MetricSpread spread_of(const MetricDefinition& metric, std::span<const RunMetrics> runs) {
  std::vector<int64_t> values;
  const bool needs_operation = metric.unit == MetricUnit::latency || metric.unit == MetricUnit::per_operation;
  for (const RunMetrics& run : runs)
    if (!needs_operation || run.total.completed > 0 || metric.read(run) > 0)
      values.push_back(metric.read(run));
  return spread_of(std::move(values));
}

MetricSpread spread_of(std::vector<int64_t> values) {
  if (values.empty()) return {};
  std::sort(values.begin(), values.end());
  return {values.size(), values[(values.size() - 1) / 2], values.front(), values.back()};
}

std::string format_metric(MetricDefinition::Unit unit, int64_t value) {
  if (unit == MetricUnit::count || unit == MetricUnit::per_operation) {
    std::string digits = concat(value);
    for (size_t end = digits.size(); end > 3; end -= 3) digits.insert(end - 3, ",");
    return digits;
  }
  if (value == 0) return "0 ms";
  if (value < 9'950) return fixed_point(rounded_quotient(value, 100), 1) + " ms";
  if (value < 999'500) return concat(rounded_quotient(value, 1'000), " ms");
  if (value < 9'995'000) return fixed_point(rounded_quotient(value, 10'000), 2) + " s";
  return fixed_point(rounded_quotient(value, 100'000), 1) + " s";
}

std::string metrics_csv(std::span<const MetricsSeries> series) {
  std::string csv = "time_s,protocol,seed,completed_ops,ops_per_s,p50_ms,p99_ms\n";
  for (const MetricsSeries& side : series) {
    // Ids of protocols and rules contain nothing that needs quoting.
    const std::string name = side.variant.empty() ? side.protocol : concat(side.protocol, " ", side.variant);
    for (const RunMetrics& run : side.runs) {
      for (const auto& [from_us, to_us, stats] : run.windows) {
        const int64_t rate =
            to_us > from_us
                ? rounded_quotient(static_cast<int64_t>(stats.completed) * 1'000'000'000, to_us - from_us)
                : 0;
        csv += concat(fixed_point(from_us / 1'000, 3), ",", name, ",", run.seed, ",", stats.completed, ",",
                      fixed_point(rate, 3));
        csv += stats.completed == 0
                   ? ",,\n"
                   : concat(",", fixed_point(stats.p50_us, 3), ",", fixed_point(stats.p99_us, 3), "\n");
      }
    }
  }
  return csv;
}

}  // namespace paxoscope
