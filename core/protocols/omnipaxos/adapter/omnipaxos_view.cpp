// What a person sees of an OmniPaxos server and of its disk.
#include <algorithm>

#include "base/text.h"
#include "omnipaxos/factory.h"
#include "omnipaxos/adapter/omnipaxos_replica.h"
#include "omnipaxos/adapter/calm_variant.h"
#include "omnipaxos/adapter/describe.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/named_text.h"
#include "view/observation.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using omnipaxos::Phase;

template <class T>
void describe_log(const omnipaxos::Storage<T>& storage, const LogWindow& window, ServerView& view) {
  const LogIndex length = storage.log.length();
  const PaxosValues& values = storage.state.values();
  const auto configuration_of = [&](LogIndex index) {
    for (const SealedConfiguration& sealed : values.sealed)
      if (index <= sealed.sealed_length) return sealed.id;
    return values.configuration != 0 ? values.configuration
                                     : values.sealed.empty() ? 1 : values.sealed.back().id + 1;
  };
  const auto is_stop = [&](LogIndex index) {
    for (const SealedConfiguration& sealed : values.sealed)
      if (index == sealed.sealed_length) return true;
    return values.stop != nullptr && index == length;
  };
  view.log_length = length;
  view.trimmed_to = storage.log.trimmed_to();
  view.snapshot_to = storage.snapshot && storage.snapshot->has_state ? storage.snapshot->index : 0;
  view.decided_index = storage.state.values().decided;
  const omnipaxos::LowWaterMarks marks = omnipaxos::decided_marks(storage);
  for (const auto& row : marks.rows()) view.shadow_log.marks.push_back({row.proposer, row.incarnation, row.mark});
  show_log(window, view, [&](LogIndex index, LogCell& cell) {
    const T& entry = storage.log.at(index);
    cell.label = std::string(entry.label());
    cell.content = is_stop(index) ? CellContent::membership : content_of(entry);
    const omnipaxos::Attempt attempt = storage.attempts.at(index);
    cell.epoch = epoch_of(attempt.tag, configuration_of(index));
    omnipaxos::describe_shadow_entry(attempt, marks, cell);
    cell.state = is_stop(index)                ? CellState::stop_sign
                 : index <= view.decided_index ? CellState::decided
                                               : CellState::accepted;
    cell.attempt_id = entry.identity();
    return true;
  });
}

const char* phase_text(Phase phase) {
  switch (phase) {
    case Phase::prepare:
      return "prepare";
    case Phase::accept:
      return "accept";
    case Phase::recover:
      return "recover";
  }
  return "";
}

}  // namespace

/// A server in no configuration: spare, joining or retired.
template <class T>
void BasicOmniPaxosReplica<T>::describe_idle(const LogWindow& window, ServerView& view) const {
  const omnipaxos::Service<T>& server = server_;
  const PaxosValues& values = server.values();
  const auto* joining = server.joining();
  view.configuration = 0;
  omnipaxos::describe_idle_role(joining != nullptr, values, view);
  const bool retired = view.role == Role::retired;
  // Its ballot ended with the configuration; the stop-sign still says which one that was.
  if (retired && server.storage().log.length() > server.storage().log.trimmed_to())
    view.epoch = epoch_of(server.storage().attempts.at(server.storage().log.length()).tag, values.sealed.back().id);
  describe_log(server.storage(), window, view);
  if (joining != nullptr) {
    uint64_t fetched = 0;
    std::vector<ServerId> donors;
    view.joining = joining->next.configuration;
    omnipaxos::describe_fetched<T>(*joining, window, view);
    for (const auto& piece : joining->migration.pieces()) {
      view.catch_up.push_back({piece.from, piece.to, piece.donor, piece.done});
      if (piece.done) fetched += piece.to - piece.from;
      if (piece.donor != 0 && std::find(donors.begin(), donors.end(), piece.donor) == donors.end())
        donors.push_back(piece.donor);
    }
    std::sort(donors.begin(), donors.end());
    const uint64_t needed = joining->migration.end() - joining->migration.first();
    view.activity = concat("Joining configuration ", joining->next.configuration);
    add_field(view, {"configuration", "Configuration"}, text_value(concat("c", joining->next.configuration, ", joining")));
    add_field(view, {"to_fetch", "Entries to fetch", "Entries to fetch"}, text_value(range_text(joining->migration.first(), needed)));
    add_field(view, {"fetched", "Entries fetched", "Entries fetched"}, count_value(static_cast<int64_t>(fetched)));
    add_field(view, {"donors", "Donors", "Donors"}, servers_value(donors));
  } else {
    view.activity = !retired            ? "Spare, not yet a member"
                    : server.may_stop() ? "Retired, safe to shut down"
                                        : "Retired, serving its log to the new members";
    add_field(view, {"configuration", "Configuration"}, text_value(retired ? "none, retired" : "none, spare"));
  }
  add_field(view, {field_id::kDecidedIndex, "Decided index", "decidedIdx"}, index_value(values.decided), true);
  add_field(view, {field_id::kLogLength, "Log length"}, index_value(server.storage().log.length()), true);
  add_field(view, {"incarnation", "Incarnation"}, count_value(values.incarnation), true);
}

