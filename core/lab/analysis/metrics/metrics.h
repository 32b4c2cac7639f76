// Latency and throughput as a run's clients experienced them, defined the same way for every protocol.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "analysis/availability/run_outcome.h"
#include "view/client_history.h"

namespace paxoscope {

inline constexpr TimeUs kDefaultMetricsWindowUs = 500'000;

/// The operations that completed in a span of time. An operation's latency runs from its first submission to
/// its reply, retries included. Percentiles use the nearest rank, and are 0 if nothing completed.
struct LatencyStats {
  uint64_t completed = 0;
  TimeUs p50_us = 0;
  TimeUs p99_us = 0;
  TimeUs max_us = 0;
};

/// The time from `from_us` up to, but not including, `to_us`. A run's last window includes its end.
struct MetricsWindow {
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  LatencyStats stats;

  [[nodiscard]] double operations_per_second() const {
    return to_us > from_us ? static_cast<double>(stats.completed) * 1e6 / static_cast<double>(to_us - from_us)
                           : 0;
  }
};

/// A time during which the same faults were in effect.
struct FaultInterval {
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  std::string label;  ///< For example "Partition" or "A down, Packet loss".
};

struct RunMetrics {
  uint64_t seed = 0;
  TimeUs end_us = 0;
  bool truncated = false;  ///< The run reached its limit of events or of client history at `end_us`.
  std::vector<MetricsWindow> windows;
  std::vector<MetricsWindow> plot_windows;  ///< As `windows`, but none is empty merely because it is short.
  std::vector<FaultInterval> faults;
  LatencyStats total;           ///< Its maximum also covers the operations that their clients gave up.
  TimeUs downtime_us = 0;       ///< The longest outage, including the part of one that outlasts the run.
  uint32_t leader_changes = 0;  ///< How often leadership moved to a different server.
  ServerId last_leader = 0;     ///< The last server that was elected, if any.
  uint64_t peer_messages = 0;   ///< The messages that servers sent to each other, apart from heartbeats.
  RunOutcome outcome = RunOutcome::recovers;  ///< Concerns progress only, so it is never `unsafe`.
  bool has_clients = false;                   ///< Without clients, the only operations are single proposals.
  uint64_t timeouts = 0;  ///< How often a client's timeout expired before its request was answered.
};

/// One protocol's results, for consecutive seeds.
struct MetricsSeries {
  std::string protocol;  ///< Its id.
  std::string variant;   ///< What distinguishes it from another series of that protocol; usually empty.
  std::vector<RunMetrics> runs;

  [[nodiscard]] size_t count(RunOutcome outcome) const;
};

/// Returns the windows and totals of a history whose events all lie at or before `end_us`.
RunMetrics measure_history(const History& history, TimeUs end_us, TimeUs window_us);

/// A figure that describes a whole run.
struct MetricDefinition {
  enum class Unit : uint8_t { count, latency, duration, per_operation };
  const char* key;  ///< Its name in JSON and JavaScript.
  const char* name;
  const char* definition;
  /// A latency or a count per operation exists only if an operation completed. Times are in microseconds.
  Unit unit;
  int64_t (*read)(const RunMetrics&);
  bool grows_while_stuck = false;  ///< For a stuck run, the figure is only a lower bound.
};
std::span<const MetricDefinition> metric_definitions();

/// A figure over several runs. With an even number of runs, the median is the lower of the middle two.
struct MetricSpread {
  size_t runs = 0;  ///< How many runs have the figure. If none has, the other fields are 0.
  int64_t median = 0;
  int64_t min = 0;
  int64_t max = 0;
};
MetricSpread spread_of(std::vector<int64_t> values);
MetricSpread spread_of(const MetricDefinition& metric, std::span<const RunMetrics> runs);

/// Returns "4,246", "110 ms" or "1.13 s".
std::string format_metric(MetricDefinition::Unit unit, int64_t value);

/// Returns one row for each window of each run, under the header
/// `time_s,protocol,seed,completed_ops,ops_per_s,p50_ms,p99_ms`.
std::string metrics_csv(std::span<const MetricsSeries> series);

}  // namespace paxoscope
