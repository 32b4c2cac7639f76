#include "swarm/swarm_case.h"

#include <algorithm>

#include "base/text.h"
#include "replica/textbook.h"
#include "swarm/byzantine_case.h"
#include "swarm/server_variation.h"
#include "view/describe_text.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {

namespace {

constexpr size_t kMaxFaults = 400;
constexpr size_t kMaxSwarmServers = 8;
constexpr TimeUs kMinTimerUs = 5'000;
constexpr TimeUs kMinLatencyUs = 100;
constexpr TimeUs kElectionSteps = 8;  // a timeout in steps of an election: with fewer, two candidates meet again and again
constexpr uint32_t kWorstDriftPermille = 223;  // a clock a tenth too fast beside one a tenth too slow

enum class Bias : uint8_t { none, lying_disks, late_copies, slow_disk, elections, proposals, reconfigurations, compaction, optimizations };

struct ProfileRow {
  SwarmProfile profile;
  Bias bias;
};
constexpr ProfileRow kProfiles[] = {
    {{"default", "a mix of all fault types"}, Bias::none},
    {{"late-copies", "many messages are duplicated, and the duplicates arrive much later"}, Bias::late_copies},
    {{"slow-disk", "disks are slower than the network, and servers crash often"}, Bias::slow_disk},
    {{"elections", "frequent leader changes"}, Bias::elections},
    {{"proposals", "many proposals are sent to followers"}, Bias::proposals},
    {{"lying-disks", "disks acknowledge writes without persisting them, so a crash can lose promises and decided entries",
      false},
     Bias::lying_disks},
    {{"reconfigurations", "frequent membership changes"}, Bias::reconfigurations},
    {{"compaction", "frequent log compaction, with or without snapshots; lagging servers receive delta snapshots"}, Bias::compaction},
    {{"optimizations", "the default faults, with a random subset of the protocol's optimizations for each seed"}, Bias::optimizations},
};

class Drawer {
 public:
  Drawer(uint64_t seed, Bias bias, const DrawOptions& options)
      : rng_(seed), own_rng_(~seed), client_rng_(seed ^ 0x636c69656e747321ull), read_rng_(seed ^ 0x72656164732e2e2eull), lead_rng_(seed ^ 0x6465706f73656421ull), role_rng_(seed ^ 0x726f6c6573206f66ull), bias_(bias), options_(options) {
    drawn_.seed = seed;
  }

  SwarmCase draw() {
    draw_cluster();
    draw_timing();
    draw_network();
    draw_clients();
    draw_faults();
    drawn_.heal_draw = rng_.next();
    draw_log_options();
    if (!options_.registers && !options_.fixed_members) draw_configurations();
    draw_disk_order();
    for (ClientConfig& client : world().clients) draw_operations(client);
    world().resubmit = !client_rng_.chance_permille(350);
    world().relay = !client_rng_.chance_permille(300);
    world().reads = static_cast<ReadPath>(read_rng_.below(3));
    world().clock_drift_permille = kWorstDriftPermille;
    if (options_.depositions) draw_depositions();
    if (options_.short_messages) {
      draw_short_messages();
      world().empty_probes = lead_rng_.chance_permille(300);
    }
    if (options_.majorities) world().read_quorum = world().write_quorum = 0;
    if (options_.registers) draw_registers();
    if (options_.roles && role_rng_.chance_permille(300)) draw_roles();
    if (options_.depositions) draw_restarts();
    if (bias_ == Bias::compaction) draw_compaction();
    draw_schedules();
    if (options_.leader_changes) draw_leader_schedules();
    vary_servers(drawn_.seed, options_, world());
    if (options_.depositions) draw_slow_leaders();
    if (options_.trims) draw_trims();
    if (bias_ == Bias::optimizations) draw_optimizations();
    auto& faults = drawn_.faults;
    std::stable_sort(faults.begin(), faults.end(), [](const Fault& a, const Fault& b) { return a.at_us < b.at_us; });
    return std::move(drawn_);
  }