template <class T>
void BasicOmniPaxosReplica<T>::describe(const LogWindow& window, ServerView& view) const {
  omnipaxos::describe_proposer(server_, view.shadow_log, view.names);
  if (server_.instance() == nullptr) return describe_idle(window, view);
  view.election = omnipaxos::describe_election(*server_.instance());
  const auto& paxos = server_.instance()->paxos();
  const auto& election = server_.instance()->election();
  const omnipaxos::Config& config = server_.instance()->config();
  describe_timers(view);
  const PaxosValues& values = paxos.values();
  const ConfigurationId configuration = values.configuration;
  const auto epoch = [&](const Ballot& ballot) {
    return ballot ? epoch_of(ballot, configuration) : Epoch{configuration, 0, 0, 0};
  };
  const bool preparing = paxos.leading() && paxos.phase() == Phase::prepare;
  view.configuration = configuration;
  view.epoch = epoch(values.promised);
  if (paxos.leading()) view.leads = view.epoch;
  omnipaxos::describe_member_role(paxos.leading(), paxos.overtaken(), paxos.phase(), values, view);
  view.activity = preparing                        ? "Leader, collecting promises"
                  : view.role == Role::leader      ? (election.quorum_connected() ? "Leader, replicating its log"
                                                                                  : "Leader, not quorum-connected")
                  : view.role == Role::old_leader  ? "Preempted by a higher ballot"
                  : view.role == Role::recovering  ? "Recovering, waiting for Prepare"
                  : paxos.phase() == Phase::prepare ? "Follower, waiting for AcceptSync"
                  : paxos.phase() == Phase::accept
                      ? concat("Follower, accepting entries in ballot ", ballot_name(view.names, view.epoch))
                      : "No leader yet";
  // Before its first round has ended it has counted nobody, and only takes itself for quorum-connected.
  view.has_quorum_mark = election.round() > 0;
  view.quorum_connected = election.quorum_connected();
  view.heard = election.heard_count();
  view.members = config.members();
  describe_log(paxos.storage(), window, view);

  add_field(view, {field_id::kRole, "Role", "role"}, text_value(view.role == Role::leader || preparing ? "leader"
                                     : view.role == Role::old_leader        ? "old leader"
                                                                            : "follower"));
  add_field(view, {field_id::kPromised, "Promised ballot", "promisedRnd"}, epoch_value(view.epoch), true);
  add_field(view, {field_id::kAcceptedBallot, "Accepted ballot", "acceptedRnd"}, epoch_value(epoch(values.accepted)), true);
  add_field(view, {"leader", "Leader", "bleLeader"}, server_value(election.leader().server));
  // Later ones are not needed any more.
  const uint32_t needed = config.prepare_quorum(), promises = paxos.leading() ? std::min(paxos.leader_progress().promises(), needed) : 0;
  if (preparing) view.support = concat(promises, " of ", needed, " promises");
  add_field(view, {"promises", "Promises"}, text_value(paxos.leading() ? concat(promises, " of ", needed, " needed") : "–"));
  if (paxos.leading()) {
    view.fields.back().variable = "promises";
    view.fields.back().leader_only = true;
    add_detail(view, "leader_ballot", "currentRnd", epoch_value(epoch(paxos.leader_progress().ballot))).leader_only = true;
    for (const auto& follower : paxos.leader_progress().followers)
      add_peer_detail(view, field_id::kMatchIndex, "accepted", follower.id, follower.has_accepted ? index_value(follower.accepted) : placeholder_value("–"));
  }
  show_log_variable(view, "log");
  add_field(view, {field_id::kDecidedIndex, "Decided index", "decidedIdx"}, index_value(values.decided), true);
  add_field(view, {field_id::kLogLength, "Log length"}, index_value(paxos.storage().log.length()), true);
  add_field(view, {"qc", "Quorum-connected", "qc"},
            view.has_quorum_mark ? boolean_value(election.quorum_connected()) : placeholder_value("not yet known"));
  std::vector<ServerId> heard;
  for (size_t i = 0; i < config.peers.size(); ++i)
    if (election.last_round()[i].replied) heard.push_back(config.peers[i]);
  add_field(view, {"heard_from", "Heard from"}, servers_value(heard));
  add_field(view, {field_id::kOwnBallot, "Own ballot", "ballot"}, epoch_value(epoch(election.ballot())));
  add_field(view, {"phase", "Phase", "phase"}, text_value(phase_text(paxos.phase())));
  add_field(view, {"synchronized", "Quorum synchronized"}, boolean_value(paxos.sync_decided()));
  add_field(view, {"proposals", "Pending proposals"}, count_value(static_cast<int64_t>(paxos.proposer().unsettled())));
  add_field(view, {"session", "Session"}, text_value(concat(paxos.session().incarnation, ".", paxos.session().counter)));
  add_field(view, {"incarnation", "Incarnation"}, count_value(values.incarnation), true);
  add_field(view, {"configuration", "Configuration"}, text_value(concat("c", configuration)), true);
}

