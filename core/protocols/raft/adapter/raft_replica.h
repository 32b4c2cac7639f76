// Raft behind the face of all protocols (replica/replica.h). T: an entry of the log, a world's Command or a real server's Payload.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "kinds/kinds.h"
#include "raft/adapter/stall_rules.h"
#include "raft/log/preload.h"
#include "raft/log/promise_record.h"
#include "raft/explain/raft_view.h"
#include "raft/service.h"
#include "replica/further_invariants.h"
#include "replica/coded.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/payload.h"

namespace paxoscope {

inline raft::Servers raft_servers(ServerSet set) {
  raft::Servers servers;
  for (ServerId id : servers_in(set)) servers.add(id);
  return servers;
}
inline ServerSet set_of(const raft::Servers& servers) {
  ServerSet set = 0;
  for (ServerId id : servers) set |= server_bit(id);
  return set;
}
inline Quorum quorum_of(const raft::Membership& membership) {
  const ServerSet voters = set_of(membership.voters), outgoing = set_of(membership.outgoing);
  return {1, voters, majority_of(voters), outgoing, outgoing == 0 ? 0 : majority_of(outgoing)};
}

/// Null where there is none yet.
template <class T>
const raft::Membership* newest_membership(const raft::Storage<T>& storage) {
  if (const LogIndex index = storage.marks.membership_before(storage.log.length()); index != 0)
    return storage.marks.at(index).membership.get();
  return storage.snapshot ? storage.snapshot->membership.get() : storage.state.values().initial.get();
}

template <class T>
class BasicRaftDurable final : public CodedDurable<T, BasicRaftDurable<T>, raft::Storage<T>> {
 public:
  using Base = CodedDurable<T, BasicRaftDurable<T>, raft::Storage<T>>;
  using Base::Base;
  using Base::storage;
  using typename Durable<T>::Snapshot;

