// Opening and seeking in a recording of N events: three Raft servers that replicate one client write after
// another.
#include "engine/recording/recording.h"

#include <benchmark/benchmark.h>

#include <array>

#include "base/text.h"
#include "tests/bench/heap.h"

namespace {

using namespace paxoscope;

constexpr int64_t kLinesPerWrite = 13;

/// Returns one file per server, with about `events` lines in all, in which every check has work to do.
std::vector<NamedText> replication_traces(int64_t events) {
  std::vector<NamedText> files;
  for (int id = 1; id <= 3; ++id)
    files.push_back(
        {concat(id, ".jsonl"),
         concat(R"({"trace":1,"protocol":"raft","clock":"c","complete":true,"server":)", id, "}\n")});
  std::array<int64_t, 4> counts{};
  int64_t written = 0;
  const auto line = [&](size_t server, const std::string& rest) {
    files[server - 1].text += concat("{\"s\":", server, ",\"n\":", ++counts[server],
                                     ",\"t\":", 100 * ++written, ",\"k\":", rest, "}\n");
  };
  for (int64_t index = 1; index <= events / kLinesPerWrite; ++index) {
    const int64_t term = 1 + index / 100;
    const std::string entry =
        concat(R"("state","promised":)", term, R"(,"first":)", index, R"(,"entries":[{"label":"x=)", index,
               R"(","epoch":)", term, R"(}],"decided":)", index - 1, R"(,"disk_length":)", index);
    line(1, concat(R"("ask","client":1,"op":)", index, R"(,"f":"put","key":"x","value":)", index));
    line(1, entry + R"(,"role":"leader")");
    for (size_t follower = 2; follower <= 3; ++follower) {
      const std::string request =
          concat(R"(,"m":"1.)", follower, ".", index, R"(","name":"AppendEntries","epoch":)", term);
      const std::string reply =
          concat(R"(,"m":")", follower, ".1.", index, R"(","name":"AppendEntries reply","epoch":)", term);
      line(1, concat(R"("send","to":)", follower, request));
      line(follower, R"("receive","from":1)" + request);
      line(follower, entry);
      line(follower, concat(R"("send","to":1,"acks":)", index, reply));
      line(1, concat(R"("receive","from":)", follower, reply));
    }
    line(1, concat(R"("answer","op":)", index));
  }
  return files;
}

double heap_in_use() {
  return static_cast<double>(test::allocated_bytes());
}

void recording_open(benchmark::State& state) {
  const std::vector<NamedText> files = replication_traces(state.range(0));
  for ([[maybe_unused]] auto iteration : state) {
    const double before = heap_in_use();
    const auto recording = Recording::open(files);
    if (!recording) return state.SkipWithError(recording.error().text.c_str());
    state.counters["bytes_per_event"] =
        (heap_in_use() - before) / static_cast<double>((*recording)->last_event());
  }
}
BENCHMARK(recording_open)->Arg(20'000)->Arg(200'000)->Unit(benchmark::kMillisecond);

/// Jumps to a distant event and describes it, as a frame does while the user scrubs.
void recording_seek(benchmark::State& state) {
  const auto recording = std::move(*Recording::open(replication_traces(state.range(0))));
  for ([[maybe_unused]] auto iteration : state) {
    recording->seek((recording->event() + 77'773) % recording->last_event());
    benchmark::DoNotOptimize(recording->observe({1 + recording->event() / kLinesPerWrite, 32}));
  }
}
BENCHMARK(recording_seek)->Arg(20'000)->Arg(200'000)->Unit(benchmark::kMillisecond);

}  // namespace
