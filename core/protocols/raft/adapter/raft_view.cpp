// What a person sees of a Raft server.
#include "raft/explain/raft_view.h"

#include <algorithm>

#include "base/text.h"
#include "raft/factory.h"
#include "raft/adapter/raft_replica.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/named_text.h"
#include "view/observation.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using RaftMembership = raft::Membership;
using raft::Progress;

template <class T>
void describe_log(const raft::Storage<T>& durable, LogIndex commit, const LogWindow& window, ServerView& view) {
  const LogIndex length = durable.log.length();
  view.log_length = length;
  view.trimmed_to = durable.log.trimmed_to();
  view.snapshot_to = durable.snapshot ? durable.snapshot->index : 0;
  view.decided_index = commit;
  show_log(window, view, [&](LogIndex index, LogCell& cell) {
    const raft::Mark& mark = durable.marks.at(index);
    const T& entry = durable.log.at(index);
    cell.label = entry_label(mark, entry.label());
    cell.content = mark.kind == raft::EntryKind::no_op        ? CellContent::no_op
                   : mark.kind == raft::EntryKind::membership ? CellContent::membership
                                                              : content_of(entry);
    cell.epoch = term_epoch(mark.term, 0);
    cell.state = mark.kind == raft::EntryKind::membership ? CellState::stop_sign
                 : index <= commit                         ? CellState::decided
                                                           : CellState::accepted;
    cell.attempt_id = entry_identity(mark, entry, index);
    return true;
  });
}

std::string servers_text(const ServerView& view, const raft::Servers& servers) {
  return servers.empty() ? "none" : name_list(view.names, servers, " ");
}

const char* const kModes[] = {"probing", "replicating", "snapshot"};

void describe_membership(const RaftMembership& membership, ServerView& view) {
  add_field(view, {"configuration", "Configuration"}, text_value("c" + std::to_string(membership.number)), true);
  add_field(view, {"voters", "Voters"}, text_value(named_membership(view.names, membership)), true);
  raft::Servers learners = membership.learners;
  for (ServerId id : membership.learners_next) learners.add(id);
  add_field(view, {"learners", "Learners"}, text_value(servers_text(view, learners)), true);
}

}  // namespace

template <class T>
void BasicRaftReplica<T>::describe_role(ServerView& view) const {
  const Raft& raft = server_.server();
  const RaftMembership& now = *raft.membership();
  const ServerId self = raft.config().id;
  switch (raft.role()) {
    case raft::Role::leader:
      view.role = Role::leader;
      name_role(view, RoleId::leader);
      view.leads = view.epoch;
      view.activity = raft.handing_over_to() != 0 ? "Leader, transferring to " + server_name(view.names, raft.handing_over_to())
                      : now.joint()               ? "Leader, in joint consensus"
                      : !now.votes(self)          ? "Leader, being removed"
                                                  : "Leader, replicating its log";
      return;
    case raft::Role::candidate:
      view.role = Role::candidate;
      name_role(view, RoleId::candidate);
      if (!now.joint()) view.support = concat(raft.granted().size(), " of ", now.voters.size() / 2 + 1, " votes");
      view.activity = "Candidate, " + std::to_string(raft.granted().size()) +
                      (raft.granted().size() == 1 ? " vote in term " : " votes in term ") + std::to_string(raft.term());
      return;
    case raft::Role::pre_candidate:
      view.role = Role::candidate;
      name_role(view, RoleId::pre_candidate);
      view.activity = "Running PreVote for term " + std::to_string(raft.term() + 1);
      return;
    case raft::Role::follower:
      break;
  }
  view.role = Role::follower;
  name_role(view, RoleId::follower);
  if (takes_part()) {
    view.activity = raft.leader() != 0 ? "Follower of " + server_name(view.names, raft.leader()) : "Follower, no known leader";
  } else if (now.listens(self)) {
    view.role = Role::learner;
    name_role(view, RoleId::learner);
    view.activity = "Learner (non-voting), receiving the log";
  } else if (now.voters.empty()) {
    view.role = Role::learner;
    name_role(view, RoleId::spare);
    view.activity = "Spare, waiting to be added";
  } else {
    view.role = Role::retired;
    name_role(view, RoleId::removed);
    view.activity = "Removed from the cluster";
  }
}

/// What only a leader knows: how far each member is, its lease, its reads.
template <class T>
void BasicRaftReplica<T>::describe_leader(ServerView& view) const {
  const Raft& raft = server_.server();
  for (const Progress<T>& p : raft.progress()) {
    if (p.id == raft.config().id) continue;
    add_peer_detail(view, field_id::kNextIndex, "nextIndex", p.id, index_value(p.next));
    add_peer_detail(view, field_id::kMatchIndex, "matchIndex", p.id, index_value(p.match));
  }
  const size_t first = view.fields.size();
  const bool pipelines = raft.uses(raft::Optimization::pipelining);
  for (const Progress<T>& p : raft.progress())
    add_field(view, {p.id == raft.config().id ? field_id::kOwnProgress : concat("progress.", p.id), "matchIndex, nextIndex " + server_name(view.names, p.id)},
              text_value(std::to_string(p.match) + ", " + std::to_string(p.next) +
                         (pipelines || p.mode == raft::Mode::snapshot ? concat("  ", kModes[static_cast<size_t>(p.mode)]) : "") +
                         (p.paused ? ", paused" : "")))
        .value.number = static_cast<int64_t>(p.match);
  add_field(view, {"read_round", "ReadIndex round"},
            text_value(std::to_string(raft.confirmed_round()) + " of " + std::to_string(raft.round()) + " confirmed"));
  if (raft.config().reads == ReadPath::lease)
    add_field(view, {"lease", "Lease"}, raft.lease_holds()
                            ? duration_value(static_cast<TimeUs>(raft.lease_ticks_left()) * tick_us_)
                            : text_value("none"));
  mark_leader_only(view, first);
  if (!raft.config().check_quorum || raft.heard_count() == 0) return;
  view.has_quorum_mark = true;
  view.heard = raft.heard_count();
  view.quorum_connected = view.heard > view.members / 2;
}