  DiskFacts facts() const override {
    const raft::Storage<T>& kept = storage();
    const raft::RaftValues& values = kept.state.values();
    const raft::Membership* newest = newest_membership(kept);
    const bool known = newest != nullptr && !newest->voters.empty();
    return {.promised = term_epoch(values.term, values.vote),
            .last = term_epoch(kept.marks.last_term(), 0),
            .decided = std::max(values.commit, kept.log.trimmed_to()),
            .length = kept.log.length(),
            .gone = kept.log.trimmed_to(),
            .runs = known ? newest->number : 0,
            .holds = newest != nullptr ? newest->number : 0,
            .members = newest != nullptr ? set_of(newest->voters) | set_of(newest->outgoing) : 0,
            .next = newest != nullptr && newest->joint() ? set_of(newest->voters) : 0,
            .incarnation = UINT32_MAX};
  }
  const T* at(LogIndex index) const override { return holds(index) ? &storage().log.at(index) : nullptr; }
  uint64_t identity(LogIndex index) const override {
    if (!holds(index)) return 0;
    const raft::Mark& mark = storage().marks.at(index);
    Hasher hasher;
    hasher.add(entry_identity(mark, storage().log.at(index), index), mark.term);
    return hasher.value() | 1;
  }
  Epoch created_in(LogIndex index) const override { return holds(index) ? term_epoch(storage().marks.at(index).term, 0) : Epoch{}; }
  /// By its place, term and index: a command that was forwarded may stand in two.
  AttemptName attempt(LogIndex index) const override {
    return holds(index) ? AttemptName{1, storage().marks.at(index).term, index} : AttemptName{};
  }
  Snapshot snapshot() const override {
    const auto& snapshot = storage().snapshot;
    return snapshot ? Snapshot{snapshot->index, &snapshot->state} : Snapshot{};
  }
  /// R5: an entry counts in its own term alone. With it count those before it.
  AcceptedLog accepted() const override {
    const raft::Storage<T>& kept = storage();
    const raft::Term term = kept.state.values().term;
    const raft::Membership* newest = newest_membership(kept);
    if (newest == nullptr || term == 0 || kept.marks.last_term() != term) return {};
    return {term_epoch(term, 0), kept.log.length(), 0, quorum_of(*newest)};
  }
  void configurations(std::vector<Configuration>& out) const override {
    const raft::Storage<T>& kept = storage();
    const LogIndex commit = kept.state.values().commit;
    const auto add = [&](const raft::Membership* one, LogIndex index) {
      if (one == nullptr || one->voters.empty()) return;
      out.push_back({one->number, set_of(one->voters), set_of(one->outgoing), set_of(one->learners) | set_of(one->learners_next),
                     index, index <= commit});
    };
    const size_t before = out.size();
    for (LogIndex index = kept.marks.membership_before(kept.log.length()); index != 0; index = kept.marks.membership_before(index - 1))
      add(kept.marks.at(index).membership.get(), index);
    if (kept.snapshot)
      add(kept.snapshot->membership.get(), kept.snapshot->membership_index);
    else
      add(kept.state.values().initial.get(), 0);
    std::reverse(out.begin() + static_cast<std::ptrdiff_t>(before), out.end());
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override;
  void add_to(Hasher& hasher) const override { storage().add_to(hasher); }
  std::string bytes() const override {
    if constexpr (kHasBytes) return without_promise().Base::bytes() + raft::promise_record(0, promise_ticks());
    return {};
  }
  std::string changes(const Durable<T>& before) const override {
    if constexpr (kHasBytes)
      return (promise_ticks() == 0 ? Base::changes(before) : without_promise().Base::changes(before)) +
             raft::promise_record(static_cast<const BasicRaftDurable&>(before).promise_ticks(), promise_ticks());
    return {};
  }
  Result<void> apply(std::string_view changes) override {
    if constexpr (kHasBytes) {
      ChangeReader in(changes);
      uint32_t ticks = promise_ticks();
      in.value(this->own());
      raft::read_promise_record(in, ticks);
      this->own().state.edit().lease_promise_ticks = ticks;
      if (in.done()) return {};
    }
    return fail("the stored changes are corrupt or belong to another protocol");
  }
  /// A snapshot and the commit index that it brings are one write, and logs that have the same term at an index are the same up
  /// to there.
  void learn_decided(const Durable<T>& other) override {
    const raft::Storage<T>& known = static_cast<const BasicRaftDurable<T>&>(other).storage();
    raft::Storage<T>& own = this->own();
    if (known.log.trimmed_to() > own.log.trimmed_to()) return;
    LogIndex commit = std::min(known.state.values().commit, own.log.length());
    while (commit > own.log.trimmed_to() && commit > known.log.trimmed_to() && own.marks.term_at(commit) != known.marks.term_at(commit))
      --commit;
    if (commit > own.state.values().commit) own.state.edit().commit = commit;
  }
  /// The simulator calls this at a crash while commitIndex is volatile.
  void forget() override { this->own().state.edit().commit = storage().log.trimmed_to(); }

 private:
  uint32_t promise_ticks() const { return storage().state.values().lease_promise_ticks; }
  /// The write-ahead log has a record of its own for the promise, after the other values.
  BasicRaftDurable without_promise() const {
    BasicRaftDurable rest(storage());
    rest.own().state.edit().lease_promise_ticks = 0;
    return rest;
  }
  bool holds(LogIndex index) const { return index > storage().log.trimmed_to() && index <= storage().log.length(); }
};

template <class T>
class BasicRaftReplica final
    : public CodedReplica<T, BasicRaftReplica<T>, raft::Service<T>, raft::Message<T>, BasicRaftDurable<T>> {
 public:
  using Service = raft::Service<T>;
  using Raft = typename Service::Server;
  using Base = typename BasicRaftReplica::CodedReplica;
  using Base::Base;
  const Raft& raft() const { return server_.server(); }

  void tick(uint32_t ticks) override { pass_ticks(server_, ticks); }
  Result<uint64_t> propose(const T& entry) override { return server_.propose_command(entry); }
  Result<uint64_t> read() override { return server_.read_command(); }
  void take(Output<T>& out) override {
    Base::take(out);
    if (this->explains_) tell_placed(out.news);
    server_.take_settled(out.news);
  }
  Facts facts() const override {
    const raft::Storage<T>& kept = raft().storage();
    const raft::Membership& now = *raft().membership();
    const ServerId self = raft().config().id;
    const LogIndex decided = std::max(raft().commit_index(), kept.log.trimmed_to());
    const bool gone = !now.has(self) && raft().membership_committed();
    const char* broken = raft().broken_fact();
    if (broken == nullptr && decided > kept.log.length()) broken = "commitIndex never exceeds the log length";
    return {.promised = term_epoch(raft().term(), raft().leader() != 0 ? raft().leader() : raft().values().vote),
            .leads = raft().is_leader() ? term_epoch(raft().term(), self) : Epoch{},
            .decided = decided,
            .length = kept.log.length(),
            .runs = gone || now.voters.empty() ? 0 : now.number,
            .joins = 0,
            .standing = standing(),
            .left = gone && !now.voters.empty() && !now.joint() && !raft().is_leader() ? now.number : 0,
            .timer_ticks = raft().ticks_to_next_timer(),
            .waiting = server_.unsettled(),
            .broken = broken};
  }
  Aims aims() const override {
    const raft::Membership& now = *raft().membership();
    const raft::Servers* wanted = raft().wanted_voters();
    const bool stands = raft().role() == raft::Role::candidate || raft().is_leader();
    return {.stands = stands ? term_epoch(raft().term(), raft().config().id) : Epoch{},
            .follows = raft().leader() != 0 ? term_epoch(raft().term(), raft().leader()) : Epoch{},
            .place = now.voters.empty() ? 0 : now.number,
            .wants = wanted != nullptr ? set_of(*wanted) : 0,
            .timer = next_timer()};
  }
  /// The membership by which it has counted, as long as that is known.
  Quorum quorum(LogIndex index) const override {
    const raft::MembershipRef& counted = raft().commit_membership();
    return quorum_of(counted && index <= raft().commit_index() ? *counted : *raft().membership());
  }
  void describe(const LogWindow& window, ServerView& view) const override;
  void clock_starts_in(uint32_t ticks) override { server_.server().clock_starts_in(ticks); }
  void fire(std::string_view timer) override {
    if (timer == "election")
      server_.server().fire_election();
    else
      server_.server().fire_heartbeat();
  }
  /// Nobody waits for it: the log alone says when it is done.
  Result<uint64_t> reconfigure(const T&, ServerSet members, ServerId first_leader) override {
    if (count_of(members) > kMaxServers) return fail("a configuration can have at most " + std::to_string(kMaxServers) + " servers");
    if (Result<void> taken = server_.reconfigure(raft_servers(members), first_leader); !taken)
      return tl::unexpected<Error>(taken.error());
    return 0;
  }
  void trace_lines(LineTracer tracer) override { server_.server().trace_lines(tracer); }
  void reseed(uint64_t seed) override { server_.server().reseed(seed); }
  bool defer_writes() override {
    server_.server().storage().state.defer_writes();
    return true;
  }
  ServerSet learners() const override { return set_of(raft().membership()->learners); }
  Result<void> set_learners(ServerSet wanted) override {
    const ServerSet removed = learners() & ~wanted;
    std::vector<raft::Change> changes;
    for (ServerId id : servers_in(removed)) changes.push_back({raft::ChangeKind::remove, id});
    for (ServerId id : servers_in(wanted & ~learners())) changes.push_back({raft::ChangeKind::add_learner, id});
    // A reconfiguration that waits for a removed learner would add it again, so it is abandoned.
    if ((aims().wants & removed) != 0) (void)server_.server().reconfigure(raft().membership()->voters);
    return server_.server().change_membership(changes);
  }
  Result<void> compact(LogIndex index, Compaction how) override {
    if (how == Compaction::trim) return fail("Raft cannot trim its log without a snapshot; take a snapshot instead");
    if (how == Compaction::everywhere) return fail("in Raft each server takes its own snapshots; name one server instead of 'all'");
    const auto taken = server_.server().perform_snapshot(index);
    if (!taken) return tl::unexpected<Error>(taken.error());
    return {};
  }

 private:
  using Base::server_;
  using Base::tick_us_;

  /// It has a vote, as far as is committed.
  bool takes_part() const {
    const raft::Membership& now = *raft().membership();
    return now.votes(raft().config().id) || (!raft().membership_committed() && !now.voters.empty());
  }
  Standing standing() const {
    const raft::Membership& now = *raft().membership();
    if (takes_part()) return Standing::member;
    if (now.voters.empty()) return Standing::spare;
    return now.listens(raft().config().id) ? Standing::joining : Standing::removed;
  }
  /// A leader's election timer is its look for a quorum.
  const char* next_timer() const {
    if (!raft().is_leader()) return "election";
    const uint32_t election = raft().election_timeout_ticks() - raft().election_elapsed_ticks();
    return raft().config().check_quorum && raft().ticks_to_next_timer() == election ? "quorum" : "heartbeat";
  }
  /// Without an index: it was forwarded, or waits for a leader.
  void tell_placed(std::vector<News<T>>& news) const {
    if (server_.unsettled() > this->kMostPlaced) return;
    server_.each_waiting([&](uint64_t number, raft::Term term, LogIndex index) {
      News<T>& one = news.emplace_back();
      one.number = number;
      one.fate = Fate::placed;
      one.index = index;
      if (index != 0) one.ballot = term_epoch(term, raft().config().id);
    });
  }
  // raft_view.cpp
  void describe_role(ServerView& view) const;
  void describe_leader(ServerView& view) const;
  void describe_timers(ServerView& view) const;
};

/// One of the four kinds: plain, with PreVote (R8), with CheckQuorum (R9), with both.
template <class T>
class BasicRaftProtocol final : public CodedProtocol<T, raft::Message<T>, BasicRaftDurable<T>, raft::Storage<T>> {
 public:
  BasicRaftProtocol(const char* id, const char* name, bool pre_vote, bool check_quorum)
      : info_{.id = id,
              .name = name,
              .traits = {.draws_timeouts = true,
                         .timers_restart = true,
                         .decides_once = false,
                         .tells_outcome = false,
                         .leader_per_number = true,
                         .leader_keeps_quorum = check_quorum,
                         .hub_suffices = false,
                         .removed_must_stop = true,
                         .flexible_quorums = false,
                         .seals_logs = false,
                         .reads_beside_log = true,
                         .has_learners = true,
                         .epochs_are_terms = true,
                         .pre_votes = pre_vote},
              .words = {"term", "configuration", "joined", "follows", "superseded", "commit", "committed", "stored", "vote"},
              .rules = raft::rules(),
              .switches = raft::switches(),
              .timers = kTimers,
              .message_kinds = std::variant_size_v<raft::Body<T>>,
              .message_names = kMessages,
              .supports = {.first_leader = true, .election_timeout = true, .message_entries = true, .empty_probes = true,
                           .log_reads = true, .lease_reads = check_quorum, .heartbeat = true, .pre_vote = true,
                           .initial_logs = true, .initial_votes = true},
              .pseudo_code = raft::pseudo_code(),
              .code_features = pre_vote && check_quorum ? "prevote checkquorum loyal-followers"
                               : pre_vote               ? "prevote loyal-followers"
                               : check_quorum           ? "checkquorum loyal-followers"
                                                        : "",
              .kind = &kReplicatedLogKind,
              .narration = raft::narration(),
              .extension = pre_vote && check_quorum ? "PreVote and CheckQuorum" : pre_vote ? "PreVote" : check_quorum ? "CheckQuorum" : nullptr,
              .textbook = &raft::textbook(),
              .message_classes = kClasses,
              .sends_to_itself = false,
              .further_invariants = kTermLogInvariants,
              .stall_rules = raft::kStallRules,
              .subjects = &raft::kSubjects} {}
  /// The same, whose servers keep their steps: BasicRaftReplica::raft().steps().
  BasicRaftProtocol traced() const {
    BasicRaftProtocol same = *this;
    same.trace_ = true;
    return same;
  }

