#include "swarm/byzantine_case.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "swarm/server_variation.h"
#include "swarm/swarm_faults.h"

namespace paxoscope {

namespace {

constexpr size_t kMaxFaultsOfOneKind = 12;

/// The faults that need no liar.
constexpr std::array kBenignFaults = {FaultKind::cut_link,   FaultKind::cut_one_way, FaultKind::isolate,
                                      FaultKind::partition,  FaultKind::crash,       FaultKind::pause,
                                      FaultKind::clog,       FaultKind::lose,        FaultKind::repeat,
                                      FaultKind::clock_rate, FaultKind::fire_timer,  FaultKind::propose,
                                      FaultKind::late_copy,  FaultKind::hold_back,   FaultKind::drop};

constexpr std::array kLiarFaults = {FaultKind::standing_lie,   FaultKind::single_lie, FaultKind::withhold,
                                    FaultKind::twin_partition, FaultKind::twin_links, FaultKind::liar_forgets,
                                    FaultKind::false_alarm};

/// A fault that a profile turns on in every seed, and makes more frequent.
struct FavouredFault {
  std::string_view profile;
  FaultKind kind;
};
constexpr std::array<FavouredFault, 9> kFavouredFaults = {{{"late-copies", FaultKind::late_copy},
                                                           {"slow-disk", FaultKind::crash},
                                                           {"lying-disks", FaultKind::crash},
                                                           {"lying-disks", FaultKind::disk_lies},
                                                           {"elections", FaultKind::fire_timer},
                                                           {"elections", FaultKind::isolate},
                                                           {"proposals", FaultKind::propose},
                                                           {"compaction", FaultKind::isolate},
                                                           {"compaction", FaultKind::propose}}};

void mark_liars(ServerSet liars, SwarmCase& drawn) {
  std::erase_if(drawn.script,
                [](const TimedAction& timed) { return timed.action.kind == ActionKind::mark_byzantine; });
  auto position = drawn.script.begin();
  for (const ServerId liar : servers_in(liars))
    position = drawn.script.insert(position, {0, server_action(ActionKind::mark_byzantine, liar)}) + 1;
}

class ByzantineDrawer {
 public:
  ByzantineDrawer(uint64_t seed, std::string_view profile, const DrawOptions& options)
      : rng_(seed ^ 0x62797a616e74696eull), profile_(profile), options_(options) {
    drawn_.seed = seed;
    drawn_.byzantine = true;
    drawn_.servers_per_liar = options.kind->servers_per_liar;
  }

  Result<SwarmCase> draw() {
    if (const Result<void> cluster = draw_cluster(); !cluster) return tl::unexpected<Error>(cluster.error());
    draw_timing();
    draw_network();
    if (options_.signs_messages && options_.kind->has_checkpoints) draw_checkpoints();
    draw_clients();
    draw_faults();
    drawn_.heal_draw = rng_.next();
    // Unequal disks would make every attack on views wait for writes, so fewer seeds have them.
    if (chance(500)) vary_servers(drawn_.seed, options_, drawn_.world);
    return std::move(drawn_);
  }

 private:
  bool chance(uint32_t permille) { return rng_.chance_permille(permille); }
  uint32_t server_count() const { return static_cast<uint32_t>(drawn_.world.servers.size()); }
  ServerId any_server() { return static_cast<ServerId>(1 + rng_.below(server_count())); }

