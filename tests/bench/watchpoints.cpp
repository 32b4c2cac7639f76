// Searches through all 100,000 events of a busy run, for something that happens only near its start.
#include <benchmark/benchmark.h>

#include "engine/run/run.h"

namespace {

constexpr char kBusyCluster[] =
    "title = 'Busy'\nduration = '600s'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n[[client]]\nserver = "
    "'A'\nthink = '5ms'\n";

void watchpoint_search(benchmark::State& state, const char* text) {
  constexpr uint64_t kEvents = 100'000;
  const auto run =
      paxoscope::Run::create(paxoscope::load_scenario(kBusyCluster, "busy.toml").value(), {}).value();
  const paxoscope::Stop stop = paxoscope::parse_stop(text).value();
  run->seek(kEvents);
  if (run->event() != kEvents) return state.SkipWithError("the run ends too early");
  for ([[maybe_unused]] auto iteration : state)
    state.counters["events"] = static_cast<double>(kEvents - run->find(stop, true).value_or(0));
}
BENCHMARK_CAPTURE(watchpoint_search, variable, "watch A promisedRnd")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(watchpoint_search, entry, "watch A entry 1")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(watchpoint_search, future, "watch A future k1#1")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(watchpoint_search, condition, "when decided B 1")->Unit(benchmark::kMillisecond);

}  // namespace
