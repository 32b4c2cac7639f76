// Paxos behind the face of all protocols (replica/replica.h): a log with room for one entry. Nobody leads.
#pragma once

#include "kinds/kinds.h"
#include "paxos/paxos.h"
#include "paxos/stall_rules.h"
#include "paxos/subjects.h"
#include "replica/further_invariants.h"
#include "replica/coded.h"
#include "replica/initial_state.h"
#include "replica/key_value.h"

namespace paxoscope {

class PaxosDurable final : public CodedDurable<Command, PaxosDurable, paxos::Paxos::State> {
 public:
  using CodedDurable::CodedDurable;
  const paxos::Values& values() const { return storage().values(); }

  DiskFacts facts() const override {
    return {.promised = epoch_of(values().promised),
            .last = {},
            .decided = values().decided ? LogIndex{1} : 0,
            .length = at(1) != nullptr ? LogIndex{1} : 0,
            .gone = 0,
            .runs = 1,
            .holds = 1,
            .members = values().members,
            .next = 0,
            .incarnation = UINT32_MAX};
  }
  /// What it knows to be chosen; otherwise what it has accepted.
  const Command* at(LogIndex index) const override {
    if (index != 1) return nullptr;
    return values().decided ? &values().decision : values().accepted ? &values().value : nullptr;
  }
  uint64_t identity(LogIndex index) const override { return at(index) != nullptr ? at(index)->identity() : 0; }
  AttemptName attempt(LogIndex) const override { return {}; }
  Snapshot snapshot() const override { return {}; }
  AcceptedLog accepted() const override {
    if (!values().accepted) return {};
    const ServerSet acceptors = values().members & values().roles.acceptors;
    return {epoch_of(values().accepted), 1, 0, {1, acceptors, count_of(acceptors) / 2 + 1, 0, 0}};
  }
  void configurations(std::vector<Configuration>& out) const override {
    if (values().members != 0) out.push_back({1, values().members, 0, 0, 0, true});
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override;
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(storage()); }
  void learn_decided(const Durable&) override {}
};

class PaxosReplica final : public CodedReplica<Command, PaxosReplica, paxos::Paxos, paxos::Message, PaxosDurable> {
 public:
  using CodedReplica::CodedReplica;

  Result<uint64_t> propose(const Command& entry) override {
    if (const char* why = refuses()) return fail(why);
    return server_.propose(entry);
  }
  Result<uint64_t> read() override {
    if (const char* why = refuses()) return fail(why);
    return server_.read();
  }
  Result<void> choose_ballot(uint32_t number) override {
    if (const char* why = refuses()) return fail(why);
    return server_.choose_round(number);
  }
  void take(Output<Command>& out) override {
    CodedReplica::take(out);
    server_.take_settled(out.news);
  }
  Facts facts() const override {
    const DiskFacts kept = durable().facts();
    return {.promised = kept.promised,
            .leads = {},
            .decided = kept.decided,
            .length = kept.length,
            .runs = 1,
            .joins = 0,
            .standing = Standing::member,
            .left = 0,
            .timer_ticks = server_.ticks_to_next_timer(),
            .waiting = server_.requests().size(),
            .broken = server_.broken_fact()};
  }
  Aims aims() const override {
    const bool stands = server_.phase() == paxos::Phase::preparing || server_.phase() == paxos::Phase::accepting;
    return {.stands = stands ? epoch_of(server_.ballot()) : Epoch{}, .follows = {}, .place = 1, .wants = 0, .timer = "resend"};
  }
  Quorum quorum(LogIndex) const override { return {1, server_.config().acceptors(), server_.config().accepts, 0, 0}; }
  void describe(const LogWindow& window, ServerView& view) const override;
  void fire(std::string_view) override { server_.fire_timer(); }
  void reseed(uint64_t seed) override { server_.reseed(seed); }
  std::span<const UnstoredAcceptance> unstored_acceptances() const override { return server_.unstored_acceptances(); }
  void trace_lines(LineTracer tracer) override { server_.trace_lines(tracer); }