  Result<void> draw_cluster() {
    const uint32_t smallest = drawn_.servers_per_liar + 1;
    const uint32_t for_two_liars = smallest + drawn_.servers_per_liar;
    const std::array signing_sizes = {smallest, smallest,     smallest,      smallest,
                                      smallest, smallest + 1, for_two_liars, for_two_liars};
    static constexpr std::array<uint32_t, 8> kOtherSizes = {3, 3, 3, 3, 4, 5, 5, 5};
    uint32_t servers = (options_.signs_messages ? signing_sizes : kOtherSizes)[rng_.below(8)];
    const auto tolerated = [&] {
      return options_.signs_messages ? tolerated_liars(servers, drawn_.servers_per_liar) : 0;
    };
    if (options_.servers != 0) servers = options_.servers;
    // A fixed number of liars may need a larger cluster than was drawn.
    while (options_.servers == 0 && options_.liars && servers < kMaxServers &&
           options_.liars->resolve(tolerated()) >= servers)
      ++servers;
    for (ServerId id = 1; id <= servers; ++id) drawn_.world.servers.push_back(id);

    uint32_t count = chance(850) ? tolerated() : static_cast<uint32_t>(rng_.below(tolerated() + 1));
    if (options_.liars) count = options_.liars->resolve(tolerated());
    if (count >= servers)
      return fail(concat("with ", quantity(count, "liar"), " among ", quantity(servers, "server"),
                         ", no server is correct; lower --liars or raise --servers"));
    // The first two servers lead first, and a leader has the most to lie about.
    while (count_of(liars_) < count)
      liars_ |= server_bit(chance(500) ? static_cast<ServerId>(1 + rng_.below(2)) : any_server());
    mark_liars(liars_, drawn_);
    // Fewer servers tolerate no liar, so a failure there would say little about the protocol.
    if (options_.signs_messages) drawn_.min_servers = smallest;
    drawn_.liveness = options_.signs_messages && count <= tolerated();
    return {};
  }

  void draw_timing() {
    WorldConfig& world = drawn_.world;
    const TimeUs latency_us = draw_log(rng_, 4'000, 32'000);
    world.latency = {latency_us * rng_.between(10, 100) / 100, latency_us};
    const bool slow_disks = profile_ == "slow-disk" || profile_ == "lying-disks";
    if (slow_disks || chance(250)) {
      world.disk.max_us = draw_log(rng_, latency_us / 4, latency_us * (slow_disks ? 8 : 3));
      world.disk.min_us = world.disk.max_us * rng_.between(0, 100) / 100;
      world.disk.torn = chance(300);
    }
    // The shortest timeouts expire before a request can complete, so progress depends on their doubling.
    world.election_timeout_us = (latency_us + world.disk.max_us) * rng_.between(30, 160) / 10;
    world.resend_us = world.election_timeout_us * rng_.between(5, 40) / 10;
    drawn_.faults_end_us = world.election_timeout_us * rng_.between(8, 32);
  }

  void draw_network() {
    WorldConfig& world = drawn_.world;
    if (chance(300)) world.loss_permille = static_cast<uint32_t>(draw_log(rng_, 2, 200));
    if (chance(300)) world.duplication_permille = static_cast<uint32_t>(draw_log(rng_, 2, 200));
    world.datagram = chance(500);
  }

  void draw_checkpoints() {
    if (profile_ != "compaction" && chance(400)) return;
    ByzantineOptions& byzantine = drawn_.world.byzantine;
    byzantine.checkpoint_interval = static_cast<uint32_t>(rng_.between(1, 3));
    byzantine.window = byzantine.checkpoint_interval * static_cast<uint32_t>(rng_.between(1, 3));
  }

