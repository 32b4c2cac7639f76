// Viewstamped Replication behind the face of all protocols (replica/replica.h).
#pragma once

#include <algorithm>

#include "kinds/kinds.h"
#include "replica/further_invariants.h"
#include "replica/coded.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "vr/preload.h"
#include "vr/stall_rules.h"
#include "vr/vr.h"

namespace paxoscope {

/// A view, and whose it is; none for view 0.
inline Epoch epoch_of(vr::View view, ServerSet members) {
  return view == 0 ? Epoch{} : Epoch{1, view, 0, vr::Vr::primary(members, view), true};
}

class VrDurable final : public CodedDurable<Command, VrDurable, vr::Storage> {
 public:
  using CodedDurable::CodedDurable;

  DiskFacts facts() const override {
    const vr::Values& values = storage().state.values();
    return {.promised = epoch_of(values.view, values.members),
            .last = {},
            .decided = values.commit,
            .length = storage().log.length(),
            .gone = storage().log.gone(),
            .runs = 1,
            .holds = 1,
            .members = values.members,
            .next = 0,
            .incarnation = UINT32_MAX};
  }
  const Command* at(LogIndex index) const override {
    const vr::Operation* operation = storage().log.at(index);
    return operation == nullptr ? nullptr : &operation->value;
  }
  uint64_t identity(LogIndex index) const override {
    const vr::Operation* operation = storage().log.at(index);
    if (operation == nullptr) return 0;
    Hasher hasher;
    operation->origin.add_to(hasher);
    return hasher.value() | 1;
  }
  AttemptName attempt(LogIndex index) const override {
    const vr::Operation* operation = storage().log.at(index);
    if (operation == nullptr) return {};
    return {operation->origin.server, operation->origin.incarnation, operation->origin.number};
  }
  Snapshot snapshot() const override {
    const auto& snapshot = storage().log.snapshot;
    return snapshot ? Snapshot{snapshot->index, &snapshot->state} : Snapshot{};
  }
  /// An operation counts in the view that its log is from.
  AcceptedLog accepted() const override {
    const vr::Values& values = storage().state.values();
    return {epoch_of(values.last_normal, values.members), storage().log.length(), 0, {1, values.members, majority_of(values.members), 0, 0}};
  }
  void configurations(std::vector<Configuration>& out) const override {
    const ServerSet members = storage().state.values().members;
    if (members != 0) out.push_back({1, members, 0, 0, 0, true});
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override;
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(storage()); }
  /// Logs whose operations of an index are of the same view are the same up to there.
  void learn_decided(const Durable& other) override {
    const vr::Storage& known = static_cast<const VrDurable&>(other).storage();
    LogIndex commit = std::min(known.state.values().commit, storage().log.length());
    const auto same = [&](LogIndex index) {
      const auto *here = storage().log.at(index), *there = known.log.at(index);
      return here != nullptr && there != nullptr && here->view == there->view;
    };
    while (commit > storage().state.values().commit && !same(commit)) --commit;
    if (commit > storage().state.values().commit) own().state.edit().commit = commit;
  }
  void forget() override {
    const vr::Values kept = storage().state.values();
    own() = vr::Storage();
    own().state.edit() = {kept.members, kept.starts, 0, 0, 0};
  }
};

class VrReplica final : public CodedReplica<Command, VrReplica, vr::Vr, vr::Message, VrDurable> {
 public:
  using CodedReplica::CodedReplica;

  Result<uint64_t> propose(const Command& entry) override { return server_.propose(entry); }
  void take(Output<Command>& out) override {
    CodedReplica::take(out);
    if (explains_) tell_placed(out.news);
    server_.take_settled(out.news);
  }
  Facts facts() const override {
    const vr::Values& values = server_.values();
    const Epoch view = epoch_of(values.view, values.members);
    return {.promised = view,
            .leads = server_.leads() ? view : Epoch{},
            .decided = values.commit,
            .length = server_.log().length(),
            .runs = 1,
            .joins = 0,
            .standing = server_.status() == vr::Status::recovering ? Standing::joining : Standing::member,
            .left = 0,
            .timer_ticks = server_.ticks_to_next_timer(),
            .waiting = server_.waiting().size(),
            .broken = nullptr};
  }
  Aims aims() const override {
    const vr::Values& values = server_.values();
    const Epoch view = epoch_of(values.view, values.members);
    const bool normal = server_.status() == vr::Status::normal;
    return {.stands = view.owner == server_.config().id ? view : Epoch{},
            .follows = normal ? view : Epoch{},
            .place = 1,
            .wants = 0,
            .timer = server_.next_timer()};
  }
  Quorum quorum(LogIndex) const override {
    const ServerSet members = server_.config().members;
    return {1, members, majority_of(members), 0, 0};
  }
  void describe(const LogWindow& window, ServerView& view) const override;
  void fire(std::string_view timer) override {
    if (timer == "election") return server_.change_view();
    timer == "heartbeat" ? server_.beat() : server_.repair();
  }
  void trace_lines(LineTracer lines) override { server_.trace_lines(lines); }
  Result<void> compact(LogIndex index, Compaction how) override {
    if (how == Compaction::trim) return fail("Viewstamped Replication cannot trim its log without a snapshot; take a snapshot instead");
    if (how == Compaction::everywhere) return fail("in Viewstamped Replication each server takes its own snapshots; name one server instead of 'all'");
    return server_.compact(index);
  }

