// Two-phase and three-phase commit behind the interface of all protocols. The simulator sees a log with one
// entry per transaction: its command if it is prepared or committed, and a no-op if it has aborted.
#include "two_phase_commit/factory.h"

#include "kinds/kinds.h"
#include "replica/coded.h"
#include "two_phase_commit/stall_rules.h"
#include "two_phase_commit/three_phase_views.h"
#include "two_phase_commit/views.h"
#include "view/observation.h"

namespace paxoscope::two_phase_commit {
namespace {

/// Differs from every command's identity, so that logs with different outcomes disagree.
constexpr uint64_t kAbortedIdentity = UINT64_MAX;

/// Adds the outcomes to the cells, and the votes that the persistent state implies.
void describe_transactions(const PersistentState& state, ServerView& view) {
  for (LogCell& cell : view.cells) {
    if (!state.is_prepared(cell.index))
      cell.outcome =
          state.has_committed(cell.index) ? TransactionOutcome::committed : TransactionOutcome::aborted;
    if (cell.outcome != TransactionOutcome::aborted) cell.vote = TransactionVote::yes;
  }
}

/// A variant names its server and its views, and describes itself.
struct TwoPhaseVariant {
  using Node = Server;
  static constexpr auto kMessageLabel = message_label;
  static constexpr auto kDescribeMessage = describe_message;
  static constexpr auto kDescribeDisk = describe_disk;
  static constexpr auto kDescribeServer = describe_server;
  static constexpr const char* kSpareError =
      "in two-phase commit every server must be a member from the start";

  static ProtocolInfo info() {
    static constexpr const char* kTimers[] = {kTimerName};
    return {.id = "2pc",
            .name = "Two-phase commit",
            .traits = {.timers_restart = true,
                       .elections_hurry = true,  // A vote, like an election, must finish within one timeout.
                       .decides_once = false,    // Every abort is the same no-op.
                       .tells_outcome = false,
                       .hub_suffices = false,
                       .flexible_quorums = false,
                       .has_gaps = true,  // Each transaction is settled on its own.
                       .reconfigures = false,
                       .compacts = false,
                       .epochs_are_terms = true},
            .words = {.epoch = "transaction",
                      .joined = "reached",
                      .stored = "prepared",
                      .promise = "vote",
                      .leader = "coordinator"},
            .rules = rules(),
            .switches = switches(),
            .timers = kTimers,
            .message_kinds = std::size(kMessageNames),
            .message_names = kMessageNames,
            .supports = {.election_timeout = true, .resend = true, .log_reads = true},
            .pseudo_code = pseudo_code(),
            .kind = &kAtomicCommitKind,
            .narration = narration(),
            .textbook = &textbook(),
            .message_classes = kMessageClasses,
            .sends_to_itself = false,
            .stall_rules = kStallRules};
  }
};

struct ThreePhaseVariant {
  using Node = three_phase::Server;
  static constexpr auto kMessageLabel = three_phase::message_label;
  static constexpr auto kDescribeMessage = three_phase::describe_message;
  static constexpr auto kDescribeDisk = three_phase::describe_disk;
  static constexpr auto kDescribeServer = three_phase::describe_server;
  static constexpr const char* kSpareError =
      "in three-phase commit every server must be a member from the start";

  static ProtocolInfo info() {
    ProtocolInfo info = TwoPhaseVariant::info();
    info.id = "3pc";
    info.name = "Three-phase commit";
    info.rules = three_phase::rules();
    info.switches = three_phase::switches();
    info.message_kinds = std::size(three_phase::kMessageNames);
    info.message_names = three_phase::kMessageNames;
    info.supports.resend = false;
    info.pseudo_code = three_phase::pseudo_code();
    info.narration = three_phase::narration();
    info.textbook = &three_phase::textbook();
    info.stall_rules = kThreePhaseStallRules;
    info.known_limit =
        "a known limit of three-phase commit, which mistakes a partition or a delay for a crash";
    return info;
  }
};

template <class Variant>
class CommitDurable final : public CodedDurable<Command, CommitDurable<Variant>, Storage> {
 public:
  using CodedDurable<Command, CommitDurable, Storage>::CodedDurable;
  const PersistentState& state() const { return this->storage().values(); }

