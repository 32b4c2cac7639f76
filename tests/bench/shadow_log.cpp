// The heap memory of the shadow log after N settled entries from alternating proposers, without trimming.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "omnipaxos/omnipaxos.h"
#include "tests/bench/heap.h"

namespace {

using namespace paxoscope;

/// Three servers with default settings, whose messages arrive at once.
class AlternatingProposers {
 public:
  AlternatingProposers() {
    for (ServerId id = 1; id <= 3; ++id) {
      std::vector<ServerId> peers = {1, 2, 3};
      std::erase(peers, id);
      omnipaxos::Config config = *omnipaxos::Config::with(1, id, peers, Ballot{1, 0, 1});
      config.explain = false;
      servers_.push_back(*Server::with(config, {{}, {}, MemoryState()}));
    }
  }

  /// Proposes one entry at the next server in turn, and runs until it is decided everywhere.
  void decide(uint64_t entry) {
    benchmark::DoNotOptimize(servers_[entry % servers_.size()].propose_normal(entry));
    do {
      for (const auto& message : std::exchange(in_flight_, {})) servers_[message.to - 1].handle(message);
      for (Server& server : servers_) server.take_outgoing(in_flight_);
    } while (!in_flight_.empty());
  }

  const omnipaxos::Storage<uint64_t>& leader_storage() const { return servers_.front().storage(); }

 private:
  using Server = omnipaxos::OmniPaxos<uint64_t>;

  std::vector<Server> servers_;
  std::vector<Server::MessageType> in_flight_;
};

/// Returns what the allocator hands out for a copy of `log` that shares nothing with it.
size_t heap_bytes(const omnipaxos::AttemptLog& log) {
  const size_t before = test::allocated_bytes();
  omnipaxos::AttemptLog copy;
  log.each(1, log.length() + 1, [&](const omnipaxos::AttemptRun& run) { copy.append(run); });
  return test::allocated_bytes() - before;
}

/// Memory rises and falls with each clean-up, so the figures are peaks over the whole run.
void shadow_log_memory(benchmark::State& state) {
  const auto entries = static_cast<uint64_t>(state.range(0));
  omnipaxos::AttemptLog largest;
  while (state.KeepRunning()) {
    AlternatingProposers cluster;
    for (uint64_t entry = 0; entry < entries; ++entry) {
      cluster.decide(entry);
      const omnipaxos::AttemptLog& attempts = cluster.leader_storage().attempts;
      if (attempts.run_count() > largest.run_count()) largest = attempts;
    }
    state.counters["decided"] = static_cast<double>(cluster.leader_storage().state.values().decided);
  }
  state.counters["peak_runs"] = static_cast<double>(largest.run_count());
  state.counters["peak_bytes"] = static_cast<double>(heap_bytes(largest));
}
BENCHMARK(shadow_log_memory)->Arg(3'000)->Arg(30'000)->Iterations(1);

}  // namespace
