#include "analysis/availability/stall_causes.h"

#include <algorithm>
#include <utility>

#include "kinds/kinds.h"

namespace paxoscope {
namespace {

/// Recognizes obstacles in the final state of a trial.
class ObstacleFinder {
 public:
  explicit ObstacleFinder(const ProgressTrial& trial)
      : trial_(trial), world_(trial.world()), network_(world_) {}

  [[nodiscard]] const Connectivity& network() const { return network_; }

  /// Returns whether the rule's obstacle holds, and fills in `cause`. Of the servers that could lead, it
  /// considers only `candidates`.
  bool find(StallCause& cause, ServerSet candidates) const {
    switch (cause.rule->obstacle) {
      case Obstacle::no_quorum:
        return network_.possible_leaders() == 0 &&
               (network_.potential_leaders() & (network_.outdated() | joining())) == 0;
      case Obstacle::missed_configuration:
        if (network_.possible_leaders() == 0)
          cause.servers = network_.potential_leaders() & network_.outdated();
        break;
      case Obstacle::no_read_quorum:
        return !has_had_leader() && unreachable_read_quorum(world_, network_) != 0;
      case Obstacle::in_doubt:
        cause.servers = running_where([&](ServerId id) { return is_blocked(id); });
        break;
      case Obstacle::catching_up:
        if (network_.potential_leaders() != 0 && where(network_.possible_leaders(), [&](ServerId id) {
                                                   return manages_without(id, joining());
                                                 }) == 0)
          cause.servers = joining();
        break;
      case Obstacle::removed_server:
        cause.servers =
            where(unknowingly_removed(world_, network_), [&](ServerId id) { return disturbs_members(id); });
        return cause.servers != 0 && candidates != 0;
      case Obstacle::duel:
        cause.servers = running_where([&](ServerId id) { return trial_.activity(id).campaigns > 1; });
        return count_of(cause.servers) > 1 && candidates != 0;
      case Obstacle::unheard_leader:
      case Obstacle::late_leader:
        cause.servers = running_where([&](ServerId id) { return trial_.activity(id).elections > 0; });
        cause.others = running_where([&](ServerId id) {
          const TrialActivity& activity = trial_.activity(id);
          return (cause.rule->obstacle == Obstacle::late_leader ? activity.late_campaigns
                                                                : activity.deaf_campaigns) > 0;
        });
        return cause.servers != 0 && cause.others != 0 && candidates != 0;
      default:
        for (const ServerId id : servers_in(candidates)) {
          const ServerSet others = in_the_way_of(id, cause.rule->obstacle);
          cause.others |= others;
          if (others != 0) cause.servers |= server_bit(id);
        }
    }
    return cause.servers != 0;
  }

 private:
  template <class Predicate>
  static ServerSet where(ServerSet servers, const Predicate& holds) {
    ServerSet found = 0;
    for (const ServerId id : servers_in(servers))
      if (holds(id)) found |= server_bit(id);
    return found;
  }
  template <class Predicate>
  [[nodiscard]] ServerSet running_where(const Predicate& holds) const {
    return where(network_.running(), [&](ServerId id) { return network_.is_running(id) && holds(id); });
  }

  [[nodiscard]] const World::Host& host(ServerId id) const { return *world_.host(id); }
  [[nodiscard]] ServerSet joining() const {
    return running_where(
        [&](ServerId id) { return host(id).facts.standing == Standing::joining && !is_learner(host(id)); });
  }
  [[nodiscard]] bool manages_without(ServerId id, ServerSet missing) const {
    return network_.is_quorum_for(id, network_.peers_of(id) & ~missing);
  }

  /// Returns whether a server that reaches a quorum has led, in which case elections are not the obstacle.
  [[nodiscard]] bool has_had_leader() const {
    const auto has_led = [&](ServerId id) {
      return host(id).facts.leads || trial_.activity(id).elections > 0;
    };
    return where(network_.possible_leaders(), has_led) != 0;
  }

