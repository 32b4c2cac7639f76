// Latency and throughput: against figures computed here from the client history, and against the network's
// geometry.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "analysis/metrics/experiment.h"
#include "engine/run/run.h"
#include "tests/lab/calling.h"
#include "tests/required.h"

namespace paxoscope::metrics_test {

constexpr char kCrashScenario[] = R"(title = "Crash"
duration = "2200ms"
[cluster]
servers = 3
first_leader = "A"
[[client]]
server = "A"
timeout = "300ms"
tries = 3
[[client]]
server = "B"
loop = "open"
every = "90ms"
[[step]]
at = "700ms"
do = "crash A"
[[step]]
at = "1500ms"
do = "restart A"
)";

std::unique_ptr<Run> start(const std::string& toml, const RunOptions& options) {
  const Scenario scenario = required(load_scenario(toml, "metrics"));
  return required(Run::create(scenario, options));
}

RunOptions playing(const char* protocol, uint64_t seed = 1) {
  return {protocol, seed, {}};
}

std::vector<MetricsSeries> measure(const Run& run, const ExperimentOptions& options = {}) {
  Experiment experiment(run, options);
  while (experiment.advance(100)) continue;
  return experiment.series();
}

/// Returns the latencies of the operations that completed from `from_us` up to `to_us`, by looking each one
/// up.
std::vector<TimeUs> latencies_between(const History& history, TimeUs from_us, TimeUs to_us,
                                      HistoryEventKind ending = HistoryEventKind::ok) {
  std::vector<TimeUs> latencies;
  for (uint64_t end = 1; end <= history.length(); ++end) {
    const HistoryEvent& reply = history.at(end);
    if (reply.kind != ending || reply.time_us < from_us || reply.time_us >= to_us) continue;
    uint64_t first = 1;
    while (history.at(first).command.client != reply.command.client ||
           history.at(first).command.number != reply.command.number)
      ++first;
    latencies.push_back(reply.time_us - history.at(first).time_us);
  }
  return latencies;
}

/// Returns the least value that at least `percent` percent of the values do not exceed.
TimeUs percentile_by_counting(const std::vector<TimeUs>& values, size_t percent) {
  TimeUs least = values.empty() ? 0 : INT64_MAX;
  for (const TimeUs value : values) {
    const auto within = static_cast<size_t>(
        std::count_if(values.begin(), values.end(), [&](TimeUs other) { return other <= value; }));
    if (100 * within >= percent * values.size()) least = std::min(least, value);
  }
  return least;
}

void check_stats(const LatencyStats& stats, const std::vector<TimeUs>& latencies, TimeUs given_up_us = 0) {
  CHECK(stats.completed == latencies.size());
  CHECK(stats.p50_us == percentile_by_counting(latencies, 50));
  CHECK(stats.p99_us == percentile_by_counting(latencies, 99));
  CHECK(stats.max_us == std::max(given_up_us, percentile_by_counting(latencies, 100)));
}

/// Compares `metrics` with the history of `run`, which has been played to its end.
void check_against_history(const RunMetrics& metrics, const Run& run) {
  for (const MetricsWindow& window : metrics.windows)
    check_stats(window.stats, latencies_between(run.world().history(), window.from_us,
                                                window.to_us + (window.to_us == run.end_us() ? 1 : 0)));
  const History& history = run.world().history();
  check_stats(
      metrics.total, latencies_between(history, 0, INT64_MAX),
      percentile_by_counting(latencies_between(history, 0, INT64_MAX, HistoryEventKind::unknown), 100));
  std::vector<ServerId> leaders;
  for (const MarkRecord& mark : run.timeline().marks)
    if (mark.kind == MarkKind::leader_change && (leaders.empty() || leaders.back() != mark.server))
      leaders.push_back(mark.server);
  CHECK(metrics.leader_changes + 1 == std::max<size_t>(leaders.size(), 1));
  CHECK(metrics.downtime_us == run.simulation().state().downtime.downtime_us(run.end_us()));
}

