// The windows of the Metrics plots: empty during an outage, and only then.
#include <doctest/doctest.h>

#include "analysis/metrics/experiment.h"
#include "tests/lab/faults/scripted_run.h"

namespace test_plot_windows {

using namespace paxoscope;
using scripted_run::step_at;

namespace {

RunMetrics measured(std::string_view latency, std::string_view think, int clients,
                    const std::string& steps = "") {
  std::string toml =
      concat("duration = \"20s\"\n[cluster]\nfirst_leader = \"A\"\nelection_timeout = \"10s\"\n",
             "[network]\nlatency = \"", latency, "\"\n");
  for (int i = 0; i < clients; ++i)
    toml += concat("[[client]]\nserver = \"A\"\ntimeout = \"20s\"\nthink = \"", think, "\"\n");
  Experiment experiment(*scripted_run::play(toml + steps, "raft"), {});
  experiment.finish();
  return experiment.series().front().runs.front();
}

/// Returns the total length of the empty windows after the first operation has completed.
TimeUs empty_us(const std::vector<MetricsWindow>& windows) {
  TimeUs total_us = 0;
  bool started = false;
  for (const MetricsWindow& window : windows) {
    started = started || window.stats.completed > 0;
    if (started && window.stats.completed == 0) total_us += window.to_us - window.from_us;
  }
  return total_us;
}

void check_covers_run(const RunMetrics& metrics) {
  TimeUs time_us = 0;
  uint64_t completed = 0;
  for (const MetricsWindow& window : metrics.plot_windows) {
    CHECK(window.from_us == time_us);
    time_us = window.to_us;
    completed += window.stats.completed;
  }
  CHECK(time_us == metrics.end_us);
  CHECK(completed == metrics.total.completed);
}

}  // namespace

TEST_SUITE("plot windows") {
  TEST_CASE("slow commits and long think times leave no window empty") {
    const std::string slower = step_at("6s", {"latency all 400ms"}) + step_at("14s", {"latency all 10ms"});
    for (const RunMetrics& metrics :
         {measured("310ms", "1ms", 1), measured("310ms", "10ms", 4), measured("900ms", "1ms", 2),
          measured("10ms", "1300ms", 1), measured("10ms", "10ms", 2, slower)}) {
      CHECK(empty_us(metrics.windows) > 0);
      CHECK(empty_us(metrics.plot_windows) == 0);
      check_covers_run(metrics);
    }
  }

  TEST_CASE("clients that work in rounds have a level throughput") {
    for (const int clients : {1, 4}) {
      const RunMetrics metrics = measured("85ms", "10ms", clients);
      check_covers_run(metrics);
      const double steady = clients / 0.18;
      for (size_t i = 2; i + 1 < metrics.plot_windows.size(); ++i)
        CHECK(metrics.plot_windows[i].operations_per_second() == doctest::Approx(steady).epsilon(0.03));
    }
  }

  TEST_CASE("no window shows more than the clients can do, wherever an outage ends") {
    for (int end_ms = 11'000; end_ms < 11'500; end_ms += 60) {
      const RunMetrics metrics = measured(
          "215ms", "10ms", 1,
          step_at("8s", {"pause B", "pause C"}) + step_at(concat(end_ms, "ms"), {"resume B", "resume C"}));
      check_covers_run(metrics);
      for (const MetricsWindow& window : metrics.plot_windows)
        CHECK(window.operations_per_second() <= 1.01 / 0.44);
    }
  }

  TEST_CASE("an outage stays empty, among slow commits and at the end of the run too") {
    const std::string outage = step_at("8s", {"pause B", "pause C"});
    for (const char* latency : {"10ms", "310ms"}) {
      const RunMetrics passing =
          measured(latency, "10ms", 3, outage + step_at("11s", {"resume B", "resume C"}));
      CHECK(empty_us(passing.plot_windows) >= 2'000'000);
      CHECK(empty_us(passing.plot_windows) <= 4'000'000);
      check_covers_run(passing);
      CHECK(empty_us(measured(latency, "10ms", 3, outage).plot_windows) >= 11'500'000);
    }
  }
}

}  // namespace test_plot_windows