  const ProtocolInfo& info() const override { return info_; }
  std::unique_ptr<Durable<T>> empty() const override {
    return std::make_unique<BasicRaftDurable<T>>(raft::Storage<T>{{}, {}, MemoryValues<raft::RaftValues>(true), {}});
  }
  Result<std::unique_ptr<Durable<T>>> read(std::string_view bytes) const override {
    if constexpr (kHasBytes) {
      raft::Storage<T> storage;
      Reader in(bytes);
      in.value(storage);
      raft::read_promise_record(in, storage.state.edit().lease_promise_ticks);
      if (in.done()) return std::make_unique<BasicRaftDurable<T>>(std::move(storage));
    }
    return fail("the bytes are not valid stored state for " + std::string(info_.name));
  }
  std::unique_ptr<Durable<T>> preloaded(const InitialState<T>& initial) const override {
    return std::make_unique<BasicRaftDurable<T>>(raft::preload(initial));
  }
  Result<std::unique_ptr<Replica<T>>> start(const Start& start, const Durable<T>& durable) const override {
    const bool check_quorum = info_.traits.leader_keeps_quorum;
    raft::Config own;
    own.id = start.id;
    if (contains(start.members, start.id)) {
      own.initial.voters = raft_servers(start.members & ~start.options.learners);
      own.initial.learners = raft_servers(start.members & start.options.learners);
    }
    own.election_ticks = start.options.election_ticks;
    own.heartbeat_ticks = std::max<uint32_t>(start.options.heartbeat_ticks != 0 ? start.options.heartbeat_ticks : own.election_ticks / 5, 1);
    own.seed = start.seed;
    own.pre_vote = start.options.pre_vote.value_or(info_.traits.pre_votes);
    own.check_quorum = check_quorum;
    own.reads = start.options.reads == ReadPath::lease && !check_quorum ? ReadPath::read_index : start.options.reads;
    own.clock_drift_permille = start.options.clock_drift_permille;
    if (start.options.message_entries != 0) own.max_message_entries = start.options.message_entries;
    own.empty_probes = start.options.empty_probes;
    own.chunk_items = start.options.snapshot_items;
    own.switches = start.switches;
    own.optimizations = start.options.optimizations;
    own.explain = start.explain;
    own.trace = trace_;
    const raft::Storage<T>& kept = static_cast<const BasicRaftDurable<T>&>(durable).storage();
    const bool fresh = kept.state.values().incarnation == 0 && start.forgotten_starts == 0;
    raft::Storage<T> storage{kept.log, kept.marks, MemoryValues<raft::RaftValues>(start.synchronous), kept.snapshot};
    storage.state.edit() = kept.state.values();
    storage.state.edit().incarnation = std::max(kept.state.values().incarnation, start.forgotten_starts);
    auto service = BasicRaftReplica<T>::Service::with(own, std::move(storage));
    if (!service) return tl::unexpected<Error>(service.error());
    auto replica = std::make_unique<BasicRaftReplica<T>>(std::move(*service), start);
    replica->trace_lines(start.lines);
    replica->raft().trace_start();
    if (fresh && start.options.leads_first) replica->fire("election");
    return replica;
  }
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;