 private:
  bool chance(uint32_t permille) { return rng_.chance_permille(permille); }
  WorldConfig& world() { return drawn_.world; }
  ServerId any_server() { return world().servers[rng_.below(world().servers.size())]; }

  void draw_cluster() {
    static constexpr uint8_t kSizes[] = {3, 3, 3, 3, 3, 3, 5, 5, 5, 5, 5, 4, 4, 2, 7, 6, 1};
    const uint32_t drawn_count = kSizes[rng_.below(sizeof(kSizes))];
    const uint32_t count = options_.servers != 0 ? options_.servers : drawn_count;
    for (ServerId id = 1; id <= count; ++id) world().servers.push_back(id);
    if (chance(250)) world().first_leader = any_server();
    if (chance(250))
      for (uint32_t i = 0; i < count; ++i) world().priorities.push_back(static_cast<uint32_t>(rng_.below(3)));
    if (chance(100)) {
      world().write_quorum = 1;
      draw_quorums(rng_, count);
    }
  }

  void draw_log_options() {
    if (chance(300)) world().delta_after = static_cast<uint32_t>(rng_.between(1, 12));
    if (!chance(150)) return;
    world().batch_entries = static_cast<uint32_t>(rng_.between(2, 12));
    world().batch_wait_us = draw_log(rng_, 1'000, std::max<TimeUs>(1'000, world().election_timeout_us / 2));
  }

  void draw_timing() {
    const TimeUs latency = draw_log(rng_, 1'000, 32'000);
    world().latency = {std::max(kMinLatencyUs, latency * rng_.between(10, 100) / 100), latency};
    world().election_timeout_us = std::max(kMinTimerUs, latency * rng_.between(30, 120) / 10);
    world().resend_us = std::max(kMinTimerUs, world().election_timeout_us * rng_.between(3, 50) / 10);
    const bool slow = bias_ == Bias::slow_disk || bias_ == Bias::lying_disks;
    if (slow || chance(450)) {
      world().disk.max_us = std::max<TimeUs>(1, draw_log(rng_, latency / 4, latency * (slow ? 16 : 6)));
      world().disk.min_us = world().disk.max_us * rng_.between(0, 100) / 100;
    }
    if (options_.elections_write)
      world().election_timeout_us = std::max(world().election_timeout_us, kElectionSteps * (latency + world().disk.max_us));
    const int64_t rounds = rng_.between(25, 110);
    drawn_.faults_end_us = world().election_timeout_us * rounds;
  }

  void draw_network() {
    if (chance(400)) world().loss_permille = static_cast<uint32_t>(draw_log(rng_, 2, 300));
    if (chance(400)) world().duplication_permille = static_cast<uint32_t>(draw_log(rng_, 2, 300));
    world().datagram = chance(450);
  }

  void draw_clients() {
    const TimeUs timeout = world().election_timeout_us;
    const uint32_t count = static_cast<uint32_t>(rng_.between(1, bias_ == Bias::proposals ? 6 : 3));
    drawn_.quiet = chance(300);
    for (uint32_t i = 0; i < count; ++i) {
      ClientConfig client;
      client.server = any_server();
      client.start_us = rng_.between(0, timeout * 3);
      client.think_us = draw_log(rng_, std::max<TimeUs>(100, world().latency.max_us / 4), timeout * 8);
      client.timeout_us = draw_log(rng_, timeout, timeout * 24);
      client.stay = chance(300);
      if (drawn_.quiet) client.operations = static_cast<uint32_t>(rng_.between(1, 40));
      world().clients.push_back(client);
    }
  }