 private:
  void tell_placed(std::vector<News<Command>>& news) {
    const auto& waiting = server_.waiting();
    if (waiting.size() > kMostPlaced || !may_have_new_places(waiting)) return;
    const auto before = static_cast<std::ptrdiff_t>(news.size());
    for (const vr::Vr::Waiting& request : waiting) {
      News<Command>& one = news.emplace_back();
      one.number = request.number;
      one.fate = Fate::placed;
    }
    const vr::Log& log = server_.log();
    for (LogIndex index = std::max(server_.values().commit, log.gone()) + 1; index <= log.length(); ++index) {
      const vr::Operation& operation = *log.at(index);
      if (operation.origin.server != server_.config().id || operation.origin.incarnation != server_.values().starts) continue;
      // The requests are in the order of their numbers.
      const auto one = std::lower_bound(news.begin() + before, news.end(), operation.origin.number,
                                        [](const News<Command>& placed, uint64_t wanted) { return placed.number < wanted; });
      if (one == news.end() || one->number != operation.origin.number) continue;
      one->index = index;
      one->ballot = epoch_of(operation.view, server_.config().members);
    }
  }
};

class VrProtocol final : public CodedProtocol<Command, vr::Message, VrDurable, vr::Storage> {
 public:
  VrProtocol(const char* id, const char* name, bool disks)
      : info_{.id = id,
              .name = name,
              .traits = {.timers_restart = true,
                         .elections_hurry = true,
                         .tells_outcome = false,
                         .hub_suffices = false,
                         .flexible_quorums = false,
                         .seals_logs = false,
                         .keeps_disks = disks,
                         .reconfigures = false,
                         .epochs_are_terms = true,
                         .rotates_leaders = true},
              .words = {"view", "configuration", "joined", "follows", "superseded", "commit", "committed",
                        "prepared", "promise", "primary"},
              .rules = vr::rules(),
              .switches = vr::switches(),
              .timers = kTimers,
              .message_kinds = std::variant_size_v<vr::Body>,
              .message_names = kMessages,
              .supports = {.first_leader = true, .election_timeout = true, .resend = true, .log_reads = true, .initial_logs = disks},
              .pseudo_code = vr::pseudo_code(),
              .code_features = disks ? "disks" : "",
              .kind = &kReplicatedLogKind,
              .narration = vr::narration(),
              .textbook = &vr::textbook(disks),
              .message_classes = kClasses,
              .short_name = disks ? "VR" : nullptr,
              .sends_to_itself = false,
              .further_invariants = kChosenInvariants,
              .stall_rules = vr::kStallRules,
              .subjects = &vr::kSubjects} {}
  const ProtocolInfo& info() const override { return info_; }
  std::unique_ptr<Durable<Command>> empty() const override { return std::make_unique<VrDurable>(vr::Storage()); }
  std::unique_ptr<Durable<Command>> preloaded(const InitialState<Command>& initial) const override {
    return info_.traits.keeps_disks ? std::make_unique<VrDurable>(vr::preload(initial)) : nullptr;
  }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start, const Durable<Command>& durable) const override {
    if (!contains(start.members, start.id)) return fail("in Viewstamped Replication every server must be a member from the start");
    vr::Config own;
    own.id = start.id;
    own.members = start.members;
    own.disks = info_.traits.keeps_disks;
    own.leads_first = start.options.leads_first;
    own.silence_ticks = start.options.election_ticks;
    own.resend_ticks = start.options.resend_ticks;
    own.switches = start.switches;
    own.explain = start.explain;
    own.lines = start.lines;
    own.optimizations = start.options.optimizations;
    VrDurable found(static_cast<const VrDurable&>(durable).storage());
    const uint32_t starts = std::max(found.storage().state.values().starts, start.forgotten_starts);
    const bool first = starts == 0;
    if (!own.disks && !first) found.forget();
    vr::Storage storage{found.storage().log, MemoryValues<vr::Values>(start.synchronous)};
    storage.state.edit() = found.storage().state.values();
    storage.state.edit().starts = starts;
    return std::make_unique<VrReplica>(vr::Vr(own, std::move(storage)), start);
  }
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;

 private:
  static constexpr const char* kTimers[] = {"election", "heartbeat", "resend"};
  static constexpr const char* kMessages[] = {"Heartbeat", "Request", "Prepare", "PrepareOk", "Commit", "StartViewChange",
                                              "DoViewChange", "StartView", "GetState", "NewState", "Recovery", "Recovery reply"};
  static constexpr MessageClass kClasses[] = {
      {.type = "PrepareOk", .value = MessageClass::Value::index},
      {.type = "DoViewChange", .role = MessageClass::Role::request},
      {.type = "StartView", .is_fenced = true},
      {.type = "Recovery reply", .role = MessageClass::Role::report}};

  ProtocolInfo info_;
};

}  // namespace paxoscope
