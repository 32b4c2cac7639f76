#include "analysis/facts/recorded_facts.h"

#include <algorithm>

#include "base/hash.h"
#include "engine/recording/recorded_observation.h"
#include "protocols.h"
#include "view/lookup.h"
#include "world/connectivity.h"

namespace paxoscope {
namespace {

/// A trace may give a leader's term without its owner.
Epoch with_owner(Epoch epoch, ServerId owner) {
  if (epoch && epoch.owner == 0) epoch.owner = owner;
  return epoch;
}

MessageFacts facts_of(const ArrowRecord& message) {
  MessageFacts facts{message.message_id, message.from, message.to, message.sent_us};
  if (message.family != MessageFamily::heartbeat) facts.type = type_of(message);
  facts.reply = message.traits.reply;
  facts.epoch = message.epoch;
  facts.is_transfer = message.family == MessageFamily::transfer;
  return facts;
}

Standing reported_standing(const traces::ServerState& state) {
  const traces::MembershipReport* membership = state.membership;
  if (membership == nullptr || membership->runs != 0) return Standing::member;
  if (membership->joins != 0) return Standing::joining;
  return state.role == Role::retired ? Standing::removed : Standing::spare;
}

}  // namespace

RecordedFacts::RecordedFacts(const traces::EventStore& store, uint64_t event) : store_(store), event_(event) {
  const Protocol<Command>* protocol = find_protocol(store.protocol());
  if (const SubjectCatalogue* catalogue = protocol != nullptr ? protocol->info().subjects : nullptr)
    log_order_ = catalogue->log_order;
}

traces::ServerState RecordedFacts::state(ServerId id) const {
  const auto history = store_.servers().find(id);
  return history != store_.servers().end() ? history->second.state().at(event_) : traces::ServerState();
}

traces::ReportedEntry RecordedFacts::reported_entry(ServerId id, LogIndex index) const {
  const auto history = store_.servers().find(id);
  return history != store_.servers().end() ? history->second.entry(index, event_) : traces::ReportedEntry();
}

ServerSet RecordedFacts::servers() const {
  ServerSet reported = 0;
  for (const auto& [id, history] : store_.servers())
    if (id <= kMaxServerId && history.state().at(event_).reported_us >= 0) reported |= server_bit(id);
  return reported;
}

ServerFacts RecordedFacts::server(ServerId id) const {
  const traces::ServerState reported = state(id);
  ServerFacts server{id};
  if (reported.reported_us < 0) return server;
  const std::vector<Configuration> known = configurations(id);
  const Configuration newest = known.empty() ? Configuration{} : known.back();
  const traces::MembershipReport* membership = reported.membership;
  DiskFacts& disk = server.disk;
  disk.promised = reported.disk_promised.value_or(reported.promised);
  disk.last = reported.last_epoch;
  disk.last.owner = 0;
  disk.decided = reported.decided;
  disk.length = reported.length;
  disk.gone = reported.trimmed;
  disk.runs = membership != nullptr ? membership->runs : 1;
  disk.members = newest.members | newest.outgoing;
  disk.next = newest.outgoing != 0 ? newest.members : membership != nullptr ? membership->next : 0;
  server.accepted = log_order_ != LogOrder::last_entry             ? reported.accepted
                    : disk.last.number == reported.promised.number ? disk.last
                                                                   : Epoch{};
  server.is_paused = reported.stopped == traces::StopReason::pause;
  server.is_running = !reported.stopped || server.is_paused;
  if (!server.is_running) return server;

  Facts& facts = server.facts;
  facts.promised = reported.promised;
  facts.leads = with_owner(traces::won_epoch(reported), id);
  facts.decided = reported.decided;
  facts.length = reported.length;
  facts.runs = disk.runs;
  facts.joins = membership != nullptr ? membership->joins : 0;
  facts.standing = reported_standing(reported);
  facts.waiting = reported.open_futures;
  server.aims.follows = facts.leads ? facts.leads : follows_[id];
  if (const ElectionView* election = facts.runs != 0 ? reported.election : nullptr) {
    server.aims.stands = election->ballot;
    server.aims.follows = election->elected;
    server.aims.suspects = election->round != 0 ? election->peers : 0;
    for (const HeartbeatReplyView& reply : election->last_round)
      server.aims.suspects &= ~server_bit(reply.from);
  }
  return server;
}

uint64_t RecordedFacts::identity(ServerId id, LogIndex index) const {
  const traces::ReportedEntry held = reported_entry(id, index);
  if (held.id == 0 && held.label == 0) return 0;
  return hash_of(held.id != 0 ? held.id : held.label,
                 log_order_ == LogOrder::last_entry ? held.epoch.number : 0);
}

EntryName RecordedFacts::entry(ServerId id, LogIndex index) const {
  const traces::ReportedEntry held = reported_entry(id, index);
  EntryName name{traces::without_markup(store_.texts().shown(held.label)), 0,
                 held.stop_sign ? EntryName::Kind::change : EntryName::Kind::command};
  if (name.label.empty() && !held.stop_sign) {
    name.index = index;
    name.term = log_order_ == LogOrder::last_entry ? held.epoch.number : 0;
  }
  return name;
}

ServerView RecordedFacts::describe(ServerId id) const {
  const Observation seen = observe({1, 0});
  const ServerView* server = server_of(seen, id);
  return server != nullptr ? *server : ServerView();
}

std::vector<Configuration> RecordedFacts::configurations(ServerId id) const {
  const traces::ServerState reported = state(id);
  if (reported.membership != nullptr) return reported.membership->configurations;
  if (reported.reported_us < 0) return {};
  ServerSet members = 0;
  for (const auto& server : store_.servers())
    if (server.first <= kMaxServerId) members |= server_bit(server.first);
  return {{1, members, 0, 0, 0, true}};
}

QuorumSizes RecordedFacts::quorums(ServerId id, ConfigurationId configuration, ServerSet members) const {
  const traces::ServerState reported = state(id);
  const uint32_t majority = majority_of(members);
  // Only a ballot election reports flexible quorums, and only those of the running configuration.
  if (reported.election == nullptr || reported.membership == nullptr ||
      reported.membership->runs != configuration || reported.membership->quorum == 0)
    return {majority, majority};
  return {reported.election->quorum, reported.membership->quorum};
}

Observation RecordedFacts::observe(const LogWindow& window) const {
  return traces::observe_recorded(store_, event_, window);
}

std::unique_ptr<RunReplay> RecordedReplay::copy() const {
  auto copy = std::make_unique<RecordedReplay>(store_);
  copy->facts_.event_ = facts_.event_;
  copy->facts_.follows_ = facts_.follows_;
  copy->known_ = known_;
  copy->leader_ = leader_;
  copy->chosen_ = chosen_;
  return copy;
}

std::optional<FactsStep> RecordedReplay::advance() {
  if (facts_.event_ == store_.timeline().timeline().last_event) return std::nullopt;
  const uint64_t event = ++facts_.event_;
  FactsStep step{.is_action = store_.event(event).is_action,
                 .is_scripted = true,
                 .is_violation = store_.meets(StepUnit::violation, event)};
  for (const auto& [id, history] : store_.servers())
    if (id <= kMaxServerId && history.has_changed_at(event)) step.touched |= server_bit(id);
  if (step.touched != 0) {
    const ServerSet known = facts_.servers();
    step.introduced = known & ~std::exchange(known_, known);
    for (const ServerId id : servers_in(step.touched))
      if (const Epoch leads = facts_.server(id).facts.leads;
          leads && (!leader_ || supersedes(leads, leader_)))
        leader_ = leads;
    step.chosen = newly_chosen();
  }
  const Timeline& timeline = store_.timeline().timeline();
  if (const ArrowRecord* message = timeline.arrow(timeline.origins[event].message_id)) {
    step.touched |= server_bit(follow_leader(*message));
    if (message->end_event == event) step.delivered = facts_of(*message);
  }
  for (const traces::RecordedFutures::Change& change : store_.futures().changes_at(event)) {
    using Kind = FutureChange::Kind;
    const Kind kind = change.kind == LifeStageKind::pending       ? Kind::proposed
                      : change.kind == LifeStageKind::overwritten ? Kind::overwritten
                      : change.kind == LifeStageKind::resolved    ? Kind::resolved
                      : change.kind == LifeStageKind::lost        ? Kind::lost
                                                                  : Kind::cancelled;
    step.futures.push_back({kind,
                            change.server,
                            change.index,
                            {traces::without_markup(store_.texts().shown(change.label)), change.id}});
  }
  return step;
}

ServerId RecordedReplay::follow_leader(const ArrowRecord& message) {
  if (!leader_ || message.from != leader_.owner || message.to > kMaxServerId ||
      message.epoch.number != leader_.number || facts_.follows_[message.to] == leader_ ||
      !traces::won_epoch(store_.servers().at(message.from).state().at(message.sent_event)) ||
      supersedes(facts_.state(message.to).promised, leader_))
    return 0;
  facts_.follows_[message.to] = leader_;
  return message.to;
}

ChosenEntry RecordedReplay::leader_entry(LogIndex index) const {
  const uint64_t identity = facts_.identity(leader_.owner, index);
  ServerSet holders = 0;
  for (const ServerId id : servers_in(identity != 0 ? known_ : 0)) {
    const Epoch accepted = facts_.log_order_ == LogOrder::per_index ? facts_.reported_entry(id, index).epoch
                                                                    : facts_.server(id).accepted;
    if ((accepted.is_term ? accepted.number == leader_.number : accepted == leader_) &&
        facts_.state(id).disk_length.value_or(index) >= index && facts_.identity(id, index) == identity)
      holders |= server_bit(id);
  }
  const ServerSet quorum =
      holders != 0 ? facts_.quorum_among(leader_.owner, QuorumUse::accepting, holders) : 0;
  return {index, quorum != 0 ? identity : 0, quorum};
}

std::optional<ChosenEntry> RecordedReplay::newly_chosen() {
  std::optional<ChosenEntry> newest;
  // The traces of the servers that have accepted an entry may be missing, but a decision proves it chosen.
  for (const ServerId id : servers_in(known_)) chosen_ = std::max(chosen_, facts_.state(id).decided);
  for (ChosenEntry next; (next = leader_entry(chosen_ + 1)).by != 0; ++chosen_) newest = next;
  return newest;
}

std::optional<ChosenEntry> RecordedReplay::chosen_at(LogIndex index) const {
  return index <= chosen_ ? std::optional(leader_entry(index)) : std::nullopt;
}

}  // namespace paxoscope