  /// What it asks for and how often, and what it does without an answer.
  void draw_operations(ClientConfig& client) {
    Rng& rng = client_rng_;
    const bool open = rng.chance_permille(350);
    const TimeUs every = draw_log(rng, std::max<TimeUs>(100, world().latency.max_us / 2), world().election_timeout_us * 4);
    client.most_open = static_cast<uint32_t>(rng.between(1, 16));
    if (open) {
      client.every_us = every;
      client.think_us = ClientConfig{}.think_us;
    }
    // One that stays where nobody answers must come to an end by itself.
    const auto tries = static_cast<uint32_t>(rng.between(2, 8));
    if (rng.chance_permille(600)) client.tries = rng.chance_permille(350) && !client.stay ? 0 : tries;
    client.keys = static_cast<uint32_t>(rng.between(1, 5));
    const bool only_puts = rng.chance_permille(250);
    OperationMix mix;
    for (uint16_t& weight : mix) weight = static_cast<uint16_t>(rng.below(6));
    mix[static_cast<size_t>(OperationKind::get)] += 2;
    if (!only_puts) client.mix = mix;
  }

  bool favoured(FaultKind kind) const {
    switch (bias_) {
      case Bias::late_copies:
        return kind == FaultKind::late_copy || kind == FaultKind::reconnect;
      case Bias::slow_disk:
      case Bias::lying_disks:
        return kind == FaultKind::crash;
      case Bias::elections:
        return kind == FaultKind::fire_timer || kind == FaultKind::only_hub || kind == FaultKind::isolate;
      case Bias::proposals:
        return kind == FaultKind::propose || kind == FaultKind::hold_back || kind == FaultKind::late_copy;
      case Bias::compaction:
        return kind == FaultKind::snapshot || kind == FaultKind::compact_all || kind == FaultKind::isolate;
      default:
        return false;
    }
  }

  void draw_faults() {
    // A fifth of the seeds stays calm most of the time: few kinds, so that what they need can build up.
    const uint32_t share = chance(200) ? 400 : 1000;
    for (size_t i = 0; i < static_cast<size_t>(FaultKind::reconfigure); ++i) {
      const auto kind = static_cast<FaultKind>(i);
      const FaultInfo& info = fault_info(kind);
      const bool on = chance(info.on_permille * share / 1000);
      const TimeUs mean = draw_log(rng_, info.shortest, info.longest) * world().election_timeout_us / 10;
      if (!on && !favoured(kind)) continue;
      const TimeUs often = bias_ == Bias::compaction ? mean / 4 + 1 : mean / 2 + 1;
      draw_times(rng_, kind, favoured(kind) ? often : mean);
    }
  }

  void draw_times(Rng& rng, FaultKind kind, TimeUs mean) {
    TimeUs at = rng.between(0, mean * 2);
    while (at < drawn_.faults_end_us && drawn_.faults.size() < kMaxFaults) {
      drawn_.faults.push_back({at, kind, rng.next()});
      at += 1 + rng.between(0, mean * 2);
    }
  }

  /// Spare servers, and a first configuration of some of the others.
  void draw_configurations() {
    const FaultInfo& info = fault_info(FaultKind::reconfigure);
    const bool favours = bias_ == Bias::reconfigurations;
    if (!own_rng_.chance_permille(favours ? 1000 : info.on_permille)) return;
    reconfigures_ = true;
    auto& servers = world().servers;
    auto members = servers;
    for (uint64_t spare = own_rng_.below(4); spare > 0 && servers.size() < kMaxSwarmServers && options_.servers == 0; --spare) {
      servers.push_back(servers.back() + 1);
      if (!world().priorities.empty()) world().priorities.push_back(static_cast<uint32_t>(own_rng_.below(3)));
    }
    if (own_rng_.chance_permille(500)) {
      members = servers;
      for (size_t i = members.size(); i > 1; --i) std::swap(members[i - 1], members[own_rng_.below(i)]);
      members.resize(1 + own_rng_.below(members.size()));
      std::sort(members.begin(), members.end());
      draw_quorums(own_rng_, static_cast<uint32_t>(members.size()));
    }
    if (world().first_leader != 0 && !std::binary_search(members.begin(), members.end(), world().first_leader))
      world().first_leader = members[own_rng_.below(members.size())];
    if (members.size() < servers.size()) world().members = members;
    drawn_.stop_removed = own_rng_.chance_permille(600);
    const TimeUs mean = draw_log(own_rng_, info.shortest, info.longest) * world().election_timeout_us / 10;
    draw_times(own_rng_, FaultKind::reconfigure, favours ? mean / 3 + 1 : mean);
  }

