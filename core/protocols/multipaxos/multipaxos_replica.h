// Multi-Paxos behind the face of all protocols (replica/replica.h). T: an entry of the log, a world's Command or a real server's
// Payload.
#pragma once

#include <algorithm>

#include "kinds/kinds.h"
#include "multipaxos/multipaxos.h"
#include "multipaxos/preload.h"
#include "multipaxos/slot_changes.h"
#include "multipaxos/stall_rules.h"
#include "replica/further_invariants.h"
#include "replica/coded.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/payload.h"

namespace paxoscope {

template <class T>
class BasicMultiPaxosDurable final : public CodedDurable<T, BasicMultiPaxosDurable<T>, multipaxos::Storage<T>> {
 public:
  using Base = CodedDurable<T, BasicMultiPaxosDurable<T>, multipaxos::Storage<T>>;
  using Base::Base;
  using Base::storage;
  using typename Durable<T>::Snapshot;
  using Slot = multipaxos::Slot<T>;

  DiskFacts facts() const override {
    const multipaxos::Values& values = storage().state.values();
    return {.promised = epoch_of(values.promised),
            .last = {},
            .decided = storage().decided.length(),
            .length = storage().length(),
            .gone = storage().decided.trimmed_to(),
            .runs = 1,
            .holds = 1,
            .members = values.members,
            .next = 0,
            .incarnation = UINT32_MAX};
  }
  const T* at(LogIndex index) const override {
    const Slot* slot = storage().at(index);
    return slot == nullptr ? nullptr : &slot->value;
  }
  /// All that close a gap are the same.
  uint64_t identity(LogIndex index) const override {
    const Slot* slot = storage().at(index);
    if (slot == nullptr) return 0;
    Hasher hasher;
    slot->origin.add_to(hasher);
    return hasher.value() | 1;
  }
  AttemptName attempt(LogIndex index) const override { return at(index) == nullptr ? AttemptName{} : multipaxos::attempt_in(index); }
  Snapshot snapshot() const override {
    const auto& snapshot = storage().snapshot;
    return snapshot ? Snapshot{snapshot->index, &snapshot->state} : Snapshot{};
  }
  AcceptedLog accepted() const override {
    const multipaxos::Values& values = storage().state.values();
    return {epoch_of(values.promised), storage().length(), 0, {1, values.members, majority_of(values.members), 0, 0}};
  }
  Epoch accepted_in(LogIndex index) const override {
    const Slot* slot = storage().at(index);
    return slot == nullptr ? Epoch{} : epoch_of(slot->ballot);
  }
  void configurations(std::vector<Configuration>& out) const override {
    const ServerSet members = storage().state.values().members;
    if (members != 0) out.push_back({1, members, 0, 0, 0, true});
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override;
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(storage()); }
  std::string changes(const Durable<T>& before) const override {
    if constexpr (kHasBytes) return multipaxos::encode_slot_changes(static_cast<const BasicMultiPaxosDurable&>(before).storage(), storage());
    return {};
  }
  Result<void> apply(std::string_view changes) override {
    if constexpr (kHasBytes)
      if (multipaxos::apply_slot_changes(this->own(), changes)) return {};
    return fail("the stored changes are corrupt or belong to another protocol");
  }
  /// What was accepted in the ballot in which the slot was chosen, or later, is what was chosen. What is older may still be replaced,
  /// even where it is the same.
  void learn_decided(const Durable<T>& other) override {
    multipaxos::Storage<T>& own = this->own();
    while (!own.open.empty() && own.open.front()) {
      const Slot* known = static_cast<const BasicMultiPaxosDurable<T>&>(other).storage().at(own.decided.length() + 1);
      if (own.decided.length() >= other.facts().decided || known == nullptr || known->ballot > own.open.front().ballot) return;
      own.decided.append(own.open.front());
      own.open.erase(own.open.begin());
    }
  }
};

template <class T>
class BasicMultiPaxosReplica final
    : public CodedReplica<T, BasicMultiPaxosReplica<T>, multipaxos::MultiPaxos<T>, multipaxos::Message<T>, BasicMultiPaxosDurable<T>> {
 public:
  using Server = multipaxos::MultiPaxos<T>;
  using Base = typename BasicMultiPaxosReplica::CodedReplica;
  using Base::Base;

  Result<uint64_t> propose(const T& entry) override { return server_.propose(entry); }
  Result<uint64_t> read() override { return server_.read(); }
  void take(Output<T>& out) override {
    Base::take(out);
    if (this->explains_) tell_placed(out.news);
    server_.take_settled(out.news);
  }
  Facts facts() const override {
    return {.promised = epoch_of(server_.values().promised),
            .leads = server_.role() == multipaxos::Role::leader ? epoch_of(server_.ballot()) : Epoch{},
            .decided = server_.decided(),
            .length = server_.storage().length(),
            .runs = 1,
            .joins = 0,
            .standing = Standing::member,
            .left = 0,
            .timer_ticks = server_.ticks_to_next_timer(),
            .waiting = server_.requests().size(),
            .broken = nullptr};
  }
  Aims aims() const override {
    return {.stands = server_.role() == multipaxos::Role::follower ? Epoch{} : epoch_of(server_.ballot()),
            .follows = epoch_of(server_.follows()),
            .place = 1,
            .wants = 0,
            .timer = server_.next_timer()};
  }
  Quorum quorum(LogIndex) const override { return {1, server_.config().members, server_.config().accepts, 0, 0}; }
  void describe(const LogWindow& window, ServerView& view) const override;
  void fire(std::string_view timer) override {
    if (timer == "election") return server_.campaign();
    timer == "heartbeat" ? server_.beat() : server_.repair();
  }
  void reconnected(ServerId peer) override { server_.reconnected(peer); }
  void trace_lines(LineTracer lines) override { server_.trace_lines(lines); }
  Result<void> compact(LogIndex index, Compaction how) override {
    if (how == Compaction::trim) return fail("Multi-Paxos cannot trim its log without a snapshot; take a snapshot instead");
    if (how == Compaction::everywhere) return fail("in Multi-Paxos each server takes its own snapshots; name one server instead of 'all'");
    return server_.compact(index);
  }

 private:
  using Base::server_;

  void tell_placed(std::vector<News<T>>& news) {
    const auto& requests = server_.requests();
    if (requests.size() > this->kMostPlaced || !this->may_have_new_places(requests)) return;
    const auto first = static_cast<std::ptrdiff_t>(news.size());
    for (const typename Server::Request& request : requests) news.push_back({.number = request.number, .fate = Fate::placed});
    LogIndex index = server_.decided();
    for (const auto& slot : server_.storage().open) {
      ++index;
      const auto [server, incarnation, number] = slot.origin;
      if (server != server_.config().id || incarnation != server_.values().incarnation) continue;
      // The requests are in the order of their numbers.
      const auto one = std::lower_bound(news.begin() + first, news.end(), number,
                                        [](const News<T>& placed, uint64_t wanted) { return placed.number < wanted; });
      if (one == news.end() || one->number != number || one->index != 0) continue;
      one->index = index;
      one->ballot = epoch_of(slot.ballot);
    }
  }
};

template <class T>
class BasicMultiPaxosProtocol final
    : public CodedProtocol<T, multipaxos::Message<T>, BasicMultiPaxosDurable<T>, multipaxos::Storage<T>> {
 public:
  /// `candidates_beat`: see multipaxos::Config.
  BasicMultiPaxosProtocol(const char* id, const char* name, bool candidates_beat)
      : info_{.id = id,
              .name = name,
              .traits = {.timers_restart = true,
                         .elections_hurry = !candidates_beat,
                         .decides_once = false,
                         .tells_outcome = kActsOnce,
                         .hub_suffices = false,
                         .seals_logs = false,
                         .reads_beside_log = true,
                         .has_gaps = true,
                         .reconfigures = false},
              .words = {},
              .rules = multipaxos::rules(),
              .switches = multipaxos::switches(),
              .timers = kTimers,
              .message_kinds = std::variant_size_v<multipaxos::Body<T>>,
              .message_names = kMessages,
              .supports = {.first_leader = true,
                           .election_timeout = true,
                           .resend = true,
                           .log_reads = true,
                           .reconnect = !kActsOnce,
                           .initial_logs = true},
              .pseudo_code = multipaxos::pseudo_code(),
              .code_features = candidates_beat ? "candidates-beat" : "",
              .kind = &kReplicatedLogKind,
              .narration = multipaxos::narration(),
              .textbook = &multipaxos::textbook(),
              .message_classes = kClasses,
              .short_name = candidates_beat ? nullptr : "Quiet Multi-Paxos",
              .sends_to_itself = false,
              .further_invariants = kChosenInvariants,
              .stall_rules = multipaxos::kStallRules,
              .subjects = &multipaxos::kSubjects},
        candidates_beat_(candidates_beat) {}
  const ProtocolInfo& info() const override { return info_; }
  std::unique_ptr<Durable<T>> empty() const override {
    return std::make_unique<BasicMultiPaxosDurable<T>>(multipaxos::Storage<T>());
  }
  std::unique_ptr<Durable<T>> preloaded(const InitialState<T>& initial) const override {
    return std::make_unique<BasicMultiPaxosDurable<T>>(multipaxos::preload(initial));
  }
  Result<std::unique_ptr<Replica<T>>> start(const Start& start, const Durable<T>& durable) const override {
    if (!contains(start.members, start.id)) return fail("in Multi-Paxos every server must be a member from the start");
    const QuorumSizes sizes = quorum_sizes(start.options, count_of(start.members), true);
    multipaxos::Config own;
    own.id = start.id;
    own.members = start.members;
    own.promises = sizes.read;
    own.accepts = sizes.write;
    own.election_ticks = start.options.election_ticks;
    own.resend_ticks = start.options.resend_ticks;
    own.candidates_beat = candidates_beat_;
    own.reads_in_log = start.options.reads == ReadPath::log;
    own.offers_again = kActsOnce;
    own.switches = start.switches;
    own.explain = start.explain;
    multipaxos::Storage<T> storage = static_cast<const BasicMultiPaxosDurable<T>&>(durable).storage();
    multipaxos::Values kept = storage.state.values();
    kept.incarnation = std::max(kept.incarnation, start.forgotten_starts);
    storage.state = MemoryValues<multipaxos::Values>(start.synchronous);
    storage.state.edit() = kept;
    auto replica = std::make_unique<BasicMultiPaxosReplica<T>>(multipaxos::MultiPaxos<T>(own, std::move(storage)), start);
    replica->trace_lines(start.lines);
    if (kept.incarnation == 0 && start.options.leads_first) replica->fire("election");
    return replica;
  }
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;

 private:
  static constexpr const char* kTimers[] = {"election", "heartbeat", "resend"};
  static constexpr const char* kMessages[] = {"Heartbeat", "Heartbeat reply", "Prepare", "Promise", "Accept", "Accepted", "Refused",
                                              "Decide", "Learn", "Learnt", "Forward", "Read", "Read reply"};
  static constexpr MessageClass kClasses[] = {
      {.type = "Heartbeat reply", .role = MessageClass::Role::report},
      {.type = "Accept", .value = MessageClass::Value::entries, .is_fenced = true},
      {.type = "Accepted", .value = MessageClass::Value::index},
      {.type = "Decide", .value = MessageClass::Value::index}};
  /// A world's commands have sessions, so that one that is decided twice acts once. What a real server's entries do is not known here.
  static constexpr bool kActsOnce = std::is_same_v<T, Command>;

  ProtocolInfo info_;
  bool candidates_beat_;
};

// Made in multipaxos_view.cpp, which also says what a person sees of them.
extern template class BasicMultiPaxosDurable<Command>;
extern template class BasicMultiPaxosReplica<Command>;
extern template class BasicMultiPaxosProtocol<Command>;
extern template class BasicMultiPaxosDurable<Payload>;
extern template class BasicMultiPaxosReplica<Payload>;
extern template class BasicMultiPaxosProtocol<Payload>;


}  // namespace paxoscope
