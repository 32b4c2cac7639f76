// OmniPaxos behind the face of all protocols (replica/replica.h). T: an entry of the log, a world's Command or a real server's
// Payload.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "kinds/kinds.h"
#include "omnipaxos/adapter/stall_rules.h"
#include "omnipaxos/log/preload.h"
#include "omnipaxos/adapter/relayed_fetch.h"
#include "omnipaxos/reconfiguration/service.h"
#include "replica/further_invariants.h"
#include "replica/coded.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/payload.h"

namespace paxoscope {

inline AttemptName name_of(const omnipaxos::Attempt& attempt) {
  return {attempt.proposer, attempt.incarnation, attempt.counter};
}

namespace omnipaxos {
/// Fills `news` with the end of an attempt.
template <class T>
void describe_outcome(const Settled& how, ConfigurationId configuration, News<T>& news) {
  // Both tables are by CancelReason; {0} is the ballot.
  static constexpr const char* kRules[] = {"F3", "F4", "F5", "F5b", "F1.only-tells", "C10"};
  static constexpr const char* kReasons[] = {
      "",
      "a later proposal from the same server was decided first, in ballot {0}",
      "a log without the entry was decided in ballot {0}",
      "the configuration was sealed without the entry",
      "a leader rejected its ballot {0}, and the rejection was treated as final",
      "the leader of ballot {0} has trimmed the log that a new member would need",
  };
  news.number = how.future;
  news.fate = how.outcome == Outcome::resolved ? Fate::decided : Fate::never;
  news.again = !how.ends;
  news.index = how.index;
  news.attempt = paxoscope::name_of(how.attempt);
  news.ballot = epoch_of(how.attempt.tag, configuration);
  news.ended_by = epoch_of(how.ballot, configuration);
  news.reason = kReasons[static_cast<size_t>(how.reason)];
  news.rule = kRules[static_cast<size_t>(how.reason)];
}
}  // namespace omnipaxos

/// Of the first configuration; 0: majorities.
inline QuorumSizes first_quorums(const Start& start) {
  if (start.options.read_quorum == 0 && start.options.write_quorum == 0) return {0, 0};
  return quorum_sizes(start.options, count_of(start.members), on(start.switches, omnipaxos::Switch::P3_intersect));
}

template <class T>
class BasicOmniPaxosDurable : public CodedDurable<T, BasicOmniPaxosDurable<T>, omnipaxos::Storage<T>> {
 public:
  using Base = CodedDurable<T, BasicOmniPaxosDurable<T>, omnipaxos::Storage<T>>;
  using Base::Base;
  using Base::storage;
  using typename Durable<T>::Snapshot;