  /// What a crash leaves of writes that were under way (P7.clip needs the second). A decided index in a file of its own
  /// belongs to the log that it was decided for: not with torn tails, and not where configurations follow each other.
  void draw_disk_order() {
    if (world().disk.max_us == 0) return;
    world().disk.torn = own_rng_.chance_permille(300);
    world().disk.values_first = own_rng_.chance_permille(250);
    for (const FaultKind kind : {FaultKind::disk_full, FaultKind::disk_lies}) {
      const FaultInfo& info = fault_info(kind);
      const bool lying = kind == FaultKind::disk_lies && bias_ == Bias::lying_disks;
      const bool on = own_rng_.chance_permille(lying ? 1000 : info.on_permille);
      const TimeUs mean = draw_log(own_rng_, info.shortest, info.longest) * world().election_timeout_us / 10;
      if (on) draw_times(own_rng_, kind, mean);
    }
  }

  /// Leaders that do not hear of their end. Leases matter only where elections are quick beside their timeout.
  void draw_depositions() {
    if (lead_rng_.chance_permille(350)) {
      const auto quicker = lead_rng_.between(2, 8);
      for (TimeUs* us : {&world().latency.min_us, &world().latency.max_us}) *us = std::max(kMinLatencyUs, *us / quicker);
      world().disk.min_us /= quicker;
      world().disk.max_us = world().disk.max_us == 0 ? 0 : std::max<TimeUs>(1, world().disk.max_us / quicker);
    }
    for (const FaultKind kind : {FaultKind::depose, FaultKind::split_change, FaultKind::contest}) {
      const FaultInfo& info = fault_info(kind);
      const bool favours = bias_ == (kind == FaultKind::split_change ? Bias::reconfigurations : Bias::elections);
      const bool on = lead_rng_.chance_permille(favours ? 1000 : info.on_permille);
      const TimeUs mean = draw_log(lead_rng_, info.shortest, info.longest) * world().election_timeout_us / 10;
      if (on) draw_times(lead_rng_, kind, mean);
      if (on && kind == FaultKind::split_change) draw_even_members();
    }
  }

  /// Uses its own random numbers, so a seed without schedules is unaffected by them.
  void draw_schedules() {
    Rng rng(drawn_.seed ^ 0x7363686564756c65ull);
    // Ballots can compete only until a value is chosen, so this schedule comes before everything else.
    if (options_.rival_proposers && rng.chance_permille(fault_info(FaultKind::rival_proposers).on_permille))
      drawn_.faults.insert(drawn_.faults.begin(), {0, FaultKind::rival_proposers, rng.next()});
    if (!options_.stale_messages) return;
    for (const FaultKind kind : {FaultKind::replay_after_restart, FaultKind::orphan_messages}) {
      const FaultInfo& info = fault_info(kind);
      const TimeUs mean = draw_log(rng, info.shortest, info.longest) * world().election_timeout_us / 10;
      if (rng.chance_permille(info.on_permille)) draw_times(rng, kind, mean);
    }
  }

  void draw_leader_schedules() {
    Rng rng(drawn_.seed ^ 0x74616b656f766572ull);
    for (const FaultKind kind : {FaultKind::restart_quorum, FaultKind::rotate_leaders}) {
      const FaultInfo& info = fault_info(kind);
      const TimeUs mean = draw_log(rng, info.shortest, info.longest) * world().election_timeout_us / 10;
      if (rng.chance_permille(info.on_permille)) draw_times(rng, kind, mean);
    }
  }

