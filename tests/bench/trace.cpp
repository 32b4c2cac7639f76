// Writing the trace of a run of N simulated seconds: five Raft servers and two clients. The rate in bytes
// should hardly depend on N.
#include "engine/export/trace.h"

#include <benchmark/benchmark.h>

#include <sstream>

#include "base/text.h"
#include "engine/export/diagrams.h"
#include "engine/export/etcd_trace.h"
#include "engine/recording/live_trace.h"

namespace {

using namespace paxoscope;

// Each of these writes a trace in one format, and returns its size in bytes.

size_t event_list_bytes(Run& run) {
  size_t bytes = 0;
  write_trace_lines(run, 0, [&](const std::string& line) { bytes += line.size() + 1; });
  return bytes;
}

size_t live_trace_bytes(Run& run) {
  size_t bytes = 0;
  write_live_trace(run, [&](const std::string& lines) { bytes += lines.size(); });
  return bytes;
}

size_t etcd_trace_bytes(Run& run) {
  std::ostringstream out;
  write_etcd_trace(run, out).value();
  return out.view().size();
}

size_t shiviz_log_bytes(Run& run) {
  return shiviz_log(run).size();
}

void trace_write(benchmark::State& state, size_t (*write)(Run&)) {
  const std::string source = concat("title = 'Busy'\nprotocols = ['raft']\nduration = '", state.range(0),
                                    "s'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n"
                                    "[[client]]\nserver = 'A'\n[[client]]\nserver = 'A'\n");
  const auto run = Run::create(load_scenario(source, "busy.toml").value(), {}).value();
  run->run_to_end();
  size_t bytes = 0;
  for ([[maybe_unused]] auto iteration : state) bytes += write(*run);
  state.SetBytesProcessed(static_cast<int64_t>(bytes));
  state.counters["events"] = static_cast<double>(run->event());
}
BENCHMARK_CAPTURE(trace_write, paxoscope, event_list_bytes)->Arg(3)->Arg(30)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(trace_write, live, live_trace_bytes)->Arg(3)->Arg(30)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(trace_write, etcd, etcd_trace_bytes)->Arg(3)->Arg(30)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(trace_write, shiviz, shiviz_log_bytes)->Arg(3)->Arg(30)->Unit(benchmark::kMillisecond);

}  // namespace