  [[nodiscard]] bool disturbs_members(ServerId id) const {
    const auto is_disturbed = [&](ServerId member) {
      return contains(trial_.activity(member).interrupted_by, id);
    };
    return where(network_.eligible(), is_disturbed) != 0;
  }

  [[nodiscard]] bool is_blocked(ServerId id) const {
    const Facts& facts = host(id).facts;
    const auto knows_outcome = [&](ServerId peer) { return host(peer).facts.decided >= facts.length; };
    return facts.length > facts.decided && !trial_.activity(id).decided &&
           !contains(network_.eligible(), id) && where(network_.peers_of(id), knows_outcome) == 0;
  }

  /// Returns the leader or candidate that the server has kept following although it reaches no quorum, or 0.
  [[nodiscard]] ServerId futile_leader_of(ServerId id) const {
    const ServerId leader = host(id).server->aims().follows.owner;
    const TrialActivity& activity = trial_.activity(id);
    const bool is_steady = activity.campaigns == 0 && activity.interruptions == 0;
    return is_steady && contains(network_.heard_by(id), leader) && !network_.reaches_quorum(leader) ? leader
                                                                                                    : 0;
  }

  [[nodiscard]] ServerSet with_newer_log_than(ServerId id) const {
    const auto rank = [&](ServerId server) {
      const DiskFacts log = host(server).storage().facts();
      return std::pair(log.last.number, log.length);
    };
    return running_where([&](ServerId peer) { return rank(peer) > rank(id); });
  }

  /// Returns the servers that keep `id` from leading through this obstacle; none if it does not apply.
  [[nodiscard]] ServerSet in_the_way_of(ServerId id, Obstacle obstacle) const {
    if (!network_.is_running(id)) return 0;
    const auto if_needed = [&](ServerSet missing, ServerSet also_missing = 0) {
      const Quorum& quorum = network_.quorum_for(id);
      return manages_without(id, missing | also_missing)
                 ? 0
                 : missing & network_.peers_of(id) & (quorum.members | quorum.outgoing);
    };
    switch (obstacle) {
      case Obstacle::full_disks:
        return if_needed(running_where([&](ServerId peer) {
          return host(peer).disk.state() == DiskState::full ||
                 host(peer).disk.slow_us() > world_.config().election_timeout_us;
        }));
      case Obstacle::slow_quorum:
        return if_needed(running_where([&](ServerId peer) { return is_slow_link(world_, id, peer); }));
      case Obstacle::outdated_log:
        return has_had_leader() ? 0 : if_needed(with_newer_log_than(id));
      case Obstacle::futile_leader:
        return server_bit(futile_leader_of(id));
      case Obstacle::loyal_voters:
        if (has_had_leader()) return 0;
        return if_needed(running_where([&](ServerId peer) { return futile_leader_of(peer) != 0; }),
                         with_newer_log_than(id));
      case Obstacle::few_connected:
        return if_needed(running_where(
            [&](ServerId peer) { return !network_.is_quorum_for(peer, network_.heard_by(peer)); }));
      case Obstacle::abandoned_view:
        return if_needed(running_where([&](ServerId peer) { return !host(peer).server->aims().follows; }));
      case Obstacle::interrupted:
        return trial_.activity(id).interruptions > 1 ? trial_.activity(id).interrupted_by : 0;
      default:
        return 0;
    }
  }