  /// A leader's longer timeout matters most where its lease might be derived from it.
  void draw_slow_leaders() {
    if (longest_election_timeout_us(world()) == world().election_timeout_us) return;
    Rng rng(drawn_.seed ^ 0x736c6f77206f6e65ull);
    const FaultInfo& info = fault_info(FaultKind::isolate_slow_leader);
    if (!rng.chance_permille(world().reads == ReadPath::lease ? 1000 : info.on_permille)) return;
    draw_times(rng, FaultKind::isolate_slow_leader, draw_log(rng, info.shortest, info.longest) * world().election_timeout_us / 10);
  }

  /// A log that has a snapshot keeps a state when it is trimmed, so half of these seeds take no snapshots.
  void draw_trims() {
    if (!reconfigures_) return;
    Rng rng(drawn_.seed ^ 0x7472696d6d696e67ull);
    for (const FaultKind kind : {FaultKind::remove_isolated, FaultKind::trim_and_add}) {
      const FaultInfo& info = fault_info(kind);
      if (!rng.chance_permille(info.on_permille)) continue;
      draw_times(rng, kind, draw_log(rng, info.shortest, info.longest) * world().election_timeout_us / 10);
      if (!rng.chance_permille(500)) continue;
      drawn_.trim_permille = 1000;
      std::erase_if(drawn_.faults, [](const Fault& fault) { return fault.kind == FaultKind::snapshot; });
    }
  }

  /// The share that is on varies, so that single optimizations are also tried alone, and left out alone.
  void draw_optimizations() {
    if (options_.textbook == nullptr || options_.textbook->optimizations.empty()) return;
    Rng rng(drawn_.seed ^ 0x74657874626f6f6bull);
    const auto on_permille = static_cast<uint32_t>(150 + 350 * rng.below(3));
    world().textbook = true;
    for (const OptimizationInfo& optimization : options_.textbook->optimizations)
      if (rng.chance_permille(on_permille)) world().optimizations.push_back({optimization.id, true});
  }

  /// Deltas wherever they can be. What has a state keeps it when it is trimmed, so some seeds take few snapshots, or none.
  void draw_compaction() {
    world().delta_after = static_cast<uint32_t>(own_rng_.between(1, 3));
    const uint64_t how = own_rng_.below(3);
    if (how > 0) drawn_.trim_permille = 1000;
    if (how == 2) std::erase_if(drawn_.faults, [](const Fault& fault) { return fault.kind == FaultKind::snapshot; });
  }

  /// Followers that forget their leader matter where its lease rests on them. Drawn after all else of these numbers.
  void draw_restarts() {
    const FaultInfo& info = fault_info(FaultKind::restart_followers);
    if (world().reads != ReadPath::lease || !lead_rng_.chance_permille(info.on_permille)) return;
    draw_times(lead_rng_, FaultKind::restart_followers,
               draw_log(lead_rng_, info.shortest, info.longest) * world().election_timeout_us / 10);
  }

  /// What is of older terms is committed apart from what is of the newest only where messages end between them (R5). Links
  /// that reorder let through two of a burst: with short messages a follower that lacks much would never get it.
  void draw_short_messages() {
    const bool on = lead_rng_.chance_permille(300);
    const auto entries = static_cast<uint32_t>(lead_rng_.between(1, 3));
    if (on && !world().datagram) world().message_entries = entries;
  }

  /// Quorums of other sizes often; few keys, which many write and read. Without sessions a retried write takes effect twice,
  /// so it is not retried then. Nobody tries without end: where requests wait for their turn, answers may always come after
  /// a try was given up.
  void draw_registers() {
    if (world().write_quorum == 0 && read_rng_.chance_permille(300)) world().write_quorum = 1;
    draw_quorums(read_rng_, static_cast<uint32_t>(world().servers.size()));
    world().buffer = read_rng_.chance_permille(300);
    world().sessions = !read_rng_.chance_permille(300);
    const auto keys = static_cast<uint32_t>(read_rng_.between(1, 2));
    for (ClientConfig& client : world().clients) {
      const auto writes = static_cast<uint16_t>(read_rng_.below(4));
      client.mix = {writes, static_cast<uint16_t>(read_rng_.between(1, 4))};
      client.keys = keys;
      if ((writes != 0 && !world().sessions) || client.tries == 0) client.tries = 1;
    }
  }