  /// Clients share few keys, so that a lost or reordered write shows in a later read.
  void draw_clients() {
    const TimeUs timeout_us = drawn_.world.election_timeout_us;
    drawn_.quiet = chance(500);
    for (int64_t left = rng_.between(1, profile_ == "proposals" ? 6 : 3); left > 0; --left) {
      ClientConfig& client = drawn_.world.clients.emplace_back();
      client.server = chance(600) ? 1 : any_server();
      client.start_us = rng_.between(1'000, timeout_us * 2);
      client.think_us = draw_log(rng_, timeout_us / 8, timeout_us * 4);
      client.timeout_us = draw_log(rng_, timeout_us, timeout_us * 4);
      // A signing client retries for ever in any case.
      if (!options_.signs_messages) client.tries = 3;
      client.keys = static_cast<uint32_t>(rng_.between(1, 2));
      client.mix = options_.registers ? OperationMix{2, 2} : OperationMix{3, 3, 1, 2, 1};
      if (drawn_.quiet) client.operations = static_cast<uint32_t>(rng_.between(1, 10));
    }
  }

  void draw_faults() {
    // Most seeds have few benign faults, so that requests commit and the liars have something to attack.
    const uint32_t benign_share = chance(600) ? 350 : 1000;
    for (const FaultKind kind : kBenignFaults) draw_times(kind, benign_share);
    if (drawn_.world.disk.max_us != 0)
      for (const FaultKind kind : {FaultKind::disk_full, FaultKind::disk_lies})
        draw_times(kind, benign_share);
    if (liars_ != 0)
      for (const FaultKind kind : kLiarFaults) draw_times(kind, 1000);
    if (options_.signs_messages && uses_certificates(*options_.kind)) {
      // Before the first request, every index is still contested.
      if (chance(600)) drawn_.faults.push_back({1, FaultKind::attack_views, rng_.next()});
      draw_times(FaultKind::attack_views, 1000);
    }
    std::stable_sort(drawn_.faults.begin(), drawn_.faults.end(),
                     [](const Fault& a, const Fault& b) { return a.at_us < b.at_us; });
  }

  void draw_times(FaultKind kind, uint32_t share_permille) {
    const FaultInfo& info = fault_info(kind);
    const bool favoured =
        std::any_of(kFavouredFaults.begin(), kFavouredFaults.end(),
                    [&](const FavouredFault& one) { return one.profile == profile_ && one.kind == kind; });
    if (!chance(info.on_permille * share_permille / 1000) && !favoured) return;
    const TimeUs mean_us =
        draw_log(rng_, info.shortest, info.longest) * drawn_.world.election_timeout_us / (favoured ? 20 : 10);
    size_t left = kMaxFaultsOfOneKind;
    for (TimeUs at_us = 1 + rng_.between(0, mean_us); at_us < drawn_.faults_end_us && left > 0; --left) {
      drawn_.faults.push_back({at_us, kind, rng_.next()});
      at_us += 1 + rng_.between(0, mean_us * 2);
    }
  }

  Rng rng_;
  std::string_view profile_;
  const DrawOptions& options_;
  ServerSet liars_ = 0;
  SwarmCase drawn_;
};

SwarmCase with_cluster(SwarmCase drawn, uint32_t servers, ServerSet liars) {
  drawn.world.servers.resize(servers);
  for (ClientConfig& client : drawn.world.clients)
    if (client.server > servers) client.server = 1;
  mark_liars(liars, drawn);
  return drawn;
}

}  // namespace

Result<SwarmCase> draw_byzantine_case(uint64_t seed, std::string_view profile, const DrawOptions& options) {
  return ByzantineDrawer(seed, profile, options).draw();
}

ServerSet liars_of(const SwarmCase& drawn) {
  ServerSet liars = 0;
  for (const TimedAction& timed : drawn.script)
    if (timed.action.kind == ActionKind::mark_byzantine) liars |= server_bit(timed.action.a);
  return liars;
}

std::vector<SwarmCase> smaller_byzantine_clusters(const SwarmCase& drawn) {
  const auto servers = static_cast<uint32_t>(drawn.world.servers.size());
  const ServerSet liars = liars_of(drawn);
  const uint32_t excess =
      count_of(liars) - std::min(count_of(liars), tolerated_liars(servers, drawn.servers_per_liar));
  std::vector<SwarmCase> variants;
  for (uint32_t fewer = drawn.min_servers; fewer < servers; ++fewer) {
    const uint32_t count =
        std::min({count_of(liars), tolerated_liars(fewer, drawn.servers_per_liar) + excess, fewer - 1});
    const ServerSet first_servers = (ServerSet{1} << count) - 1;
    const ServerSet remaining = liars & ((ServerSet{1} << fewer) - 1);
    if (count_of(remaining) <= count) variants.push_back(with_cluster(drawn, fewer, remaining));
    for (const ServerSet moved : {first_servers, first_servers << 1})
      if (moved != remaining) variants.push_back(with_cluster(drawn, fewer, moved));
  }
  for (const ServerId liar : servers_in(liars))
    variants.push_back(with_cluster(drawn, servers, liars & ~server_bit(liar)));
  return variants;
}

}  // namespace paxoscope