  DiskFacts facts() const override {
    return {.promised = transaction_epoch(state().length()),
            .last = {},
            .decided = state().outcomes.length(),
            .length = state().length(),
            .gone = 0,
            .runs = 1,
            .holds = 1,
            .members = state().members,
            .next = 0,
            .incarnation = state().incarnation};
  }
  const Command* at(LogIndex index) const override {
    if (index == 0 || index > state().length()) return nullptr;
    return state().is_prepared(index) ? &state().prepared_command : &state().outcomes.at(index).command;
  }
  uint64_t identity(LogIndex index) const override {
    const Command* command = at(index);
    if (command == nullptr) return 0;
    return state().is_prepared(index) || state().has_committed(index) ? command->identity()
                                                                      : kAbortedIdentity;
  }
  AttemptName attempt(LogIndex) const override { return {}; }
  Durable<Command>::Snapshot snapshot() const override { return {}; }
  AcceptedLog accepted() const override { return {}; }
  /// An outcome is final as soon as one disk holds it. Being prepared, even everywhere, settles nothing.
  Epoch accepted_in(LogIndex index) const override {
    return index <= state().outcomes.length() ? transaction_epoch(index) : Epoch();
  }
  void configurations(std::vector<Configuration>& out) const override {
    if (state().members != 0) out.push_back({1, state().members, 0, 0, 0, true});
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override {
    Variant::kDescribeDisk(state(), window, view);
    describe_transactions(state(), view);
  }
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(this->storage()); }
  void learn_decided(const Durable<Command>&) override {}
};

template <class Variant>
class CommitReplica final : public CodedReplica<Command, CommitReplica<Variant>, typename Variant::Node,
                                                Message, CommitDurable<Variant>> {
  using Base = CodedReplica<Command, CommitReplica, typename Variant::Node, Message, CommitDurable<Variant>>;
  using Base::server_;

 public:
  using Base::Base;

  Result<uint64_t> propose(const Command& entry) override { return server_.propose(entry); }
  void take(Output<Command>& out) override {
    Base::take(out);
    server_.take_results(out.news);
  }
  Facts facts() const override {
    const Site& site = server_.site();
    return {.promised = transaction_epoch(site.state().length()),
            .leads = {},
            .decided = site.decided(),
            .length = site.state().length(),
            .runs = 1,
            .joins = 0,
            .standing = Standing::member,
            .left = 0,
            .timer_ticks = server_.ticks_to_next_timer(),
            .waiting = server_.pending_requests(),
            .broken = nullptr};
  }
  Aims aims() const override {
    return {.stands = {}, .follows = {}, .place = 1, .wants = 0, .timer = kTimerName};
  }
  /// A commit needs the transaction on every disk, whereas one server is enough to abort.
  Quorum quorum(LogIndex index) const override {
    const PersistentState& state = server_.site().state();
    const bool needs_all = index > state.outcomes.length() || state.has_committed(index);
    return {1, state.members, needs_all ? count_of(state.members) : 1, 0, 0};
  }
  void describe(const LogWindow& window, ServerView& view) const override {
    Variant::kDescribeServer(server_, this->tick_us_, window, view);
    describe_transactions(server_.site().state(), view);
    for (LogCell& cell : view.cells)
      if (const std::optional<bool> yes = server_.site().vote_on(cell.index))
        cell.vote = *yes ? TransactionVote::yes : TransactionVote::no;
  }
  void fire(std::string_view) override { server_.fire_timer(); }
  void trace_lines(LineTracer tracer) override { server_.trace_lines(tracer); }
};

template <class Variant>
class CommitProtocol final : public CodedProtocol<Command, Message, CommitDurable<Variant>, Storage> {
 public:
  const ProtocolInfo& info() const override {
    static const ProtocolInfo kInfo = Variant::info();
    return kInfo;
  }
  std::unique_ptr<Durable<Command>> empty() const override {
    return std::make_unique<CommitDurable<Variant>>(Storage());
  }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start,
                                                  const Durable<Command>& durable) const override {
    if (!contains(start.members, start.id)) return fail(Variant::kSpareError);
    const Config config{.id = start.id,
                        .members = start.members,
                        .timeout_ticks = start.options.election_ticks,
                        .resend_ticks = start.options.resend_ticks,
                        .forgotten_starts = start.forgotten_starts,
                        .switches = start.switches,
                        .explain = start.explain,
                        .lines = start.lines};
    Storage storage(start.synchronous);
    storage.edit() = static_cast<const CommitDurable<Variant>&>(durable).state();
    return std::make_unique<CommitReplica<Variant>>(typename Variant::Node(config, std::move(storage)),
                                                    start);
  }
  MessageLabel label(const Envelope& message) const override {
    return Variant::kMessageLabel(message.letter.as<Message>().body);
  }
  void describe(const Envelope& message, MessageView& view) const override {
    Variant::kDescribeMessage(message.letter.as<Message>().body, view);
  }
};

}  // namespace
}  // namespace paxoscope::two_phase_commit

const paxoscope::Protocol<paxoscope::Command>* paxoscope::new_two_phase_commit() {
  return new two_phase_commit::CommitProtocol<two_phase_commit::TwoPhaseVariant>();
}

const paxoscope::Protocol<paxoscope::Command>* paxoscope::new_three_phase_commit() {
  return new two_phase_commit::CommitProtocol<two_phase_commit::ThreePhaseVariant>();
}
