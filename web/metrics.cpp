// Engine::metrics: the results of an experiment as plain JavaScript values.
#include "analysis/metrics/metrics.h"

#include <cmath>

#include "analysis/metrics/experiment.h"
#include "base/text.h"
#include "web/engine.h"
#include "web/values.h"

namespace paxoscope::web {
namespace {

using emscripten::val;

val interval_value(TimeUs from_us, TimeUs to_us) {
  val object = val::object();
  object.set("from_us", static_cast<double>(from_us));
  object.set("to_us", static_cast<double>(to_us));
  return object;
}

val window_value(const MetricsWindow& window) {
  const auto latency = [&](TimeUs value) {
    return window.stats.completed == 0 ? val::null() : val(static_cast<double>(value));
  };
  val object = interval_value(window.from_us, window.to_us);
  object.set("operations", static_cast<double>(window.stats.completed));
  object.set("ops_per_s", window.operations_per_second());
  object.set("p50_us", latency(window.stats.p50_us));
  object.set("p99_us", latency(window.stats.p99_us));
  return object;
}

val fault_value(const FaultInterval& fault) {
  val object = interval_value(fault.from_us, fault.to_us);
  object.set("label", fault.label);
  return object;
}

val run_value(const RunMetrics& run) {
  val object = val::object();
  object.set("seed", concat(run.seed));
  object.set("end_us", static_cast<double>(run.end_us));
  object.set("truncated", run.truncated);
  object.set("outcome", std::string(run_outcome_id(run.outcome)));
  for (const MetricDefinition& metric : metric_definitions()) {
    const MetricSpread spread = spread_of(metric, {&run, 1});
    object.set(metric.key, spread.runs == 0 ? val::null() : val(static_cast<double>(spread.median)));
  }
  object.set("windows", list(run.windows, window_value));
  object.set("faults", list(run.faults, fault_value));
  return object;
}

val spread_value(const MetricSpread& spread) {
  if (spread.runs == 0) return val::null();
  val object = val::object();
  object.set("median", static_cast<double>(spread.median));
  object.set("min", static_cast<double>(spread.min));
  object.set("max", static_cast<double>(spread.max));
  return object;
}

val series_value(const MetricsSeries& series) {
  val summary = val::object();
  for (const MetricDefinition& metric : metric_definitions())
    summary.set(metric.key, spread_value(spread_of(metric, series.runs)));
  val object = val::object();
  object.set("protocol", series.protocol);
  object.set("variant", series.variant);
  object.set("summary", summary);
  object.set("runs", list(series.runs, run_value));
  return object;
}

/// Returns 0, which no option accepts, for anything but a whole number from 1 to `limit`.
int64_t whole_number(double number, double limit) {
  return number >= 1 && number <= limit && std::floor(number) == number ? static_cast<int64_t>(number) : 0;
}

}  // namespace

val Engine::metrics(double window_us, double seeds) {
  if (run() == nullptr) return error_value("No scenario is loaded.");
  const ExperimentOptions options{whole_number(window_us, 1e15),
                                  static_cast<uint32_t>(whole_number(seeds, kMaxMetricsSeeds))};
  if (const auto valid = check_experiment_options(*run(), options); !valid)
    return error_value(concat("Cannot measure the run: ", valid.error().text, "."));
  Experiment experiment(*run(), options);
  experiment.finish();
  val result = val::object();
  result.set("series", list(experiment.series(), series_value));
  result.set("csv", metrics_csv(experiment.series()));
  return result;
}

}  // namespace paxoscope::web