 private:
  static constexpr size_t kMostRequests = 1024;

  /// Null: it takes a request.
  const char* refuses() const {
    if (!contains(server_.config().roles.proposers, server_.config().id)) return "this server is not a proposer, so it cannot handle requests";
    return server_.requests().size() >= kMostRequests ? "too many proposals are pending at this server; try again later" : nullptr;
  }
};

class PaxosProtocol final : public CodedProtocol<Command, paxos::Message, PaxosDurable, paxos::Paxos::State> {
 public:
  const ProtocolInfo& info() const override {
    static constexpr const char* kTimers[] = {"resend"};
    static constexpr const char* kMessages[] = {"Query", "Decided", "Prepare", "Promise", "Accept", "Accepted", "Refused"};
    static constexpr MessageClass kClasses[] = {
        {.type = "Accept", .value = MessageClass::Value::entries, .is_fenced = true},
        {.type = "Accepted", .value = MessageClass::Value::index}};
    static const ProtocolInfo kInfo{.id = "paxos",
                                    .name = "Paxos",
                                    .traits = {.draws_timeouts = true,
                                               .timers_restart = true,
                                               .decides_one_value = true,
                                               .reads_beside_log = true,
                                               .reconfigures = false,
                                               .compacts = false},
                                    .words = {.decide = "choose", .final = "chosen", .leader = "proposer"},
                                    .rules = paxos::rules(),
                                    .switches = paxos::switches(),
                                    .timers = kTimers,
                                    .message_kinds = std::variant_size_v<paxos::Body>,
                                    .message_names = kMessages,
                                    .supports = {.roles = true, .election_timeout = true, .resend = true, .initial_acceptors = true},
                                    .pseudo_code = paxos::pseudo_code(),
                                    .kind = &kSingleValueKind,
                                    .narration = paxos::narration(),
                                    .textbook = &paxos::textbook(),
                                    .message_classes = kClasses,
                                    .sends_to_itself = false,
                                    .further_invariants = kChosenInvariants,
                                    .stall_rules = paxos::kStallRules,
                                    .subjects = &paxos::kSubjects};
    return kInfo;
  }
  std::unique_ptr<Durable<Command>> empty() const override { return std::make_unique<PaxosDurable>(paxos::Paxos::State()); }
  /// The given ballots get no proposer, so none of them can collide with a ballot of the run.
  std::unique_ptr<Durable<Command>> preloaded(const InitialState<Command>& initial) const override {
    paxos::Paxos::State storage;
    paxos::Values& values = storage.edit();
    values.members = initial.members;
    values.promised = {initial.promised.value_or(initial.highest).n, 0, 0};
    if (!initial.entries.empty()) {
      values.accepted = {initial.entries.front().ballot.n, 0, 0};
      values.value = initial.entries.front().value;
    }
    values.initial_round = std::max(initial.highest.n, values.promised.n);
    return std::make_unique<PaxosDurable>(std::move(storage));
  }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start, const Durable<Command>& durable) const override {
    paxos::Config own;
    own.id = start.id;
    own.members = start.members;
    own.roles = start.options.roles;
    own.resend_ticks = start.options.resend_ticks;
    own.retry_ticks = start.options.election_ticks;
    own.seed = start.seed;
    own.switches = start.switches;
    own.explain = start.explain;
    own.lines = start.lines;
    own.optimizations = start.options.optimizations;
    const QuorumSizes sizes = quorum_sizes(start.options, count_of(own.acceptors()), own.on(paxos::Switch::S5_intersect));
    own.promises = sizes.read;
    own.accepts = sizes.write;
    if (!contains(start.members, start.id)) return fail("in Paxos every server must be a member from the start");
    paxos::Paxos::State storage(start.synchronous);
    storage.edit() = static_cast<const PaxosDurable&>(durable).values();
    if (!contains(own.acceptors(), own.id)) storage.edit().promised = storage.edit().accepted = {};  // Preloading knows no roles.
    return std::make_unique<PaxosReplica>(paxos::Paxos(own, std::move(storage)), start);
  }
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;
};

}  // namespace paxoscope