  /// Any roles for each server; quorums are of the acceptors.
  void draw_roles() {
    const ServerSet all = set_of(world().servers);
    Roles& roles = world().roles;
    do {
      for (ServerSet* role : {&roles.proposers, &roles.acceptors, &roles.learners}) *role = all & static_cast<ServerSet>(role_rng_.next());
    } while (!roles.fit(all));
    draw_quorums(role_rng_, count_of(roles.acceptors));
    for (ClientConfig& client : world().clients)
      while (!contains(roles.proposers, client.server)) client.server = client.server % static_cast<ServerId>(world().servers.size()) + 1;
  }

  /// Where members are even in number, majorities of those with one less need not meet (R7).
  void draw_even_members() {
    if (!world().members.empty() || world().servers.size() % 2 == 0 || world().servers.size() == 1) return;
    if (!lead_rng_.chance_permille(600)) return;
    world().members.assign(world().servers.begin(), world().servers.end() - 1);
    if (world().first_leader == world().servers.back()) world().first_leader = world().members.front();
  }

  /// Flexible quorums of the first configuration, if it has them: for so many members.
  void draw_quorums(Rng& rng, uint32_t count) {
    if (world().write_quorum == 0) return;
    world().write_quorum = static_cast<uint32_t>(rng.between(1, count));
    const uint32_t least = count - world().write_quorum + 1;
    const bool miss = options_.missing_quorums && least > 1;
    world().read_quorum = static_cast<uint32_t>(miss ? rng.between(1, least - 1) : rng.between(least, count));
  }

  Rng rng_;
  Rng own_rng_;  ///< for what is drawn beside the older draws
  Rng client_rng_;
  Rng read_rng_;
  Rng lead_rng_;
  Rng role_rng_;
  Bias bias_;
  DrawOptions options_;
  SwarmCase drawn_;
  bool reconfigures_ = false;
};

std::string range_label(TimeUs low, TimeUs high) {
  return low == high ? time_label(low) : time_label(low) + " to " + time_label(high);
}

}  // namespace

TimeUs draw_log(Rng& rng, TimeUs low, TimeUs high) {
  uint32_t steps = 0;
  while ((low << (steps + 1)) <= high) ++steps;
  const TimeUs from = low << rng.below(steps + 1);
  return rng.between(from, std::min(high, 2 * from));
}

