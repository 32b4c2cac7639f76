// How servers offer and choose relays, through the heartbeats of the election (F9).
#pragma once

#include <cstddef>

#include "omnipaxos/election/ballot_leader_election.h"
#include "omnipaxos/relay/route.h"
#include "omnipaxos/sequence_paxos/sequence_paxos.h"

namespace paxoscope::omnipaxos::detail {

/// Returns whether this server has a current promise whose owner it heard in the last round.
template <class T, class State>
bool reaches_leader_directly(const SequencePaxos<T, State>& paxos, const BallotLeaderElection& election) {
  const Ballot& promised = paxos.values().promised;
  return promised && paxos.phase() != Phase::recover && election.heard_owner_of(promised);
}

/// Returns the route that this server offers to `asker`. It never leads back through the asker itself.
template <class T, class State>
Route offered_route(const SequencePaxos<T, State>& paxos, const BallotLeaderElection& election,
                    ServerId asker) {
  const Config& config = paxos.config();
  const Route& own = paxos.route();
  if (own.next != 0)
    return own.next == asker || own.hops >= config.relay_hops ? Route{}
                                                              : Route{config.pid, own.ballot, own.hops + 1};
  const Ballot& promised = paxos.values().promised;
  const bool can_forward = config.relay_hops != 0 && !paxos.leading() &&
                           reaches_leader_directly(paxos, election) && promised.server != asker &&
                           !paxos.proposer().is_rejected(promised);
  return can_forward ? Route{config.pid, promised, 1} : Route{};
}

/// Returns the shortest route to the highest ballot that a peer offered in the last round.
inline Route best_offered_route(const Config& config, const BallotLeaderElection& election) {
  Route best;
  for (size_t i = 0; i < config.peers.size(); ++i) {
    const BallotLeaderElection::Heard& peer = election.last_round()[i];
    if (peer.path_hops == 0 || peer.path_hops > config.relay_hops || peer.path.server == config.pid) continue;
    if (peer.path > best.ballot || (peer.path == best.ballot && peer.path_hops < best.hops))
      best = {config.peers[i], peer.path, peer.path_hops};
  }
  return best;
}

/// Returns the route for this server's proposals, or none if it needs no relay.
template <class T, class State>
Route choose_route(const SequencePaxos<T, State>& paxos, const BallotLeaderElection& election) {
  if (paxos.leading() && (paxos.phase() != Phase::prepare || election.quorum_connected())) return {};
  const Route best = best_offered_route(paxos.config(), election);
  const Ballot& promised = paxos.values().promised;
  // A candidate that has lost its quorum may hold the highest ballot for ever, while a lower one leads the
  // others.
  if (paxos.leading()) return best.ballot < promised ? best : Route{};
  // If a peer has a route to a higher ballot, the owner of this server's promise may be alive but lead no
  // more.
  const bool is_direct = promised.server != paxos.config().pid && reaches_leader_directly(paxos, election);
  return is_direct && best.ballot <= promised ? Route{} : best;
}

}  // namespace paxoscope::omnipaxos::detail