template <class T>
void BasicRaftReplica<T>::describe(const LogWindow& window, ServerView& view) const {
  const Raft& raft = server_.server();
  const RaftMembership& now = *raft.membership();
  // Whose the term is, as far as it knows: its leader's, or that of the candidate it voted for.
  view.epoch = term_epoch(raft.term(), raft.leader() != 0 ? raft.leader() : raft.values().vote);
  view.configuration = takes_part() ? now.number : 0;
  view.members = now.voters.size();
  describe_role(view);
  describe_timers(view);
  describe_log(raft.storage(), raft.commit_index(), window, view);
  show_role(view);
  add_field(view, {"term", "currentTerm", "currentTerm"}, count_value(raft.term()), true);
  add_field(view, {"voted_for", "votedFor", "votedFor"}, server_value(raft.values().vote), true);
  add_field(view, {"leader", "Leader", "leaderId"}, server_value(raft.leader()));
  add_field(view, {"votes", "Votes"}, view.role != Role::candidate
                          ? text_value("–")
                          : text_value(servers_text(view, raft.granted()) + (raft.refused().empty() ? "" : "; denied by " +
                                                                           servers_text(view, raft.refused()))));
  if (view.role == Role::candidate) view.fields.back().variable = "votes";
  const bool stored = raft.uses(raft::Optimization::stored_commit_index);
  add_field(view, {field_id::kDecidedIndex, "commitIndex", "commitIndex"}, index_value(raft.commit_index()), stored).optional_on_disk = stored;
  show_applied_index(view, "lastApplied");
  view.details.back().durable = view.details.back().optional_on_disk = stored;
  show_log_variable(view, "log");
  add_field(view, {field_id::kLogLength, "Log length"}, index_value(raft.log_length()), true);
  add_field(view, {"last_term", "lastLogTerm"}, count_value(raft.storage().marks.last_term()), true);
  describe_membership(now, view);
  if (raft.is_leader())
    describe_leader(view);
  else
    add_field(view, {"agreed_index", "Matches leader up to"}, index_value(raft.agreed()));
  const size_t proposals = server_.proposals_waiting();
  add_field(view, {"proposals", "Pending proposals"}, count_value(static_cast<int64_t>(proposals)));
  add_field(view, {"reads", "Pending reads"}, count_value(static_cast<int64_t>(server_.unsettled() - proposals)));
  add_field(view, {"incarnation", "Incarnation"}, count_value(raft.values().incarnation), true);
}

template <class T>
void BasicRaftDurable<T>::describe(const LogWindow& window, ServerView& view) const {
  const raft::Storage<T>& durable = storage();
  const raft::RaftValues& values = durable.state.values();
  view.epoch = term_epoch(values.term, values.vote);
  view.role = Role::follower;
  show_down(view);
  const LogIndex commit = std::max(values.commit, durable.log.trimmed_to());
  describe_log(durable, commit, window, view);
  add_field(view, {"term", "currentTerm", "currentTerm"}, count_value(values.term), true);
  add_field(view, {"voted_for", "votedFor", "votedFor"}, server_value(values.vote), true);
  add_field(view, {field_id::kDecidedIndex, "commitIndex", "commitIndex"}, index_value(commit), true).optional_on_disk = true;
  show_log_variable(view, "log");
  add_field(view, {field_id::kLogLength, "Log length"}, index_value(durable.log.length()), true);
  add_field(view, {"last_term", "lastLogTerm"}, count_value(durable.marks.last_term()), true);
  if (const RaftMembership* newest = newest_membership(durable)) describe_membership(*newest, view);
  add_field(view, {"incarnation", "Incarnation"}, count_value(values.incarnation), true);
}

template <class T>
void BasicRaftReplica<T>::describe_timers(ServerView& view) const {
  const Raft& raft = server_.server();
  const auto us = [&](uint32_t ticks) { return static_cast<TimeUs>(ticks) * tick_us_; };
  const uint32_t timeout = raft.election_timeout_ticks();
  const uint32_t left = timeout > raft.election_elapsed_ticks() ? timeout - raft.election_elapsed_ticks() : 0;
  if (raft.is_leader()) {
    const uint32_t period = raft.config().heartbeat_ticks;
    view.timers.push_back({"heartbeat", TimerKind::heartbeat, us(period - raft.heartbeat_elapsed_ticks()), us(period)});
    if (!raft.config().check_quorum && raft.handing_over_to() == 0) return;
  }
  view.timers.push_back({"election", TimerKind::election, us(left), us(timeout)});
}

template <class T>
const Protocol<T>* new_raft(const char* id, const char* name, bool pre_vote, bool check_quorum) {
  return new BasicRaftProtocol<T>(id, name, pre_vote, check_quorum);
}

template class BasicRaftDurable<Command>;
template class BasicRaftReplica<Command>;
template class BasicRaftProtocol<Command>;
template const Protocol<Command>* new_raft(const char*, const char*, bool, bool);
#ifndef __EMSCRIPTEN__
template class BasicRaftDurable<Payload>;
template class BasicRaftReplica<Payload>;
template class BasicRaftProtocol<Payload>;
template const Protocol<Payload>* new_raft(const char*, const char*, bool, bool);
#endif

}  // namespace paxoscope