const FaultInfo& fault_info(FaultKind kind) {
  static constexpr FaultInfo kKinds[] = {
      {"cut-link", "A link is cut for a while.", 450, 10, 200},
      {"cut-one-way", "A link is cut in one direction for a while.", 400, 10, 200},
      {"isolate", "A server is isolated from all others for a while.", 450, 20, 240},
      {"only-hub", "For a while, all links are cut except those to one server.", 350, 20, 240},
      {"partition", "The network is partitioned for a while.", 450, 20, 240},
      {"crash", "A server crashes and restarts later.", 550, 10, 200},
      {"pause", "A server is paused for a while.", 400, 15, 200},
      {"clog", "One link becomes slow for a while.", 350, 20, 200},
      {"spike", "Latency spikes briefly on all links.", 250, 40, 320},
      {"lose", "One link drops many of its messages for a while.", 350, 20, 200},
      {"repeat", "One link duplicates many of its messages for a while.", 350, 20, 200},
      {"clock-rate", "A server's clock runs faster or slower.", 300, 50, 400},
      {"fire-timer", "A timeout fires early.", 450, 5, 160},
      {"reconnect", "A server is told that its connection to a peer was re-established.", 450, 5, 160},
      {"propose", "A few extra requests are sent to a random server.", 450, 3, 100},
      {"late-copy", "A duplicate of a message arrives late.", 550, 2, 100},
      {"hold-back", "One message is delayed.", 500, 3, 100},
      {"drop", "One message is lost.", 450, 3, 100},
      {"snapshot", "One server takes a snapshot.", 350, 10, 160},
      {"compact-all", "The leader tells all servers to take a snapshot or trim their logs.", 300, 20, 240},
      {"reconfigure", "The leader is asked to change the membership.", 250, 30, 400},
      {"disk-full", "A server's disk is full for a while.", 250, 20, 240},
      {"disk-lies", "A server's disk acknowledges writes without persisting them.", 0, 10, 60},
      {"depose", "A new leader takes over before the old one finds out, and both receive reads.", 450, 20, 240},
      {"split-change", "Two successive leaders, on opposite sides of a partition, each start a single-server membership change.", 200, 20, 240},
      {"contest", "Two servers start an election at once, and a server crashes during it.", 300, 20, 240},
      {"restart-followers", "All followers restart at once, and one of them starts an election.", 500, 40, 240},
      {"rival-proposers", "Proposers take turns with minimal quorums, and their Accept messages arrive late.", 350, 0, 0},
      {"replay-after-restart", "A server restarts and receives duplicates of messages that it has already handled.", 250, 30, 160},
      {"orphan-messages", "A server's messages arrive only after it has restarted and recovered.", 300, 20, 120},
      {"restart-quorum", "Servers restart just after acknowledging a write, and an election relies on them.", 200, 60, 240},
      {"rotate-leaders", "Leaders take turns, each with entries that only a minority has, while a disk stalls.", 200, 60, 240},
      {"isolate-slow-leader", "The member with the longest election timeout takes over and is isolated, and both sides receive requests.", 200, 80, 240},
      {"standing-lie", "A liar alters every message of some types to some receivers.", 700, 20, 160},
      {"single-lie", "A liar alters some of its messages in flight, each in its own way.", 500, 3, 60},
      {"withhold", "A liar withholds every message of some types from some receivers.", 450, 20, 160},
      {"twin-partition", "The network is partitioned, with each liar on one side and its twin on the other.", 450, 20, 160},
      {"twin-links", "Each server hears only a liar or only its twin.", 300, 20, 160},
      {"liar-forgets", "A liar restarts with an empty disk.", 200, 30, 240},
      {"false-alarm", "A liar asks for new leaders without a reason.", 250, 20, 160},
      {"attack-views", "For several views, an adversary chooses a partition, the phases that servers miss, and the liars' lies.", 350, 80, 320},
      {"remove-isolated", "A server with pending proposals is isolated and removed, and the others compact their logs.", 400, 60, 240},
      {"trim-and-add", "A leader's Trim reaches one server late, and that server takes over and adds members.", 300, 30, 120},
  };
  static_assert(sizeof(kKinds) / sizeof(kKinds[0]) == kFaultKindCount);
  return kKinds[static_cast<size_t>(kind)];
}

std::vector<SwarmProfile> swarm_profiles() {
  std::vector<SwarmProfile> profiles;
  for (const ProfileRow& row : kProfiles) profiles.push_back(row.profile);
  return profiles;
}

Result<SwarmCase> draw_case(uint64_t seed, const std::string& profile, const DrawOptions& options) {
  const bool byzantine = options.signs_messages || (options.liars && options.liars->number != 0);
  for (const ProfileRow& row : kProfiles)
    if (profile == row.profile.id) return byzantine ? draw_byzantine_case(seed, profile, options) : Drawer(seed, row.bias, options).draw();
  std::string known;
  for (const ProfileRow& row : kProfiles) known += (known.empty() ? "" : ", ") + std::string(row.profile.id);
  return fail("unknown profile " + quote(profile) + "; known: " + known);
}

