#include "swarm/idle_drill.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "replica/protocol_kind.h"
#include "swarm/availability_drills.h"
#include "swarm/liar_faults.h"
#include "swarm/server_variation.h"
#include "swarm/swarm_faults.h"
#include "view/describe_text.h"
#include "world/optimizations.h"

namespace paxoscope {

namespace {

class IdleHistory {
 public:
  IdleHistory(const ControlledNetwork::Simulation& simulation, ServerSet members, uint64_t draw)
      : simulation_(simulation), world_(simulation.world), members_(members), rng_(draw) {}

  void play_networks() {
    // A scenario acts before the events of the same instant, and those of this one have been played.
    simulation_.play_before(world_.now_us() + 1);
    for (size_t client = 1; client <= world_.clients().size(); ++client)
      simulation_.perform({.kind = ActionKind::remove_client, .amount = static_cast<int64_t>(client)});
    play_rounds(2, 0);
    const ServerId client = rng_.chance_permille(300) ? draw_proposer(members_) : 0;
    if (client != 0) favour_echoes();
    for (int64_t left = rng_.between(1, 2); left > 0; --left) {
      const auto cut_permille = static_cast<uint32_t>(rng_.between(50, 500));
      draw_links(cut_permille, rng_.chance_permille(500), [](ServerId, ServerId) { return false; });
      if (world_.traits().keeps_disks) crash_and_restart();
      play_rounds(rng_.between(2, 10), client);
    }
  }

  std::optional<SwarmFailure> check_single_client(const IdleDrill& drill) {
    const TimeUs patience_us = drill.patience_us;
    const ServerId client = drill.ends_in_star ? connect_star() : connect(drill.quorum);
    play_rounds(rng_.between(0, 10), 0);
    uint64_t future = 0;
    size_t backlog = world_.host(client)->facts.waiting;
    for (TimeUs end_us = world_.now_us() + patience_us; world_.now_us() < end_us; play_rounds(1, 0)) {
      if (simulation_.failed() || is_answered(future)) return std::nullopt;
      // A server that is still working through its earlier clients' requests is neither idle nor stuck.
      if (const size_t waiting = world_.host(client)->facts.waiting; waiting < backlog) {
        backlog = waiting;
        end_us = world_.now_us() + patience_us;
      }
      if (!is_open(future))
        future = propose(client);
      else if (runs_without(optimization_id::kNoOp))
        propose(client);  // Only an entry of the new leader's own term commits the earlier ones.
    }
    if (simulation_.failed() || is_answered(future)) return std::nullopt;
    return SwarmFailure{kStallIdle,
                        concat("the cluster was idle, and then its only client, at ", server_label(client),
                               ", got no answer within ", time_label(patience_us)),
                        true, world_.now_us(), world_.event()};
  }

 private:
  /// Plays election timeouts. Unless `client` is 0, that server gets a request in each.
  void play_rounds(int64_t rounds, ServerId client) {
    for (; rounds > 0; --rounds) {
      if (client != 0) propose(client);
      simulation_.play_before(world_.now_us() + longest_election_timeout_us(world_.config()));
    }
  }

  /// An echo grows with each duplicate, and has more round trips per timeout on fast links.
  void favour_echoes() {
    const TimeUs latency_us =
        std::min(world_.config().latency.max_us, world_.config().election_timeout_us / 200);
    simulation_.perform(link_action(ActionKind::set_latency, 0, 0, false, latency_us));
    simulation_.perform(link_action(ActionKind::set_duplication, 0, 0, false, 250));
  }

  /// Cuts each link with the given chance, and heals the others and those that `must_work`.
  template <class Predicate>
  void draw_links(uint32_t cut_permille, bool has_one_way_cuts, const Predicate& must_work) {
    for (const ServerId a : world_.config().servers)
      for (const ServerId b : world_.config().servers) {
        if (a >= b) continue;
        const bool is_cut = !must_work(a, b) && rng_.chance_permille(cut_permille);
        const uint64_t spared = is_cut && has_one_way_cuts ? rng_.below(3) : 0;
        set_link(a, b, !is_cut || spared == 1);
        set_link(b, a, !is_cut || spared == 2);
      }
  }

  void set_link(ServerId from, ServerId to, bool up) {
    if (world_.link(from, to).up != up)
      simulation_.perform(link_action(up ? ActionKind::heal : ActionKind::cut, from, to, true));
  }

