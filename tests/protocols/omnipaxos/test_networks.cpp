// Every network of three, four and five servers, with one-way links too. If some server has two-way links to
// a majority, one leader emerges and stays, and every server that reaches it is served.
#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "analysis/atlas/networks.h"
#include "swarm/availability_drills.h"
#include "swarm/swarm_faults.h"
#include "tests/effort.h"
#include "tests/simulator/drill_bench.h"
#include "tests/simulator/world_bench.h"
#include "world/optimizations.h"

namespace test_networks {

using namespace paxoscope;
using atlas::all_networks;
using atlas::Network;

ControlledNetwork::Simulation simulation_of(bench::Watched& run) {
  return bench::simulation_of(run.world, run.checker);
}

struct Outcome {
  std::string failure;
  uint32_t leader_changes = 0;
};

/// The seed chooses the servers' names, a lagging log, the disks' speed and textbook mode.
Outcome play(const Network& network, uint64_t seed, bool calm, const SwitchSet& switches = {}) {
  Rng rng(seed);
  std::vector<ServerId> ids(network.servers);
  std::iota(ids.begin(), ids.end(), 1);
  for (size_t i = ids.size(); i > 1; --i) std::swap(ids[i - 1], ids[rng.below(i)]);
  WorldConfig config = bench::small_world(network.servers, ids[0]);
  config.clients = {{.server = ids[rng.below(ids.size())], .think_us = 200'000, .operations = 12}};
  constexpr TimeUs kDiskUs[] = {0, 0, 5'000, 80'000, 250'000};
  config.disk.max_us = kDiskUs[rng.below(std::size(kDiskUs))];
  config.disk.min_us = rng.chance_permille(500) ? config.disk.max_us : config.disk.max_us / 2;
  config.textbook = rng.chance_permille(200);
  config.calm_takeover = calm;

  bench::Watched run(config, switches, seed);
  const auto simulation = simulation_of(run);
  simulation.play_before(bench::kEt * 3 + config.disk.max_us * 4);
  if (rng.chance_permille(500))
    simulation.perform(server_action(ActionKind::isolate, ids[1 + rng.below(ids.size() - 1)]));
  simulation.play_before(run.world.now_us() + rng.between(6 * bench::kEt, 7 * bench::kEt));
  for (uint32_t from = 0; from < network.servers; ++from)
    for (uint32_t to = 0; to < network.servers; ++to)
      if (from != to)
        simulation.perform(link_action(network.is_up(from, to) ? ActionKind::heal : ActionKind::cut,
                                       ids[from], ids[to], true));
  run.mark();
  const std::optional<SwarmFailure> stall = check_service(simulation, set_of(ids));
  return {run.checker.violated() ? run.what() : stall ? stall->text : "", run.changes_since()};
}

TEST_CASE("networks: one leader emerges, stays and serves wherever a server reaches a majority") {
  constexpr size_t kNetworks[] = {36, 752, 45'960};
  for (const uint32_t servers : {3U, 4U, 5U}) {
    const std::vector<Network> networks = all_networks(servers);
    REQUIRE(networks.size() == kNetworks[servers - 3]);
    const uint64_t stride = servers == 3 ? 1 : effort(1, servers == 4 ? 5 : 100, servers == 4 ? 5 : 100);
    uint64_t with_quorum = 0, played = 0;
    uint32_t most_changes = 0;
    for (const Network& network : networks) {
      if (!network.has_quorum() || with_quorum++ % stride != 0) continue;
      for (const bool calm : {false, true}) {
        const Outcome outcome = play(network, network.links, calm);
        CHECK_MESSAGE(outcome.failure.empty(), servers, " servers, links ", network.links, ", calm ", calm,
                      ": ", outcome.failure);
        most_changes = std::max(most_changes, outcome.leader_changes);
      }
      ++played;
    }
    MESSAGE(servers, " servers: ", played, " of ", with_quorum, " networks with a quorum, at most ",
            most_changes, " leader changes");
  }
}

TEST_CASE("networks: the sweep finds the stalls that the rules for one-way links and relays prevent") {
  const std::vector<Network> networks = all_networks(5);
  const auto first_failure = [&](omnipaxos::Switch off) {
    for (size_t position = networks.size() / 2; position < networks.size(); position += 20)
      if (const Network& network = networks[position]; network.has_quorum())
        if (Outcome outcome = play(network, network.links, false, bench::switched_off({off}));
            !outcome.failure.empty())
          return outcome.failure;
    return std::string();
  };
  CHECK(first_failure(omnipaxos::Switch::P9_one_way).find("no leader stayed") != std::string::npos);
  CHECK(first_failure(omnipaxos::Switch::F9_fetch).find("did not complete") != std::string::npos);
}

// Among five servers, the candidate's relay would reach a quorum and outbid it.
TEST_CASE("networks: a candidate that has lost its quorum is served through relays") {
  bench::Watched run(bench::small_world(7, 1));
  run.run_to(3);
  run.act("cut A-G");
  while (run.world.host(7)->facts.promised.owner != 7) REQUIRE(run.step());
  run.act("cut G-B,G-C,G-D,G-E,F-A,F-C,F-D,F-E");
  const std::optional<SwarmFailure> stall =
      check_service(simulation_of(run), set_of(run.world.config().servers));
  CHECK_MESSAGE(!stall, stall.value_or(SwarmFailure{}).text);
  CHECK(run.world.host(1)->facts.leads < run.world.host(7)->facts.promised);

  // Its prepare phase completes while a relayed proposal is under way. The checker sees any that is decided
  // twice.
  run.act("propose G late=1");
  run.act("heal all");
  CHECK_FALSE(check_service(simulation_of(run), set_of(run.world.config().servers)).has_value());
  CHECK(run.what() == "nothing");
}

TEST_CASE("networks: an overtaken leader is served through a relay without explicit rejection too") {
  WorldConfig config = bench::small_world(3, 1);
  config.textbook = true;
  config.optimizations = {{std::string(optimization_id::kRelays), true}};
  bench::Watched run(config);
  run.run_to(3);
  run.act("cut A-B");
  const std::optional<SwarmFailure> stall = check_service(simulation_of(run), set_of(config.servers));
  CHECK_MESSAGE(!stall, stall.value_or(SwarmFailure{}).text);
  CHECK(run.what() == "nothing");
}

}  // namespace test_networks
