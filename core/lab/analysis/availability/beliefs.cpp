#include "analysis/availability/beliefs.h"

#include <algorithm>
#include <optional>

#include "analysis/availability/stall_causes.h"
#include "replica/protocol_kind.h"
#include "world/connectivity.h"

namespace paxoscope {
namespace {

std::optional<SharedBelief> belief_of(const World& world, const Connectivity& network,
                                      const World::Host& host) {
  using Kind = SharedBelief::Kind;
  ServerView view;
  host.server->describe({1, 0}, view);
  const Epoch elected = host.server->aims().follows, &promised = host.facts.promised;
  // A server's own election may lag behind the ballot that it has promised.
  const ServerId leader = (elected && supersedes(promised, elected) ? promised : elected).owner;
  if (host.facts.standing == Standing::joining && !is_learner(host)) return SharedBelief{Kind::catching_up};
  if (host.facts.standing != Standing::member && !is_learner(host))
    return contains(network.outdated(), host.id) ? std::optional(SharedBelief{Kind::outdated}) : std::nullopt;
  if (view.role_id == RoleId::in_doubt || view.role_id == RoleId::blocked)
    return SharedBelief{Kind::in_doubt};
  if (view.role == Role::candidate || view.role == Role::preparing) return SharedBelief{Kind::campaigns};
  if (!world.kind().elects_leaders) return std::nullopt;
  if (host.facts.leads) return SharedBelief{Kind::leads, 0, !network.reaches_quorum(host.id)};
  if (leader == 0 || leader == host.id) return SharedBelief{Kind::no_leader};
  return SharedBelief{Kind::follows, leader, !contains(network.heard_by(host.id), leader)};
}

TimeUs silence_of_leader_us(const Simulation& simulation, const SharedBelief& belief) {
  const std::vector<ArrowRecord>& arrows = simulation.timeline().arrows;
  TimeUs heard_us = -1;
  for (const ArrowRecord& arrow : arrows) {
    if (arrow.sent_event > simulation.event()) break;
    if (arrow.from == belief.leader && contains(belief.servers, arrow.to) &&
        arrow.fate == MessageFate::delivered && arrow.end_event <= simulation.event())
      heard_us = std::max(heard_us, arrow.end_us);
  }
  return heard_us < 0 ? -1 : simulation.now_us() - heard_us;
}

}  // namespace

std::vector<SharedBelief> shared_beliefs(const Simulation& simulation) {
  const World& world = simulation.state().world;
  const Connectivity network(world, Flapping::as_now);
  std::vector<SharedBelief> beliefs;
  for (const World::Host& host : world.hosts()) {
    if (host.status != ServerStatus::up || is_twin(host.id)) continue;
    const std::optional<SharedBelief> own = belief_of(world, network, host);
    if (!own) continue;
    auto shared = std::find_if(beliefs.begin(), beliefs.end(), [&](const SharedBelief& other) {
      return other.kind > own->kind ||
             (other.kind == own->kind && other.leader == own->leader && other.is_stale == own->is_stale);
    });
    if (shared == beliefs.end() || shared->kind != own->kind) shared = beliefs.insert(shared, *own);
    shared->servers |= server_bit(host.id);
  }
  for (SharedBelief& belief : beliefs)
    if (belief.leader != 0 && belief.is_stale) belief.age_us = silence_of_leader_us(simulation, belief);
  return beliefs;
}

}  // namespace paxoscope