std::vector<std::pair<std::string, std::string>> describe_case(const SwarmCase& drawn) {
  const WorldConfig& world = drawn.world;
  std::vector<std::pair<std::string, std::string>> options;
  const auto add = [&](const char* name, std::string value) { options.emplace_back(name, std::move(value)); };
  add("servers", std::to_string(world.servers.size()));
  if (drawn.byzantine) add("liars", liars_of(drawn) == 0 ? "none" : labels_of(liars_of(drawn), " "));
  if (world.byzantine != ByzantineOptions{})
    add("checkpoints", concat("interval ", world.byzantine.checkpoint_interval, ", window ", world.byzantine.window));
  if (world.textbook) add("textbook mode", "yes");
  for (const OptimizationChoice& choice : world.optimizations) add("optimization", choice.id + (choice.enabled ? "=on" : "=off"));
  add("election timeout", time_label(world.election_timeout_us));
  if (world.heartbeat_us != 0) add("heartbeat", time_label(world.heartbeat_us));
  add("resend", time_label(world.resend_us));
  add("latency", range_label(world.latency.min_us, world.latency.max_us));
  add("disk", world.disk.max_us == 0 ? "instant" : range_label(world.disk.min_us, world.disk.max_us));
  if (world.disk.torn) add("torn writes", "yes");
  if (world.disk.values_first) add("decided index written first", "yes");
  add("loss", std::to_string(world.loss_permille) + " per mille");
  add("duplication", std::to_string(world.duplication_permille) + " per mille");
  add("datagram", world.datagram ? "yes" : "no");
  if (world.first_leader != 0) add("first leader", server_label(world.first_leader));
  if (!world.members.empty()) add("members", labels_of(world.members, " "));
  if (world.roles != Roles()) {
    const auto among = [&](ServerSet role) { return labels_of(set_of(world.servers) & role, " "); };
    add("proposers", among(world.roles.proposers));
    add("acceptors", among(world.roles.acceptors));
    add("learners", among(world.roles.learners));
  }
  if (drawn.stop_removed) add("removed servers", "shut down permanently");
  if (drawn.trim_permille != SwarmCase{}.trim_permille) add("logs trimmed", "without a snapshot");
  if (!world.priorities.empty()) {
    std::string text;
    for (uint32_t priority : world.priorities) text += (text.empty() ? "" : " ") + std::to_string(priority);
    add("priorities", text);
  }
  if (world.write_quorum != 0)
    add("quorums", "read " + std::to_string(world.read_quorum) + ", write " + std::to_string(world.write_quorum));
  for (const ServerSettings& server : world.server_settings)
    add("server", server_label(server.id) + ": " + describe_server_settings(server));
  for (const ClientConfig& client : world.clients)
    add("client", "at " + server_label(client.server) + " from " + time_label(client.start_us) +
                      (client.every_us == 0 ? ", think time " + time_label(client.think_us)
                                            : ", one request every " + time_label(client.every_us) + ", at most " +
                                                  std::to_string(client.most_open) + " outstanding") +
                      ", timeout " + time_label(client.timeout_us) + (client.stay ? ", never switches servers" : "") +
                      (client.tries == 0 ? ", unlimited attempts" : ", attempts " + std::to_string(client.tries)) + ", " +
                      format_mix(client.mix) + ", keys " + std::to_string(client.keys) +
                      (client.operations == 0 ? "" : ", " + std::to_string(client.operations) + " operations"));
  if (!world.resubmit) add("resubmit", "no");
  if (!world.relay) add("relay", "no");
  add("reads", read_path_name(world.reads));
  if (world.delta_after != 0) add("delta snapshot after", std::to_string(world.delta_after) + " entries");
  if (world.message_entries != 0) add("message", std::to_string(world.message_entries) + " entries");
  if (world.empty_probes) add("probes", "empty");
  if (world.batch_entries > 1)
    add("batch", std::to_string(world.batch_entries) + " entries or " + time_label(world.batch_wait_us));
  add("faults until", time_label(drawn.faults_end_us));
  std::array<uint32_t, kFaultKindCount> counts{};
  for (const Fault& fault : drawn.faults) ++counts[static_cast<size_t>(fault.kind)];
  for (size_t i = 0; i < kFaultKindCount; ++i)
    if (counts[i] != 0) add(fault_info(static_cast<FaultKind>(i)).id, std::to_string(counts[i]));
  return options;
}

}  // namespace paxoscope
