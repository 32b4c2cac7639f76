#include "node_simulation/workload/availability_drills.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/text.h"
#include "node_simulation/machine/simulation.h"
#include "node_simulation/workload/membership_tasks.h"

namespace paxoscope::native::sim::workload {

void AvailabilityDrills::perform() {
  constexpr int kRoundsToStay = 12;
  const Servers voters = inventory_.with_role(ServerEntry::Role::voter);
  if (voters.size() < 3) return;
  TimeUs shortest_round = std::numeric_limits<TimeUs>::max();
  for (const ServerEntry* voter : voters) {
    const TimeUs round = kMillisecond * testbed_.cluster.launch(voter->machine).settings.election_ms;
    longest_round_us_ = std::max(longest_round_us_, round);
    shortest_round = std::min(shortest_round, round);
  }
  stay_us_ = kRoundsToStay * longest_round_us_;
  // A heartbeat that takes longer than a round is a fault, and causes an election.
  testbed_.cluster.limit_latency_spikes(shortest_round / 3);
  random_ = Rng(hash_of(played_.seed, "drills"));
  // With a bandwidth, a large entry can delay heartbeats and so cause an election.
  if (has_relays() && played_.bandwidth == Bandwidth{}) {
    // A silent connection acts as a cut for a while, so a leader could stay only for lack of a rival.
    testbed_.insist("replacing the silent connections",
                    [&] { return !testbed_.cluster.has_silent_connection(); });
    if (random_.chance_permille(300))
      partition_partially(voters);
    else if (played_.protocol->info().traits.reconfigures && random_.chance_permille(200))
      remove_follower(voters);
  }
  if (!testbed_.failure() && random_.chance_permille(300))
    serve_after_idle_networks(inventory_.with_role(ServerEntry::Role::voter));
}

void AvailabilityDrills::partition_partially(Servers voters) {
  constexpr int kRelays = 2;
  testbed_.milestones.count(Milestone::partial_partition);
  const size_t count = voters.size();
  shuffle(voters);
  const auto cut_permille = static_cast<uint32_t>(random_.between(200, 700));
  std::vector<ServerSet> cut_off(count);  // By position: the peers to which a direction is cut.
  for (size_t from = 0; from < count; ++from)
    for (size_t to = 0; to < count; ++to) {
      const bool is_spoke = std::min(from, to) == 0 && std::max(from, to) <= count / 2;
      if (from == to || is_spoke || !random_.chance_permille(cut_permille)) continue;
      testbed_.cluster.cut(voters[from]->machine, voters[to]->machine);
      cut_off[from] |= server_bit(voters[to]->id);
      cut_off[to] |= server_bit(voters[from]->id);
    }
  const ServerEntry* leader = await_stable_leader(voters);
  if (leader == nullptr) return;

  ServerSet served = server_bit(leader->id);
  for (int links = 1 + kRelays; links > 0; --links) {
    const ServerSet near = served;
    for (size_t i = 0; i < count; ++i)
      if ((near & ~cut_off[i]) != 0) served |= server_bit(voters[i]->id);
  }
  for (const ServerEntry* voter : voters)
    if (contains(served, voter->id))
      testbed_.insist(concat("every kind of command at server ", voter->id, ", which reaches the leader ",
                             leader->id, " directly or through relays,"),
                      [&] { return serves_every_command(voter->machine); });
  if (!testbed_.failure()) testbed_.cluster.heal();
}

void AvailabilityDrills::remove_follower(const Servers& voters) {
  const ServerEntry* leader = await_stable_leader(voters);
  if (leader == nullptr) return;
  testbed_.milestones.count(Milestone::follower_removed);
  Servers followers = voters;
  std::erase(followers, leader);
  ServerEntry& removed = *select(followers, random_.next());
  removed.role = ServerEntry::Role::leaving;
  const ConfigurationId before = leading_epoch(voters).configuration;
  const MachineId machine = select(voters, random_.next())->machine;
  // An earlier change that the operator did not wait for may get in first, and the reply then asks for a
  // retry.
  testbed_.insist(concat("the removal of server ", removed.id), [&] {
    return !testbed_.call(machine, {{"MEMBERS", "REMOVE", concat(removed.id)}}, Testbed::kProgressLimit)
                .is_transient_refusal();
  });
  testbed_.insist(concat("the exit of the removed server ", removed.id), [&] { return removed.needs_start; });
  removed.role = ServerEntry::Role::removed;
  testbed_.sleep(stay_us_ / 2);
  if (testbed_.failure()) return;
  // A designated leader has the first ballot of its configuration.
  const Epoch after = leading_epoch(voters);
  if (after.owner != leader->id || after.number != 1 || after.configuration <= before)
    testbed_.fail(Check::progress,
                  concat("nothing failed during the removal of server ", removed.id, ", but the leader ",
                         leader->id, " was deposed"),
                  leader->id);
}

void AvailabilityDrills::serve_after_idle_networks(Servers voters) {
  testbed_.milestones.count(Milestone::idle_history);
  for (int64_t left = random_.between(1, 2); left > 0 && !testbed_.failure(); --left) {
    const auto cut_permille = static_cast<uint32_t>(random_.between(50, 500));
    replace_network(voters, [&](size_t, size_t) { return random_.chance_permille(cut_permille); });
    if (random_.chance_permille(300))
      testbed_.cluster.schedule({.kind = FaultKind::kill,
                                 .at = testbed_.now(),
                                 .duration = random_.between(1, 10) * longest_round_us_,
                                 .victim = Victim::any,
                                 .seed = random_.next()});
    testbed_.sleep(random_.between(2, 10) * longest_round_us_);
  }
  if (testbed_.failure()) return;
  // With relays, the first voter is a hub. Otherwise the first majority is connected, and nobody else.
  shuffle(voters);
  const size_t served = has_relays() ? voters.size() : voters.size() / 2 + 1;
  replace_network(voters, [&](size_t a, size_t b) { return has_relays() ? a != 0 : b >= served; });
  testbed_.sleep(random_.between(0, 10) * longest_round_us_);
  const ServerEntry& server = *voters[random_.below(served)];
  if (testbed_.insist(concat("after an idle period, the only client's write at server ", server.id),
                      [&] { return serves_write(testbed_, server.machine); }))
    testbed_.cluster.heal();
}

void AvailabilityDrills::shuffle(Servers& voters) {
  for (size_t i = voters.size(); i > 1; --i) std::swap(voters[i - 1], voters[random_.below(i)]);
}

void AvailabilityDrills::replace_network(const Servers& voters,
                                         const std::function<bool(size_t, size_t)>& is_cut) {
  testbed_.cluster.heal();
  for (size_t a = 0; a < voters.size(); ++a)
    for (size_t b = a + 1; b < voters.size(); ++b) {
      if (!is_cut(a, b)) continue;
      testbed_.cluster.cut(voters[a]->machine, voters[b]->machine);
      testbed_.cluster.cut(voters[b]->machine, voters[a]->machine);
    }
}

bool AvailabilityDrills::has_relays() const {
  return played_.protocol->info().traits.hub_suffices && played_.protocol->info().supports.relay;
}

ServerEntry* AvailabilityDrills::await_stable_leader(const Servers& voters) {
  Epoch epoch;
  TimeUs since = testbed_.now();
  const auto has_stayed = [&] {
    if (const Epoch now = leading_epoch(voters); std::exchange(epoch, now) != now) since = testbed_.now();
    return epoch && testbed_.now() >= since + stay_us_;
  };
  if (!testbed_.insist("finding a leader that stays", has_stayed)) return nullptr;
  return *std::ranges::find(voters, epoch.owner, &ServerEntry::id);
}

Epoch AvailabilityDrills::leading_epoch(const Servers& voters) const {
  Epoch highest;
  for (const ServerEntry* voter : voters)
    if (const std::optional<NodeStatus> status = testbed_.cluster.status(voter->machine);
        status && status->leader == voter->id && highest < status->epoch)
      highest = status->epoch;
  return highest;
}

/// The history's checks judge the reads of the clients' keys. The drill's own key stays out of that history.
bool AvailabilityDrills::serves_every_command(MachineId machine) {
  constexpr TimeUs kPatience = 10 * kSecond;
  const ServerReply value = testbed_.call(machine,
                                          {{"DEL", "drill"},
                                           {"SET", "drill", "a"},
                                           {"APPEND", "drill", "b"},
                                           {"SESSION"},
                                           {"WATCH", "drill"},
                                           {"MULTI"},
                                           {"APPEND", "drill", "c"},
                                           {"EXEC"},
                                           {"GET", "drill"}},
                                          kPatience);
  return value.text == "abc" && clients_.read_everything(machine);
}

}  // namespace paxoscope::native::sim::workload