  const ProgressTrial& trial_;
  const World& world_;
  Connectivity network_;
};

/// Returns whether messages that are merely late could look like this obstacle.
bool depends_on_timing(Obstacle obstacle) {
  constexpr Obstacle kTimeless[] = {
      Obstacle::no_quorum,   Obstacle::no_read_quorum, Obstacle::full_disks,           Obstacle::in_doubt,
      Obstacle::catching_up, Obstacle::futile_leader,  Obstacle::missed_configuration, Obstacle::slow_quorum,
      Obstacle::late_leader};
  return std::find(std::begin(kTimeless), std::end(kTimeless), obstacle) == std::end(kTimeless);
}

/// Returns whether this obstacle can keep the leader changing in a cluster that answers requests.
bool deposes_leaders(Obstacle obstacle) {
  constexpr Obstacle kDeposing[] = {Obstacle::unheard_leader, Obstacle::late_leader, Obstacle::slow_quorum,
                                    Obstacle::removed_server, Obstacle::duel};
  return std::find(std::begin(kDeposing), std::end(kDeposing), obstacle) != std::end(kDeposing);
}

StallDiagnosis diagnose(const ProgressTrial& trial, bool is_stuck) {
  const ObstacleFinder finder(trial);
  StallDiagnosis diagnosis;
  for (const World::Flight* flight : trial.world().flights())
    diagnosis.has_long_delays |=
        flight->info.deliver_us - flight->info.sent_us > trial.outcome().length_us / 3;
  ServerSet candidates = finder.network().possible_leaders();
  for (const StallRule& rule : trial.world().protocol().info().stall_rules) {
    if (diagnosis.has_long_delays && depends_on_timing(rule.obstacle)) continue;
    StallCause cause{&rule};
    if (!finder.find(cause, candidates)) continue;
    // Where no leader has enough connected followers, only the messages of an election can decide an entry.
    const bool stops_every_leader = rule.obstacle == Obstacle::few_connected && cause.servers == candidates &&
                                    !trial.outcome().is_unreliable;
    if (!is_stuck && !deposes_leaders(rule.obstacle) && !stops_every_leader) continue;
    // Once something else deposes the leaders, the elections that cross a slow link prove nothing.
    const bool blames_slow_link =
        rule.obstacle == Obstacle::late_leader || rule.obstacle == Obstacle::slow_quorum;
    if (!is_stuck && blames_slow_link && !diagnosis.causes.empty()) continue;
    diagnosis.causes.push_back(cause);
    // A cause without others concerns the whole cluster.
    candidates = cause.others == 0 ? 0 : candidates & ~cause.servers;
  }
  if (is_stuck) diagnosis.unexplained = candidates;
  return diagnosis;
}

}  // namespace

StallDiagnosis diagnose_stall(const ProgressTrial& trial) {
  return diagnose(trial, true);
}

StallDiagnosis diagnose_instability(const ProgressTrial& trial) {
  return diagnose(trial, false);
}

bool lacks_any_quorum(const World& world) {
  const Connectivity network(world);
  if (network.potential_leaders() != 0 || world.marked() != 0) return false;
  // With certificates, one-way links may be enough.
  for (const ServerId id : servers_in(uses_certificates(world.kind()) ? network.running() : 0))
    if (network.is_quorum_for(id, network.heard_by(id))) return false;
  return true;
}

uint32_t unreachable_read_quorum(const World& world, const Connectivity& network) {
  if (!world.traits().flexible_quorums) return 0;
  const std::optional<SettledConfiguration> settled = settled_configuration(world);
  const bool is_later = settled && settled->configuration.id > 1;
  ReplicaOptions options;
  options.read_quorum = is_later ? settled->chosen_quorums.read : world.config().read_quorum;
  options.write_quorum = is_later ? settled->chosen_quorums.write : world.config().write_quorum;
  uint32_t size = 0;
  for (const ServerId id : servers_in(network.possible_leaders())) {
    const Quorum& quorum = network.quorum_for(id);
    size = quorum_sizes(options, count_of(quorum.members), false).read;
    if (count_of(network.peers_of(id) & quorum.members) >= size) return 0;
  }
  return size;
}

bool is_learner(const World::Host& host) {
  return host.server && contains(host.server->learners(), host.id);
}

ServerSet unknowingly_removed(const World& world, const Connectivity& network) {
  const std::optional<SettledConfiguration> settled = settled_configuration(world);
  if (!settled || settled->configuration.id <= 1) return 0;
  const Configuration& newest = settled->configuration;
  ServerSet removed = 0;
  for (const World::Host& host : world.hosts())
    if (network.is_running(host.id) && host.facts.standing == Standing::member && host.facts.runs != 0 &&
        host.facts.runs <= newest.id && !contains(newest.members | newest.outgoing, host.id))
      removed |= server_bit(host.id);
  return removed;
}

}  // namespace paxoscope
