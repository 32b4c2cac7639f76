#include "swarm/availability_drills.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "swarm/server_variation.h"
#include "swarm/swarm_faults.h"
#include "view/describe_text.h"
#include "world/optimizations.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

using DrillSimulation = ControlledNetwork::Simulation;

// In heartbeat rounds. A leader has stayed once it has outlasted every timeout of the election.
constexpr int kRoundsToSettle = 100, kRoundsToStay = 20;

TimeUs drill_round_us(const World& world) {
  return std::max(longest_election_timeout_us(world.config()), world.config().resend_us / 2);
}

/// Plays until `holds()`, which is tested once per round. Returns false if that takes more than `rounds`.
bool play_rounds_until(const DrillSimulation& simulation, int rounds, const std::function<bool()>& holds) {
  for (; rounds > 0; --rounds) {
    simulation.play_before(simulation.world.now_us() + drill_round_us(simulation.world));
    if (simulation.failed() || holds()) return true;
  }
  return false;
}

/// Returns a value that changes whenever a server promises another ballot.
std::vector<Epoch> promises_in(const World& world) {
  std::vector<Epoch> promises;
  for (const World::Host& host : world.hosts()) promises.push_back(host.facts.promised);
  return promises;
}

/// Returns the leader once no promise has changed for a while, or 0. Whoever leads is given a write in each
/// round, because in textbook mode an idle leader never learns that it was overtaken.
ServerId await_stable_leader(const DrillSimulation& simulation) {
  std::vector<Epoch> promises;
  int quiet_rounds = 0;
  const bool is_stable = play_rounds_until(simulation, kRoundsToSettle + kRoundsToStay, [&] {
    const std::vector<Epoch> before = std::exchange(promises, promises_in(simulation.world));
    quiet_rounds = before == promises && newest_leader(simulation.world) != nullptr ? quiet_rounds + 1 : 0;
    for (const World::Host& host : simulation.world.hosts())
      if (host.server && host.facts.leads)
        simulation.perform(server_action(ActionKind::propose, host.id, "r=1"));
    return quiet_rounds >= kRoundsToStay;
  });
  return is_stable && !simulation.failed() ? newest_leader(simulation.world)->id : 0;
}

std::optional<SwarmFailure> drill_failure(const DrillSimulation& simulation, const char* check,
                                          std::string text) {
  if (simulation.failed()) return std::nullopt;
  return SwarmFailure{check, std::move(text), true, simulation.world.now_us(), simulation.world.event()};
}

/// One server's way through every kind of operation. An operation without a result is proposed again.
class OperationSeries {
 public:
  explicit OperationSeries(ServerId server) : server_(server) {}

  /// Proposes the next operation if the last one has ended. Returns true once all have completed.
  bool advance(const DrillSimulation& simulation) {
    const History& history = simulation.world.history();
    for (; number_ != 0 && seen_ < history.length();) {
      const HistoryEvent& event = history.at(++seen_);
      if (!event.ends() || event.command.client != 0 || event.command.number != number_) continue;
      number_ = 0;
      if (event.kind == HistoryEventKind::ok) ++completed_;
    }
    if (completed_ == std::size(kOperations) || history.full()) return true;
    if (number_ != 0) return false;
    seen_ = history.length();
    if (simulation.perform(server_action(ActionKind::propose, server_, operation())) &&
        seen_ < history.length())
      number_ = history.at(++seen_).command.number;
    return false;
  }
  /// Requires that advance() has returned false.
  [[nodiscard]] std::string operation() const {
    const auto& [before_key, after_key] = kOperations[completed_];
    return concat(before_key, "r", server_, after_key);
  }
  [[nodiscard]] ServerId server() const { return server_; }

 private:
  static constexpr std::pair<const char*, const char*> kOperations[] = {
      {"", "=a"}, {"", "+=b"}, {"cas ", " ab c"}, {"get ", ""}, {"del ", ""}};

  ServerId server_;
  size_t completed_ = 0;
  uint32_t number_ = 0;  ///< The open operation, or 0.
  uint64_t seen_ = 0;    ///< The history has been searched up to here.
};

}  // namespace

bool is_timely(const World& world) {
  const WorldConfig& config = world.config();
  TimeUs timeout_us = config.election_timeout_us, latency_us = 0;
  for (const World::Host& host : world.hosts()) {
    if (const TimeUs own_us = settings_of(config, host.id).election_timeout_us; own_us != 0)
      timeout_us = std::min(timeout_us, own_us);
    for (const World::Host& peer : world.hosts())
      if (peer.id != host.id) latency_us = std::max(latency_us, world.link(host.id, peer.id).latency.max_us);
  }
  return 4 * latency_us < timeout_us && longest_write_us(config) < timeout_us;
}