  DiskFacts facts() const override {
    const PaxosValues& values = storage().state.values();
    const SealedConfiguration* sealed = values.sealed.empty() ? nullptr : &values.sealed.back();
    return {.promised = epoch_of(values.promised, values.configuration),
            .last = {},
            .decided = values.decided,
            .length = storage().log.length(),
            .gone = storage().log.trimmed_to(),
            .runs = values.configuration,
            .holds = sealed != nullptr && values.decided >= sealed->sealed_length ? sealed->id : 0,
            .members = values.members,
            .next = values.stop ? values.stop->members : 0,
            .incarnation = values.incarnation};
  }
  const T* at(LogIndex index) const override { return holds(index) ? &storage().log.at(index) : nullptr; }
  uint64_t identity(LogIndex index) const override { return holds(index) ? storage().log.at(index).identity() : 0; }
  AttemptName attempt(LogIndex index) const override {
    return holds(index) ? name_of(storage().attempts.at(index)) : AttemptName{};
  }
  Snapshot snapshot() const override {
    const auto& snapshot = storage().snapshot;
    return snapshot && snapshot->has_state ? Snapshot{snapshot->index, &snapshot->state} : Snapshot{};
  }
  AcceptedLog accepted() const override {
    const PaxosValues& values = storage().state.values();
    const LogIndex sealed = values.sealed.empty() ? 0 : values.sealed.back().sealed_length;
    if (values.configuration == 0) return {{0, 0, 0, 0}, 0, sealed, {}};
    const uint32_t chosen = chosen_quorums(values.configuration).write;
    return {epoch_of(values.accepted, values.configuration), storage().log.length(), sealed,
            {values.configuration, values.members, chosen != 0 ? chosen : majority_of(values.members), 0, 0}};
  }
  QuorumSizes chosen_quorums(ConfigurationId id) const override {
    const OptionsByConfiguration& all = storage().state.values().options;
    const auto found = all.find(id);
    return found != all.end() ? QuorumSizes{found->second.read_quorum, found->second.write_quorum} : QuorumSizes{0, 0};
  }
  void configurations(std::vector<Configuration>& out) const override {
    const PaxosValues& values = storage().state.values();
    LogIndex begins = 0;
    for (const SealedConfiguration& sealed : values.sealed) {
      out.push_back({sealed.id, sealed.members, 0, 0, begins, true});
      begins = sealed.sealed_length;
    }
    const ConfigurationId newest = values.sealed.empty() ? values.configuration : values.sealed.back().id + 1;
    if (values.members != 0) out.push_back({newest, values.members, 0, 0, begins, true});
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override;
  void add_to(Hasher& hasher) const override { storage().add_to(hasher); }
  /// A decided index of a configuration or a snapshot that is not here yet belongs to their write (C4) and waits for it.
  void learn_decided(const Durable<T>& other) override {
    const omnipaxos::Storage<T>& known = static_cast<const BasicOmniPaxosDurable<T>&>(other).storage();
    omnipaxos::Storage<T>& own = this->own();
    const PaxosValues& now = known.state.values();
    if (now.sealed.size() > own.state.values().sealed.size() || known.log.trimmed_to() > own.log.trimmed_to()) return;
    if (now.decided > own.state.values().decided) own.state.edit().decided = now.decided;
  }

 private:
  bool holds(LogIndex index) const { return index > storage().log.trimmed_to() && index <= storage().log.length(); }
};

template <class T>
class BasicOmniPaxosReplica
    : public CodedReplica<T, BasicOmniPaxosReplica<T>, omnipaxos::Service<T>, omnipaxos::Message<T>, BasicOmniPaxosDurable<T>> {
 public:
  using Base = typename BasicOmniPaxosReplica::CodedReplica;

  BasicOmniPaxosReplica(omnipaxos::Service<T> service, const Start& start)
      : Base(std::move(service), start),
        first_write_quorum_(first_quorums(start).write),
        priority_bonus_(server_.config().priority - start.options.priority) {}

  void tick(uint32_t ticks) override { pass_ticks(server_, ticks); }
  Result<uint64_t> propose(const T& entry) override {
    return server_.propose_normal(entry);
  }
  void deliver(const Envelope& envelope) override {
    const auto& message = envelope.letter.template as<omnipaxos::Message<T>>();
    server_.handle(message);
    if (std::holds_alternative<omnipaxos::SegmentRequest>(message.body) ||
        std::holds_alternative<omnipaxos::Segment<T>>(message.body)) [[unlikely]]
      handle_fetch(message);
  }
  void take(Output<T>& out) override {
    if (fetch_.wanted() > applied_ && server_.instance() != nullptr) [[unlikely]] {
      Outbox requests;
      fetch_.request(fetch_position(), requests);
      server_.send(std::move(requests));
    }
    Base::take(out);
    if (this->explains_ && server_.proposer().unsettled() <= this->kMostPlaced) tell_placed(out.news, false);
    if (!server_.proposer().has_settled()) return;
    const ConfigurationId configuration = server_.configuration();
    server_.take_settled(settled_);
    for (const omnipaxos::Settled& how : settled_) {
      News<T>& news = out.news.emplace_back();
      omnipaxos::describe_outcome(how, configuration, news);
      if (const char* rule = special_rule(how)) news.rule = rule;
    }
    settled_.clear();
  }
  Facts facts() const override {
    const PaxosValues& values = server_.values();
    const auto* joining = server_.joining();
    const LogIndex length = server_.log_length();
    const char* broken = server_.broken_fact();
    if (broken == nullptr && values.decided > length) broken = "the decided index never exceeds the log length";
    return {.promised = epoch_of(values.promised, values.configuration),
            .leads = server_.is_leader()
                         ? epoch_of(server_.instance()->paxos().leader_progress().ballot, values.configuration)
                         : Epoch{},
            .decided = values.decided,
            .length = length,
            .runs = values.configuration,
            .joins = joining != nullptr ? joining->next.configuration : 0,
            .standing = server_.instance() != nullptr ? Standing::member
                        : joining != nullptr           ? Standing::joining
                        : values.sealed.empty()        ? Standing::spare
                                                       : Standing::removed,
            .left = server_.may_stop() ? server_.successor()->next.configuration - 1 : 0,
            .timer_ticks = server_.ticks_to_next_timer(),
            .waiting = server_.proposer().unsettled(),
            .broken = broken};
  }
  Aims aims() const override {
    const PaxosValues& values = server_.values();
    const StopSignRef stop = server_.proposer().waiting_stop();
    Aims aims{.stands = {},
              .follows = {},
              .place = values.sealed.empty() ? 0 : values.sealed.back().id,
              .wants = stop ? stop->members : 0,
              .timer = next_timer()};
    if (const auto* running = server_.instance()) {
      const auto& election = running->election();
      aims.place = values.configuration;
      aims.suspects = election.silent_peers();
      aims.stands = epoch_of(election.ballot(), values.configuration);
      const Ballot follows = std::max(election.leader(), running->paxos().route().ballot);
      if (follows) aims.follows = epoch_of(follows, values.configuration);
    } else if (const auto* joining = server_.joining()) {
      aims.place = joining->next.configuration;
    }
    return aims;
  }
  Quorum quorum(LogIndex index) const override {
    const PaxosValues& values = server_.values();
    ServerSet members = values.members;
    ConfigurationId id = values.configuration;
    for (auto sealed = values.sealed.rbegin(); sealed != values.sealed.rend(); ++sealed)
      if (index <= sealed->sealed_length) {
        members = sealed->members;
        id = sealed->id;
      }
    // A removed server runs no configuration, but knows the one that has taken over.
    const ConfigurationId known = id == 0 && !values.sealed.empty() ? values.sealed.back().id + 1 : id;
    const uint32_t chosen = id == 1 ? first_write_quorum_ : this->durable().chosen_quorums(known).write;
    return {id, members, chosen != 0 ? chosen : majority_of(members), 0, 0};
  }
  void describe(const LogWindow& window, ServerView& view) const override;
  void reconnected(ServerId peer) override { server_.reconnected(peer); }
  void fire(std::string_view timer) override {
    if (timer == "election")
      server_.fire_election();
    else
      server_.fire_resend();
  }
  Result<uint64_t> reconfigure(const T& entry, ServerSet members, ServerId first_leader) override {
    return server_.propose_reconfiguration(entry, members, first_leader);
  }
  Result<uint64_t> reconfigure_with_quorums(const T& entry, ServerSet members, ServerId first_leader, QuorumSizes sizes) override {
    return server_.propose_configuration(entry, members, first_leader, {sizes.read, sizes.write});
  }
  Result<void> set_priority(uint32_t priority) override {
    server_.set_priority(priority + priority_bonus_);
    return {};
  }
  bool fetch_decided(LogIndex applied, LogIndex last) override {
    applied_ = applied;
    const bool has_relay = server_.instance() != nullptr && server_.instance()->paxos().route().next != 0;
    fetch_.want_only(has_relay ? last : 0);
    if (!has_relay || !fetch_.is_request_due(fetch_position())) return false;
    omnipaxos::detail::ObserverFor<T>(server_.config()).report(omnipaxos::detail::EntriesNeeded{applied + 1, last});
    if (on(server_.config().switches, omnipaxos::Switch::F9_fetch)) return true;
    fetch_.want_only(0);
    return false;
  }
  std::vector<FetchedEntries<T>> take_fetched() override { return std::exchange(fetched_, {}); }
  bool only_relays(const Envelope& envelope) const override {
    const auto& message = envelope.letter.template as<omnipaxos::Message<T>>();
    return std::holds_alternative<omnipaxos::Segment<T>>(message.body) && server_.joining() == nullptr;
  }
  void add_to(Hasher& hasher) const override {
    Base::add_to(hasher);
    hasher.add(fetch_, applied_);
  }
  Result<void> compact(LogIndex index, Compaction how) override {
    return how == Compaction::trim ? server_.trim(index) : server_.snapshot(index, how == Compaction::here);
  }
  bool open_attempts(std::vector<News<T>>& open) const override {
    tell_placed(open, true);
    return true;
  }
  void set_resubmit(bool resubmit) override { server_.set_resubmit(resubmit); }
  void trace_lines(LineTracer lines) override { server_.trace_lines(lines); }
  bool defer_writes() override {
    server_.storage().state.defer_writes();
    return true;
  }

 private:
  using Base::server_;
  using Base::tick_us_;

  using Outbox = std::vector<omnipaxos::Message<T>>;

  omnipaxos::RelayPosition fetch_position() const { return fetch_.position_of(server_, applied_); }
  /// F9: passes on what servers farther from the leader fetch, and keeps what this one has asked for.
  void handle_fetch(const omnipaxos::Message<T>& message) {
    if (server_.instance() == nullptr || message.configuration != server_.configuration()) return;
    Outbox passed_on;
    if (const auto* request = std::get_if<omnipaxos::SegmentRequest>(&message.body)) {
      if (request->from > server_.decided_index()) fetch_.forward_request(fetch_position(), message.from, *request, passed_on);
    } else {
      const auto& segment = std::get<omnipaxos::Segment<T>>(message.body);
      fetch_.forward_reply(fetch_position(), segment, passed_on);
      if (fetch_.wanted() > applied_ && !omnipaxos::is_trimmed(segment.snapshot)) {
        FetchedEntries<T>& fetched = fetched_.emplace_back(FetchedEntries<T>{segment.from, segment.entries});
        if (segment.snapshot) fetched.state = {segment.snapshot, &segment.snapshot->state};
      }
    }
    server_.send(std::move(passed_on));
  }
  const char* next_timer() const {
    const auto* running = server_.instance();
    const uint32_t ticks = server_.ticks_to_next_timer();
    if (running == nullptr) return "resend";
    if (running->election().ticks_to_period_end() == ticks) return "election";
    const bool resend = running->config().resend_ticks - running->resend_elapsed_ticks() == ticks;
    return resend || !running->paxos().holds_back() ? "resend" : "batch";
  }
  /// Returns the relay's rule or the disabled switch that has cancelled an attempt, or else null.
  const char* special_rule(const omnipaxos::Settled& how) const {
    using omnipaxos::CancelReason, omnipaxos::Switch;
    const auto* running = server_.instance();
    if (how.reason == CancelReason::sync_decided && running != nullptr &&
        (!running->paxos().sync_decided() || how.ballot != server_.values().promised)) {
      const SwitchSet& switches = server_.config().switches;
      if (running->paxos().leading() && !on(switches, Switch::F5_own)) return "F5.own";
      if (!on(switches, Switch::F5_sync)) return "F5.sync";
      if (!on(switches, Switch::F5_field)) return "F5.field";
      if (running->paxos().route().next != 0) return "F9";
    }
    return nullptr;
  }
  /// Without an index: it is in no log here.
  void tell_placed(std::vector<News<T>>& news, bool with_entries) const {
    size_t count = 0;
    server_.proposer().each([&](uint64_t counter, const auto& waiting) {
      if (++count > this->kMostPlaced) return;
      News<T>& one = news.emplace_back();
      if (with_entries) one.value = waiting.entry;
      one.number = waiting.future;
      one.fate = Fate::placed;
      one.index = waiting.index;
      one.attempt = name_of(server_.proposer().attempt_at(counter));
      one.ballot = epoch_of(waiting.tag, server_.configuration());
    });
  }
  // omnipaxos_view.cpp
  void describe_idle(const LogWindow& window, ServerView& view) const;
  void describe_timers(ServerView& view) const;

  uint32_t first_write_quorum_;  ///< of configuration 1; 0: a majority
  uint32_t priority_bonus_;      ///< What the first leader adds to ReplicaOptions::priority.
  std::vector<omnipaxos::Settled> settled_;
  omnipaxos::RelayedFetch<T> fetch_;
  LogIndex applied_ = 0;  ///< As of the last fetch_decided().
  std::vector<FetchedEntries<T>> fetched_;
};

template <class T>
class BasicOmniPaxosProtocol
    : public CodedProtocol<T, omnipaxos::Message<T>, BasicOmniPaxosDurable<T>, omnipaxos::Storage<T>> {
 public:
  const ProtocolInfo& info() const override {
    static constexpr const char* kTimers[] = {"election", "resend"};
    static constexpr const char* kMessages[] = {
        "Heartbeat request", "Heartbeat reply", "Prepare", "Promise", "AcceptSync", "Accept", "Accepted", "Decide",
        "NotAccepted", "PrepareRequest", "Forward", "Rejected", "NewConfiguration", "Complete", "SegmentRequest",
        "Segment", "Snapshot", "Compact", "Trim", "Relay", "Report"};
    static constexpr MessageClass kClasses[] = {
        {.type = "Heartbeat reply", .role = MessageClass::Role::report},
        {.type = "AcceptSync", .is_fenced = true},
        {.type = "Accept", .value = MessageClass::Value::entries, .is_fenced = true},
        {.type = "Accepted", .value = MessageClass::Value::index},
        {.type = "Decide", .value = MessageClass::Value::index},
        {.type = "SegmentRequest", .value = MessageClass::Value::entries},
        {.type = "Segment", .value = MessageClass::Value::entries},
        {.type = "Compact", .value = MessageClass::Value::index},
        {.type = "Trim", .value = MessageClass::Value::index},
        {.type = "Report", .role = MessageClass::Role::report}};
    static const ProtocolInfo kInfo{.id = "omnipaxos",
                                    .name = "OmniPaxos",
                                    .traits = {.has_shadow_log = true, .has_ballot_election = true},
                                    .words = {},
                                    .rules = omnipaxos::rules(),
                                    .switches = omnipaxos::switches(),
                                    .timers = kTimers,
                                    .message_kinds = std::variant_size_v<omnipaxos::Body<T>>,
                                    .message_names = kMessages,
                                    .supports = {.first_leader = true,
                                                 .election_timeout = true,
                                                 .resend = true,
                                                 .priorities = true,
                                                 .calm_takeover = true,
                                                 .delta_after = true,
                                                 .batching = true,
                                                 .relay = true,
                                                 .resubmit = true,
                                                 .log_reads = true,
                                                 .reconnect = true,
                                                 .initial_logs = true},
                                    .pseudo_code = omnipaxos::pseudo_code(),
                                    .kind = &kReplicatedLogKind,
                                    .narration = omnipaxos::narration(),
                                    .textbook = &omnipaxos::textbook(),
                                    .message_classes = kClasses,
                                    .sends_to_itself = false,
                                    .further_invariants = kChosenInvariants,
                                    .stall_rules = omnipaxos::kStallRules,
                                    .subjects = &omnipaxos::kSubjects};
    return kInfo;
  }
  std::unique_ptr<Durable<T>> empty() const override {
    return std::make_unique<BasicOmniPaxosDurable<T>>(omnipaxos::Storage<T>{{}, {}, MemoryState(true), {}});
  }
  std::unique_ptr<Durable<T>> preloaded(const InitialState<T>& initial) const override {
    return std::make_unique<BasicOmniPaxosDurable<T>>(omnipaxos::preload(initial));
  }
  Result<std::unique_ptr<Replica<T>>> start(const Start& start, const Durable<T>& durable) const override {
    Result<omnipaxos::Service<T>> service = start_service(start, durable);
    if (!service) return tl::unexpected<Error>(service.error());
    return std::make_unique<BasicOmniPaxosReplica<T>>(std::move(*service), start);
  }
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;

 protected:
  static Result<omnipaxos::Service<T>> start_service(const Start& start, const Durable<T>& durable) {
    const ReplicaOptions& options = start.options;
    const bool member = contains(start.members, start.id);
    omnipaxos::Config own;
    own.pid = start.id;
    own.peers = {};
    for (ServerId id : servers_in(start.members))
      if (id != own.pid) own.peers.push_back(id);
    own.election_ticks = options.election_ticks;
    own.resend_ticks = options.resend_ticks;
    own.optimizations = options.optimizations;
    // The first leader wins by its priority among ballots with number 1, or else by being the only candidate.
    const bool by_priority = on(options.optimizations, omnipaxos::Optimization::leader_priority);
    own.priority = options.priority + (options.leads_first && by_priority ? 1 : 0);
    own.starts_as_candidate = options.leads_first;
    own.calm_takeover = options.calm_takeover;
    if (member) {
      own.read_quorum = first_quorums(start).read;
      own.write_quorum = first_quorums(start).write;
    }
    own.delta_after = options.delta_after;
    own.batch_entries = options.batch_entries;
    own.batch_ticks = options.batch_ticks;
    if (!options.relay || !on(options.optimizations, omnipaxos::Optimization::relays)) own.relay_hops = 0;
    own.mark_step = options.mark_step;
    own.cleanup_batch = options.cleanup_batch;
    own.switches = start.switches;
    own.explain = start.explain;
    own.lines = start.lines;
    const omnipaxos::Storage<T>& kept = static_cast<const BasicOmniPaxosDurable<T>&>(durable).storage();
    omnipaxos::Storage<T> storage{kept.log, kept.attempts, MemoryState(start.synchronous), kept.snapshot};
    storage.state.edit() = kept.state.values();
    if (PaxosValues& values = storage.state.edit(); values.incarnation < start.forgotten_starts) {
      values.incarnation = start.forgotten_starts;
      values.configuration = member ? own.configuration : 0;
      values.members = member ? start.members : 0;
    }
    auto service = omnipaxos::Service<T>::with(own, member, std::move(storage), {.resubmit = options.resubmit, .report_settled = true});
    if (service && start.forgotten_starts != 0) service->recover_from_lost_disk();
    return service;
  }
};

// Made in omnipaxos_view.cpp and omnipaxos_message_view.cpp, which also say what a person sees of them.
extern template class BasicOmniPaxosDurable<Command>;
extern template class BasicOmniPaxosReplica<Command>;
extern template class BasicOmniPaxosProtocol<Command>;
extern template class BasicOmniPaxosDurable<Payload>;
extern template class BasicOmniPaxosReplica<Payload>;
extern template class BasicOmniPaxosProtocol<Payload>;

using OmniPaxosService = omnipaxos::Service<Command>;
using OmniPaxosMessage = omnipaxos::Message<Command>;
using OmniPaxosStorage = omnipaxos::Storage<Command>;
using OmniPaxosDurable = BasicOmniPaxosDurable<Command>;
using OmniPaxosReplica = BasicOmniPaxosReplica<Command>;
using OmniPaxosProtocol = BasicOmniPaxosProtocol<Command>;

}  // namespace paxoscope