TEST_CASE("metrics: every protocol's figures agree with its client history") {
  for (const std::string& protocol : known_protocols()) {
    CAPTURE(protocol);
    const auto run = start(kCrashScenario, playing(protocol.c_str()));
    const RunMetrics metrics = measure(*run).at(0).runs.at(0);
    CHECK(run->event() == 0);
    run->run_to_end();
    REQUIRE(metrics.windows.size() == 5);
    CHECK(metrics.windows.back().to_us == 2'200'000);
    CHECK(metrics.total.completed > 0);
    check_against_history(metrics, *run);
    REQUIRE(metrics.faults.size() == 1);
    CHECK(metrics.faults[0].label == "A down");
    CHECK(metrics.faults[0].from_us == 700'000);
    CHECK(metrics.faults[0].to_us == 1'500'000);
  }
}

TEST_CASE("metrics: the first election is downtime only if a fault delays it") {
  const std::string toml =
      "title = 'Start'\nduration = '2s'\n[cluster]\nservers = 3\nelection_timeout = "
      "'300ms'\n[[client]]\nserver = 'A'\ntimeout = '60ms'\n";
  const auto measured = [&](const char* steps) {
    return measure(*start(toml + steps, playing("raft"))).at(0).runs.at(0);
  };
  CHECK(measured("[[step]]\nat = '0s'\ndo = 'loss all 100%'\n[[step]]\nat = '1s'\ndo = 'loss all 0%'\n")
            .downtime_us > 1'000'000);
  CHECK(measured("").downtime_us == 0);
  CHECK(measured("[[step]]\nat = '0s'\ndo = 'partition A|B|C'\n[[step]]\nat = '1s'\ndo = 'heal all'\n")
            .downtime_us > 1'000'000);
  CHECK(measured("[[step]]\nat = '1990ms'\ndo = 'partition A|B|C'\n").outcome == RunOutcome::stuck);
}

TEST_CASE("metrics: a request that timed out shows, also if it was the first") {
  const std::string toml =
      "title = 'Read'\nduration = '3s'\n[cluster]\nservers = 3\nfirst_leader = 'A'\nelection_timeout = "
      "'200ms'\n"
      "[[step]]\nat = '0s'\ndo = 'client add A closed 50ms get 1'\n";
  for (const char* later :
       {"", "[[step]]\nat = '2500ms'\ndo = 'propose A x=1'\n", "[[step]]\nat = '2900ms'\ndo = 'cut B-C'\n"}) {
    CAPTURE(later);
    const MetricsSeries series = measure(*start(toml + later, {"raft", 1, {"R5.noop"}})).at(0);
    CHECK(series.runs.at(0).timeouts > 0);
    CHECK(spread_of(metric_definitions()[3], series.runs).max >= 1'000'000);
    CHECK(series.runs.at(0).downtime_us > 2'000'000);
  }
}

TEST_CASE("metrics: the hand-over to the setup's first leader is no leader change") {
  const std::string toml =
      "title = 'Start'\nduration = '2s'\n[cluster]\nservers = 4\nfirst_leader = 'C'\n[[client]]\nserver = "
      "'D'\ntimeout = '100ms'\n[[step]]\nat = '500ms'\ndo = 'crash A'\n";
  CHECK(measure(*start(toml, playing("vr"))).at(0).runs.at(0).leader_changes == 0);
  // PBFT ignores the setting, so A really leads.
  CHECK(measure(*start(toml, playing("pbft"))).at(0).runs.at(0).leader_changes > 0);
}

TEST_CASE("metrics: latency includes retries, and only completed operations count") {
  History history;
  const auto add = [&](HistoryEventKind kind, uint32_t number, TimeUs time_us) {
    history.add({kind, 1, Command::make(1, number, "x=1"), {}, time_us, 0});
  };
  add(HistoryEventKind::invoked, 1, 100'000);
  add(HistoryEventKind::asked, 1, 400'000);
  add(HistoryEventKind::ok, 1, 500'000);
  add(HistoryEventKind::invoked, 2, 600'000);
  add(HistoryEventKind::failed, 2, 700'000);
  add(HistoryEventKind::invoked, 3, 700'000);
  add(HistoryEventKind::unknown, 3, 900'000);
  add(HistoryEventKind::invoked, 4, 1'248'500);
  add(HistoryEventKind::ok, 4, 1'250'000);
  const MetricsSeries series{"raft", "", {measure_history(history, 1'250'000, 500'000)}};
  CHECK(metrics_csv({&series, 1}) ==
        "time_s,protocol,seed,completed_ops,ops_per_s,p50_ms,p99_ms\n"
        "0.000,raft,0,0,0.000,,\n"
        "0.500,raft,0,1,2.000,400.000,400.000\n"
        "1.000,raft,0,1,4.000,1.500,1.500\n");
}

TEST_CASE(
    "metrics: on fixed latencies, commit latency at the leader is the round trip to its nearest majority") {
  // With A, the nearest majority of five is C (7 ms away) and E (18 ms).
  const std::string toml = R"(title = "Fixed latencies"
duration = "2s"
[cluster]
servers = 5
first_leader = "A"
election_timeout = "400ms"
[network]
latency = "5ms"
[[client]]
server = "A"
[[step]]
at = "0ms"
do = ["latency A-B 45ms", "latency A-C 7ms", "latency A-D 30ms", "latency A-E 18ms"]
)";
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    CAPTURE(std::string(protocol));
    const RunMetrics metrics = measure(*start(toml, playing(protocol))).at(0).runs.at(0);
    CHECK(metrics.leader_changes == 0);
    for (size_t window = 2; window < metrics.windows.size();
         ++window) {  // The first two include the election.
      CHECK(metrics.windows[window].stats.p50_us == 36'000);
      CHECK(metrics.windows[window].stats.p99_us == 36'000);
    }
  }
}

TEST_CASE("metrics: both sides of a comparison repeat the user's actions, with every seed") {
  const auto run = start(kCrashScenario, playing("omnipaxos", 7));
  REQUIRE(run->stand_beside({"raft"}).has_value());
  Experiment before(*run, {});
  run->run_until(1'700'000);
  CHECK(before.matches(*run));
  const TimeUs cut_us = run->now_us();
  REQUIRE(run->perform(*parse_action("partition A|B,C")).has_value());
  CHECK(!before.matches(*run));
  run->seek(0);

  const std::vector<MetricsSeries> series = measure(*run, {kDefaultMetricsWindowUs, 3});
  run->run_to_end();
  REQUIRE(series.size() == 2);
  check_against_history(series[0].runs[0], *run);
  check_against_history(series[1].runs[0], *run->beside());
  for (const MetricsSeries& side : series) {
    REQUIRE(side.runs.size() == 3);
    for (size_t i = 0; i < side.runs.size(); ++i) {
      CHECK(side.runs[i].seed == 7 + i);
      CHECK(side.runs[i].faults.back().label == "Partition");
      CHECK(side.runs[i].faults.back().from_us == cut_us);
    }
  }
}

TEST_CASE("metrics: a summary over seeds has the median and range of the separate runs") {
  const std::vector<RunMetrics> runs =
      measure(*start(kCrashScenario, playing("raft")), {kDefaultMetricsWindowUs, 3}).at(0).runs;
  std::vector<TimeUs> downtimes;
  for (const RunMetrics& metrics : runs) {
    const auto run = start(kCrashScenario, playing("raft", metrics.seed));
    run->run_to_end();
    check_against_history(metrics, *run);
    downtimes.push_back(metrics.downtime_us);
  }
  std::sort(downtimes.begin(), downtimes.end());
  REQUIRE(downtimes[0] < downtimes[2]);
  const MetricSpread spread = spread_of(metric_definitions()[4], runs);
  CHECK(std::vector<TimeUs>{spread.min, spread.median, spread.max} == downtimes);
}

TEST_CASE("metrics: figures are rounded to three digits") {
  CHECK(format_metric(MetricDefinition::Unit::count, 1'234'567) == "1,234,567");
  const std::map<int64_t, std::string> times = {{440, "0.4 ms"},       {9'950, "10 ms"},
                                                {110'400, "110 ms"},   {999'500, "1.00 s"},
                                                {1'126'000, "1.13 s"}, {30'000'000, "30.0 s"}};
  for (const auto& [time_us, expected] : times)
    CHECK(format_metric(MetricDefinition::Unit::latency, time_us) == expected);
}

TEST_CASE("metrics: run --metrics writes the same CSV, and refuses bad options before touching the file") {
  const test::Folder folder;
  const std::string scenario = folder.write("crash.toml", kCrashScenario), csv = folder.file("out.csv");
  const std::string command = "run '" + scenario + "' --protocol omnipaxos --metrics '" + csv + "' ";
  const test::Outcome outcome = test::call(folder, command + "--compare raft --seeds 2 --window 1s --json");
  REQUIRE(outcome.exit == 0);
  const auto run = start(kCrashScenario, playing("omnipaxos"));
  REQUIRE(run->stand_beside({"raft"}).has_value());
  const std::vector<MetricsSeries> series = measure(*run, {1'000'000, 2});
  const std::string expected = metrics_csv(series);
  CHECK(test::lines(expected) == 1 + 2 * 2 * 3);
  CHECK(read_file(csv) == expected);
  CHECK(nlohmann::json::parse(outcome.out)["metrics"][1]["summary"]["operations"]["max"] ==
        std::max(series[1].runs[0].total.completed, series[1].runs[1].total.completed));

  for (const char* bad : {"--seeds 0", "--seeds 1001", "--window 0ms", "--window 1500us",
                          "--window 1ms --seeds 1000", "--compare zab"}) {
    CAPTURE(std::string(bad));
    const test::Outcome refused = test::call(folder, command + bad);
    CHECK(refused.exit == 2);
    CHECK(test::lines(refused.err) == 1);
    CHECK(read_file(csv) == expected);
  }
  CHECK(test::call(folder, "run '" + scenario + "' --metrics '" + scenario + "'").exit == 2);
  CHECK(read_file(scenario) == kCrashScenario);
}

}  // namespace paxoscope::metrics_test