const World::Host* newest_leader(const World& world) {
  const World::Host* leader = nullptr;
  for (const World::Host& host : world.hosts())
    if (host.server && host.facts.leads && (leader == nullptr || leader->facts.leads < host.facts.leads))
      leader = &host;
  return leader;
}

ServerSet served_by(const World& world, ServerId leader, ServerSet members) {
  constexpr int kRelays = 2;
  const ProtocolInfo& protocol = world.protocol().info();
  const bool relays =
      world.config().relay && !runs_without(world.config(), protocol, optimization_id::kRelays);
  ServerSet served = server_bit(leader);
  for (int links = relays ? 1 + kRelays : 1; links > 0; --links)
    for (const ServerId near : servers_in(served))
      for (const ServerId far : servers_in(members & ~served))
        if (world.host(far)->server && world.link(near, far).up && world.link(far, near).up)
          served |= server_bit(far);
  return served;
}

std::optional<SwarmFailure> check_service(const DrillSimulation& simulation, ServerSet members) {
  const World& world = simulation.world;
  const ServerId leader = await_stable_leader(simulation);
  if (leader == 0)
    return drill_failure(simulation, kStallLeader,
                         concat("a server has two-way links to a quorum, but no leader stayed within ",
                                time_label(kRoundsToSettle * drill_round_us(world))));
  const Epoch epoch = world.host(leader)->facts.leads;
  std::vector<OperationSeries> unfinished;
  // A state machine that has missed trimmed entries gives no results.
  for (const ServerId id : servers_in(served_by(world, leader, members)))
    if (world.host(id)->store_whole) unfinished.emplace_back(id);
  const bool is_served = play_rounds_until(simulation, kRoundsToSettle, [&] {
    std::erase_if(unfinished, [&](OperationSeries& series) { return series.advance(simulation); });
    return unfinished.empty();
  });
  if (world.host(leader)->facts.leads != epoch)
    return drill_failure(
        simulation, kStallLeader,
        concat("no link changed, but the stable leader ", server_label(leader), " was deposed"));
  if (is_served) return std::nullopt;
  return drill_failure(simulation, kStallServe,
                       concat("server ", server_label(unfinished.front().server()), " reaches the leader ",
                              server_label(leader), " directly or through relays, but '",
                              unfinished.front().operation(), "' did not complete there"));
}

std::optional<SwarmFailure> check_partial_partition(const DrillSimulation& simulation, ServerSet members,
                                                    uint32_t quorum, uint64_t draw) {
  Rng rng(draw);
  std::vector<ServerId> ids;
  for (const ServerId id : servers_in(members)) ids.push_back(id);
  for (size_t i = ids.size(); i > 1; --i) std::swap(ids[i - 1], ids[rng.below(i)]);
  const auto cut_permille = static_cast<uint32_t>(rng.between(100, 700));
  for (size_t from = 0; from < ids.size(); ++from)
    for (size_t to = 0; to < ids.size(); ++to) {
      const bool is_spoke = std::min(from, to) == 0 && std::max(from, to) < quorum;
      if (from != to && !is_spoke && rng.chance_permille(cut_permille))
        simulation.perform(link_action(ActionKind::cut, ids[from], ids[to], true));
    }
  std::optional<SwarmFailure> failure = check_service(simulation, members);
  if (!failure && !simulation.failed()) simulation.perform(server_action(ActionKind::heal_all, 0));
  return failure;
}

std::optional<SwarmFailure> check_reconfiguration_keeps_leader(const DrillSimulation& simulation,
                                                               ServerSet candidates, uint64_t draw) {
  const World& world = simulation.world;
  const ServerId leader = await_stable_leader(simulation);
  if (leader == 0)
    return drill_failure(simulation, kStallLeader, "the network is healed, but no leader stayed");
  Rng rng(draw);
  const ServerSet next = (candidates & rng.next()) | (candidates & rng.next()) | server_bit(leader);
  const ConfigurationId before = world.host(leader)->facts.runs;
  // A leader that has trimmed its log refuses new members.
  if (!simulation.perform({.kind = ActionKind::reconfigure, .b = leader, .groups = {next}}))
    return std::nullopt;
  Epoch designated;
  const auto has_started = [&] {
    const Facts& facts = world.host(leader)->facts;
    if (facts.runs != before) designated = {facts.runs, 1, 0, leader};
    return facts.runs != before;
  };
  if (!play_rounds_until(simulation, kRoundsToSettle, has_started))
    return drill_failure(simulation, kStallHandOver,
                         "the network is healed, but a reconfiguration did not end");
  play_rounds_until(simulation, kRoundsToStay, [] { return false; });
  for (const ServerId id : servers_in(next))
    if (designated < world.host(id)->facts.promised)
      return drill_failure(simulation, kStallLeader,
                           concat("nothing failed during the reconfiguration to ", labels_of(next),
                                  ", but its leader ", server_label(leader), " was deposed"));
  return std::nullopt;
}

}  // namespace paxoscope
