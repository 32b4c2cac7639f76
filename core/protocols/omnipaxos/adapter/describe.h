// Describes an OmniPaxos server's shadow log, ballot leader election and log migration for an Observation.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "omnipaxos/reconfiguration/service.h"
#include "omnipaxos/shadow_log/cleanup.h"
#include "view/observation.h"
#include "view/roles.h"

namespace paxoscope::omnipaxos {

/// Returns the marks that the decided part of `storage` carries, including those in its snapshot.
template <class T>
LowWaterMarks decided_marks(const Storage<T>& storage) {
  LowWaterMarks marks;
  if (storage.snapshot)
    for (const ProposerRow& row : storage.snapshot->proposers.rows())
      marks.add({row.proposer, row.incarnation, 0, {}, row.mark});
  const LogIndex decided = std::min(storage.state.values().decided, storage.log.length());
  storage.attempts.each(storage.log.trimmed_to() + 1, decided + 1,
                        [&](const AttemptRun& run) { marks.add(run.start); });
  return marks;
}

/// Puts the shadow entry `attempt` under `cell`, whose ballot must be set.
inline void describe_shadow_entry(const Attempt& attempt, const LowWaterMarks& marks, LogCell& cell) {
  cell.cleaned_up = attempt.proposer == 0 || marks.settled_prefix({cell.index, 1, attempt}) != 0;
  if (attempt.proposer == 0) return;
  cell.shadow = {attempt.proposer, attempt.incarnation, attempt.counter, cell.epoch};
  cell.low_water_mark = attempt.mark;
}

/// Says where a pending shadow entry with ballot `tag` has gone.
inline std::string named_pending_status(const std::vector<std::string>& names, ServerId proposer,
                                        const Ballot& tag, const Ballot& promised, const Route& route) {
  if (!tag) return "waiting for a leader";
  if (tag.server == proposer) return "removed from its own log";
  if (route.next != 0 && route.ballot == tag)
    return concat("relayed through ", server_name(names, route.next));
  return concat(tag < promised ? "sent to old leader " : "forwarded to leader ",
                server_name(names, tag.server));
}

/// Describes the election, without the hand-over.
inline ElectionView describe_election(const BallotLeaderElection& election, const Config& config) {
  const auto replies = [&](const std::vector<BallotLeaderElection::Heard>& round) {
    std::vector<HeartbeatReplyView> views;
    for (size_t i = 0; i < round.size(); ++i)
      if (round[i].replied)
        views.push_back(
            {config.peers[i], epoch_of(round[i].ballot, config.configuration), round[i].quorum_connected});
    return views;
  };
  ElectionView view;
  view.round = election.round();
  view.quorum = config.election_quorum();
  for (const ServerId peer : config.peers) view.peers |= server_bit(peer);
  view.ballot = epoch_of(election.ballot(), config.configuration);
  view.quorum_connected = election.quorum_connected();
  if (election.leader()) view.elected = epoch_of(election.leader(), config.configuration);
  view.last_round = replies(election.last_round());
  view.open_round = replies(election.open_round());
  return view;
}

/// Fills in the part of `shadow` that only a running server has.
template <class T>
void describe_proposer(const Service<T>& server, ShadowLogView& shadow,
                       const std::vector<std::string>& names = {}) {
  const ShadowLog<T>& proposer = server.proposer();
  const auto* instance = server.instance();
  const Route route = instance != nullptr ? instance->paxos().route() : Route{};
  proposer.each([&](uint64_t counter, const OwnShadowEntry<T>& waiting) {
    if (waiting.index != 0 || ++shadow.pending_count > ShadowLogView::kMaxPending) return;
    const Epoch ballot = waiting.tag ? epoch_of(waiting.tag, server.configuration()) : Epoch{};
    shadow.pending.push_back(
        {{proposer.pid(), proposer.incarnation(), counter, ballot},
         std::string(waiting.entry.label()),
         named_pending_status(names, proposer.pid(), waiting.tag, server.values().promised, route),
         waiting.entry.identity()});
  });
  shadow.own_mark =
      instance != nullptr ? instance->paxos().mark() : proposer.settled_below(server.config().mark_step);
  shadow.next_counter = proposer.end_counter();
  shadow.synchronized = instance != nullptr && instance->paxos().phase() == Phase::accept;
  shadow.sync_decided = shadow.synchronized && instance->paxos().sync_decided();
}

/// Says how far Sequence Paxos has acted on the elected ballot.
inline HandOver hand_over_of(bool leading, bool overtaken, Phase phase, const Ballot& promised,
                             const Ballot& elected) {
  if (leading && elected <= promised)
    return phase == Phase::prepare ? HandOver::preparing : HandOver::leading;
  if (overtaken) return HandOver::preempted;
  if (!promised && !elected) return HandOver::none;
  if (elected > promised || phase == Phase::recover) return HandOver::awaiting_prepare;
  return phase == Phase::prepare ? HandOver::awaiting_sync : HandOver::following;
}

/// Sets the role of a server that runs a configuration.
inline void describe_member_role(bool leading, bool overtaken, Phase phase, const PaxosValues& values,
                                 ServerView& view) {
  const auto [role, id] = leading && phase == Phase::prepare ? std::pair(Role::preparing, RoleId::preparing)
                          : leading                          ? std::pair(Role::leader, RoleId::leader)
                          : overtaken                        ? std::pair(Role::old_leader, RoleId::old_leader)
                          : phase == Phase::recover && values.incarnation > 1
                              ? std::pair(Role::recovering, RoleId::recovering)
                              : std::pair(Role::follower, RoleId::follower);
  view.role = role;
  name_role(view, id);
}

/// Sets the role of a server that runs none.
inline void describe_idle_role(bool joining, const PaxosValues& values, ServerView& view) {
  const bool retired = !joining && !values.sealed.empty();
  view.role = retired ? Role::retired : Role::learner;
  name_role(view, retired ? RoleId::retired : joining ? RoleId::joining : RoleId::spare);
}

template <class T>
ElectionView describe_election(const OmniPaxos<T>& server) {
  ElectionView view = describe_election(server.election(), server.config());
  const auto& paxos = server.paxos();
  const Ballot& promised = paxos.values().promised;
  if (promised) view.promised = epoch_of(promised, server.config().configuration);
  view.hand_over =
      hand_over_of(paxos.leading(), paxos.overtaken(), paxos.phase(), promised, server.election().leader());
  return view;
}

/// Adds a cell for each fetched entry that lies in `window` and after the server's own log.
template <class T>
void describe_fetched(const typename Service<T>::Joining& joining, const LogWindow& window,
                      ServerView& view) {
  for (const auto& piece : joining.migration.pieces()) {
    if (!piece.done) continue;
    piece.attempts.each([&](const AttemptRun& run) {
      const LogIndex end = std::min({run.end(), piece.to, window.first + window.count});
      for (LogIndex index = std::max({run.first, piece.from, window.first, view.log_length + 1}); index < end;
           ++index) {
        const T& entry = piece.entries[static_cast<uint32_t>(index - piece.from)];
        const auto& sealed = joining.next.sealed;
        const auto own = std::find_if(sealed.begin(), sealed.end(), [&](const SealedConfiguration& each) {
          return index <= each.sealed_length;
        });
        if (own == sealed.end()) return;
        LogCell& cell = view.cells.emplace_back();
        cell.index = index;
        cell.label = std::string(entry.label());
        cell.epoch = epoch_of(run.start.tag, own->id);
        cell.state = index == own->sealed_length ? CellState::stop_sign : CellState::decided;
        cell.durable = false;
        cell.attempt_id = entry.identity();
        cell.fetched_from = piece.donor;
        describe_shadow_entry(run.at(index), {}, cell);
      }
    });
  }
}

}  // namespace paxoscope::omnipaxos