 private:
  static constexpr const char* kTimers[] = {"election", "heartbeat"};
  static constexpr const char* kMessages[] = {
      "Heartbeat", "Heartbeat reply", "PreVote", "PreVote reply", "RequestVote", "RequestVote reply", "AppendEntries",
      "AppendEntries reply", "Refused", "TimeoutNow", "Forward", "ReadIndex", "ReadIndex reply", "InstallSnapshot",
      "InstallSnapshot reply"};
  static constexpr MessageClass kClasses[] = {
      {.type = "Heartbeat reply", .role = MessageClass::Role::report},
      {.type = "PreVote reply", .role = MessageClass::Role::pre_vote},
      {.type = "RequestVote", .is_fenced = true},
      {.type = "RequestVote reply", .role = MessageClass::Role::vote},
      {.type = "AppendEntries", .value = MessageClass::Value::entries, .is_fenced = true},
      {.type = "AppendEntries reply", .role = MessageClass::Role::acknowledgement, .value = MessageClass::Value::index},
      {.type = "ReadIndex reply", .value = MessageClass::Value::index},
      {.type = "InstallSnapshot", .is_fenced = true}};

  ProtocolInfo info_;
  bool trace_ = false;
};

// Made in raft_view.cpp and raft_message_view.cpp, which also say what a person sees of them.
extern template class BasicRaftDurable<Command>;
extern template class BasicRaftReplica<Command>;
extern template class BasicRaftProtocol<Command>;
extern template class BasicRaftDurable<Payload>;
extern template class BasicRaftReplica<Payload>;
extern template class BasicRaftProtocol<Payload>;

using RaftMessage = raft::Message<Command>;
using RaftStorage = raft::Storage<Command>;
using RaftDurable = BasicRaftDurable<Command>;
using RaftReplica = BasicRaftReplica<Command>;
using RaftProtocol = BasicRaftProtocol<Command>;

}  // namespace paxoscope