template <class T>
void BasicOmniPaxosDurable<T>::describe(const LogWindow& window, ServerView& view) const {
  const omnipaxos::Storage<T>& durable = storage();
  const PaxosValues& values = durable.state.values();
  const ConfigurationId configuration = values.configuration != 0 ? values.configuration : 1;
  view.epoch = values.promised ? epoch_of(values.promised, configuration) : Epoch{};
  view.role = Role::follower;
  name_role(view, RoleId::down);
  view.activity = view.state_lost ? "Down, disk lost" : "Down; persistent state is on disk";
  describe_log(durable, window, view);
  add_field(view, {field_id::kRole, "Role", "role"}, text_value("down"));
  add_field(view, {field_id::kPromised, "Promised ballot", "promisedRnd"}, epoch_value(view.epoch), true);
  add_field(view, {field_id::kAcceptedBallot, "Accepted ballot", "acceptedRnd"}, epoch_value(values.accepted ? epoch_of(values.accepted, configuration) : Epoch{}), true);
  add_field(view, {field_id::kDecidedIndex, "Decided index", "decidedIdx"}, index_value(values.decided), true);
  add_field(view, {field_id::kLogLength, "Log length"}, index_value(durable.log.length()), true);
  show_log_variable(view, "log");
  add_field(view, {"incarnation", "Incarnation"}, count_value(values.incarnation), true);
  if (values.configuration != 0)
    add_field(view, {"configuration", "Configuration"}, text_value(concat("c", values.configuration)), true);
}

template <class T>
void BasicOmniPaxosReplica<T>::describe_timers(ServerView& view) const {
  const auto us = [&](uint32_t ticks) { return static_cast<TimeUs>(ticks) * tick_us_; };
  const omnipaxos::Config& config = server_.config();
  const auto& running = *server_.instance();
  view.timers = {{"election", TimerKind::election, us(running.election().ticks_to_round_end()), us(running.election().round_ticks())},
                 {"resend", TimerKind::resend, us(config.resend_ticks - running.resend_elapsed_ticks()), us(config.resend_ticks)}};
}

template <class T>
const Protocol<T>* new_omnipaxos() {
  return new BasicOmniPaxosProtocol<T>();
}

template <class T>
const Protocol<T>* new_calm_omnipaxos() {
  return new CalmOmniPaxosProtocol<T>();
}

template class BasicOmniPaxosDurable<Command>;
template class BasicOmniPaxosReplica<Command>;
template class BasicOmniPaxosProtocol<Command>;
template const Protocol<Command>* new_omnipaxos();
template const Protocol<Command>* new_calm_omnipaxos();
#ifndef __EMSCRIPTEN__
template class BasicOmniPaxosDurable<Payload>;
template class BasicOmniPaxosReplica<Payload>;
template class BasicOmniPaxosProtocol<Payload>;
template const Protocol<Payload>* new_omnipaxos();
template const Protocol<Payload>* new_calm_omnipaxos();
#endif

}  // namespace paxoscope