  void crash_and_restart() {
    for (const ServerId id : servers_in(members_)) {
      if (rng_.chance_permille(100)) simulation_.perform(server_action(ActionKind::crash, id));
      if (rng_.chance_permille(500)) restart(server_bit(id));
    }
  }

  void restart(ServerSet servers) {
    for (const ServerId id : servers_in(servers))
      if (!world_.host(id)->server) simulation_.perform(server_action(ActionKind::restart, id));
  }

  ServerId draw_proposer(ServerSet among) {
    return draw_member(among & world_.config().roles.proposers, rng_);
  }

  /// Prefers a server that believes that it leads, because such a server sees no reason to act.
  ServerId draw_hub() {
    ServerSet leaders = 0;
    for (const ServerId id : servers_in(members_ & world_.config().roles.proposers))
      if (world_.host(id)->server && world_.host(id)->facts.leads) leaders |= server_bit(id);
    return draw_proposer(leaders != 0 && rng_.chance_permille(500) ? leaders : members_);
  }

  [[nodiscard]] bool runs_without(std::string_view optimization) const {
    return paxoscope::runs_without(world_.config(), world_.protocol().info(), optimization);
  }

  /// Sets up the last network, and returns a server at which the protocol then promises an answer.
  ServerId connect(uint32_t quorum) {
    const ServerId hub = draw_hub();
    const ProtocolKind& kind = world_.kind();
    const bool needs_only_quorum = world_.traits().has_log ? !kind.has_fixed_coordinator : kind.has_registers;
    if (!needs_only_quorum || runs_without(optimization_id::kOrphanReports)) {
      simulation_.perform(server_action(ActionKind::heal_all, 0));
      restart(members_);
      return hub;
    }
    const ServerSet voters = members_ & world_.config().roles.acceptors;
    ServerSet group = server_bit(hub);
    while (count_of(group & voters) < quorum) group |= server_bit(draw_member(voters & ~group, rng_));
    restart(group | (members_ & rng_.next()));
    if (world_.traits().hub_suffices) return connect_to_hub(hub, group);
    draw_links(1'000, false,
               [&](ServerId a, ServerId b) { return contains(group, a) && contains(group, b); });
    return hub;
  }

  ServerId connect_star() {
    restart(members_);
    simulation_.perform(server_action(ActionKind::heal_all, 0));
    simulation_.perform(server_action(ActionKind::only, draw_hub()));
    return draw_proposer(members_);
  }

  /// Another server than the hub may lead. The client's server then needs relays, or a link to every server.
  ServerId connect_to_hub(ServerId hub, ServerSet group) {
    const bool has_leader = world_.kind().elects_leaders;
    const bool has_relays = has_leader && world_.config().relay && !runs_without(optimization_id::kRelays);
    const ServerSet spokes = has_leader && !has_relays ? members_ : group;
    const auto cut_permille = static_cast<uint32_t>(rng_.between(5, 10) * 100);
    draw_links(cut_permille, is_timely(world_) && rng_.chance_permille(300), [&](ServerId a, ServerId b) {
      return (a == hub && contains(spokes, b)) || (b == hub && contains(spokes, a));
    });
    return has_relays ? draw_proposer(group) : hub;
  }

  /// Returns the request's number in the table of futures, or 0 if it was refused.
  uint64_t propose(ServerId server) {
    const uint64_t before = world_.futures().made();
    simulation_.perform(server_action(ActionKind::propose, server, concat("i=", world_.event())));
    return world_.futures().made() > before ? world_.futures().made() : 0;
  }

  [[nodiscard]] bool is_open(uint64_t future) const {
    return future != 0 && world_.futures().at(future).settled_us < 0;
  }

  /// Where only one value can be chosen, learning that it is another one is an answer too.
  [[nodiscard]] bool is_answered(uint64_t future) const {
    if (future == 0 || is_open(future)) return false;
    return !world_.kind().clients.retries_cancelled ||
           world_.futures().at(future).state == FutureState::resolved;
  }

  const ControlledNetwork::Simulation& simulation_;
  const World& world_;
  ServerSet members_;
  Rng rng_;
};

}  // namespace

void play_idle_networks(const ControlledNetwork::Simulation& simulation, ServerSet members, uint64_t draw) {
  IdleHistory(simulation, members, draw).play_networks();
}

std::optional<SwarmFailure> check_idle_history(const ControlledNetwork::Simulation& simulation,
                                               const IdleDrill& drill) {
  IdleHistory history(simulation, drill.members, drill.draw);
  history.play_networks();
  return history.check_single_client(drill);
}

}  // namespace paxoscope
