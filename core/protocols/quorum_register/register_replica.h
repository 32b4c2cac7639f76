// The quorum register behind the face of all protocols (replica/replica.h), for worlds. Each key is a register of its own, and
// a client's server is the coordinator of its operations. There is no log and nobody leads.
#pragma once

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "kinds/kinds.h"
#include "quorum_register/quorum_register.h"
#include "quorum_register/stall_rules.h"
#include "replica/coded.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "view/futures.h"

namespace paxoscope {

namespace quorum_register {
extern const SubjectCatalogue kSubjects;  ///< For ProtocolInfo::subjects.
}

struct RegisterKey {
  ShortText text;

  bool operator==(const RegisterKey&) const = default;
  bool operator<(const RegisterKey& other) const { return text.view() < other.text.view(); }
};
template <class A> void fields(A& a, RegisterKey& key) { a(key.text); }

/// A value, and the operation that wrote it.
struct RegisterValue {
  ShortText text;
  uint32_t client = 0;
  uint32_t number = 0;

  bool operator==(const RegisterValue&) const = default;
};
template <class A> void fields(A& a, RegisterValue& m) { a(m.text, m.client, m.number); }
/// Returns the value as the pseudo-code shows it.
inline Command traced_value(const RegisterValue& value) {
  return Command::make(0, 0, value.text.view().empty() ? "none" : value.text.view());
}

inline WriteStamp stamp_of(const quorum_register::Stamp& stamp) {
  return {stamp.number, stamp.writer.server, stamp.writer.incarnation, stamp.writer.counter};
}
inline Epoch stamp_epoch(const quorum_register::Stamp& stamp) { return stamp_epoch(stamp_of(stamp)); }

using RegisterMessage = quorum_register::Message<RegisterValue, RegisterKey>;
using RegisterStorage = MemoryValues<quorum_register::RegisterValues<RegisterValue, RegisterKey>>;

class RegisterDurable final : public CodedDurable<Command, RegisterDurable, RegisterStorage> {
 public:
  using CodedDurable::CodedDurable;

  /// `promised` is the newest timestamp that it holds, of any key.
  DiskFacts facts() const override {
    quorum_register::Stamp newest;
    for (const auto& cell : storage().values().cells) newest = std::max(newest, cell.written.stamp);
    return {.promised = stamp_epoch(newest),
            .last = {},
            .decided = 0,
            .length = 0,
            .gone = 0,
            .runs = 1,
            .holds = 1,
            .members = 0,
            .next = 0,
            .incarnation = UINT32_MAX};
  }
  const Command* at(LogIndex) const override { return nullptr; }
  uint64_t identity(LogIndex) const override { return 0; }
  AttemptName attempt(LogIndex) const override { return {}; }
  Snapshot snapshot() const override { return {}; }
  AcceptedLog accepted() const override { return {}; }
  void configurations(std::vector<Configuration>&) const override {}
  void registers(std::vector<HeldValue>& held) const override {
    held.clear();
    held.reserve(storage().values().cells.size());
    for (const auto& cell : storage().values().cells) {
      const RegisterValue& value = cell.written.value;
      held.push_back({cell.key.text, value.text, stamp_of(cell.written.stamp), value.client, value.number});
    }
  }
  void describe(const LogWindow& window, ServerView& view) const override;
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(storage()); }
  void learn_decided(const Durable&) override {}
};

class RegisterReplica final
    : public CodedReplica<Command, RegisterReplica, quorum_register::QuorumRegister<RegisterValue, RegisterKey>, RegisterMessage,
                          RegisterDurable> {
 public:
  using Register = quorum_register::QuorumRegister<RegisterValue, RegisterKey>;
  using CodedReplica::CodedReplica;

  /// Puts and gets. A client that asks for several things at once sends a number before it has an end for the lower ones:
  /// those requests have no session, so only their timestamp identifies a retry.
  Result<uint64_t> propose(const Command& entry) override {
    const Operation operation = parse_operation(entry.label());
    if (operation.kind != OperationKind::get && operation.kind != OperationKind::put)
      return fail("a register supports only put and get");
    Register::RequestType request;
    request.key = {ShortText(operation.key)};
    if (operation.kind == OperationKind::put) {
      request.kind = quorum_register::RequestKind::write;
      request.value = {ShortText(operation.value), entry.client, entry.number};
      if (entry.open == 0) request.session = {entry.client, entry.number};
      if (entry.client != 0 && server_.config().drop_repeats) request.write_id = write_id(entry.client, entry.number);
    }
    const auto taken = server_.request(std::move(request));
    if (!taken) return fail("too many requests are pending at this server; try again later");
    asked_.emplace_back(*taken, entry);
    return *taken;
  }
  void take(Output<Command>& out) override {
    CodedReplica::take(out);
    for (const auto& [id, stamp] : server_.take_timestamps())
      out.timestamps.push_back({static_cast<uint32_t>(id >> 32), static_cast<uint32_t>(id), stamp_of(stamp)});
    for (const auto& how : server_.take_settled()) {
      const auto asked = std::find_if(asked_.begin(), asked_.end(), [&](const auto& one) { return one.first == how.operation; });
      PAXO_ASSERT(asked != asked_.end());
      News<Command>& news = out.news.emplace_back();
      news.number = how.operation;
      news.fate = Fate::decided;
      news.stamp = stamp_of(how.stamp);
      const std::string_view key = parse_operation(asked->second.label()).key;
      if (how.stamp.number != 0)
        news.value = Command::make(how.value.client, how.value.number, concat(key, "=", how.value.text.view()));
      asked_.erase(asked);
    }
  }
  void adopt_timestamp(const ChosenTimestamp& chosen) override {
    const auto [number, server, incarnation, counter] = chosen.stamp;
    server_.adopt_timestamp({write_id(chosen.client, chosen.number), {number, {server, incarnation, counter}}});
  }
  Facts facts() const override {
    return {.promised = durable().facts().promised,
            .leads = {},
            .decided = 0,
            .length = 0,
            .runs = 1,
            .joins = 0,
            .standing = Standing::member,
            .left = 0,
            .timer_ticks = server_.ticks_to_next_timer(),
            .waiting = server_.operations().size(),
            .broken = server_.broken_fact()};
  }
  Aims aims() const override { return {.stands = {}, .follows = {}, .place = 1, .wants = 0, .timer = "resend"}; }
  /// Who must hold what was acknowledged.
  Quorum quorum(LogIndex) const override {
    return {1, server_.config().members, server_.config().to_write(), 0, 0};
  }
  void describe(const LogWindow& window, ServerView& view) const override;
  void reconnected(ServerId) override { server_.fire_resend(); }
  void fire(std::string_view) override { server_.fire_resend(); }
  void trace_lines(LineTracer lines) override { server_.trace_lines(lines); }
  bool defer_writes() override {
    server_.storage().defer_writes();
    return true;
  }

 private:
  static uint64_t write_id(uint32_t client, uint32_t number) { return uint64_t{client} << 32 | number; }
  void describe_rounds(ServerView& view) const;

  std::vector<std::pair<uint64_t, Command>> asked_;  ///< by operation, ascending: those without an end
};

class RegisterProtocol final : public CodedProtocol<Command, RegisterMessage, RegisterDurable, RegisterStorage> {
 public:
  RegisterProtocol(const char* id, const char* name, bool local_reads)
      : info_{.id = id,
              .name = name,
              .traits = {.timers_restart = true,
                         .reads_locally = local_reads,
                         .has_log = false,
                         .reconfigures = false,
                         .compacts = false},
              .words = {.epoch = "timestamp", .decide = "write", .final = "written", .stored = "stored", .leader = "coordinator"},
              .rules = quorum_register::rules(),
              .switches = quorum_register::switches(),
              .timers = kTimers,
              .message_kinds = 4,
              .message_names = kMessages,
              .supports = {.resend = true, .one_at_a_time = true, .reconnect = true},
              .pseudo_code = quorum_register::pseudo_code(),
              .code_features = local_reads ? "local" : "",
              .kind = &kRegisterKind,
              .narration = quorum_register::narration(),
              .extension = local_reads ? "local reads" : nullptr,
              .textbook = &quorum_register::textbook(local_reads),
              .message_classes = kClasses,
              .sends_to_itself = false,
              .stall_rules = quorum_register::kStallRules,
              .subjects = &quorum_register::kSubjects} {}

  const ProtocolInfo& info() const override { return info_; }
  std::unique_ptr<Durable<Command>> empty() const override { return std::make_unique<RegisterDurable>(RegisterStorage(true)); }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start, const Durable<Command>& durable) const override {
    quorum_register::Config own;
    own.id = start.id;
    own.members = start.members;
    own.switches = start.switches;
    const bool meet = own.on(quorum_register::Switch::A4_intersect);
    own.read_quorum = meet ? quorum_sizes(start.options, count_of(start.members), true).read : start.options.read_quorum;
    own.write_quorum = start.options.write_quorum;
    if (info_.traits.reads_locally) own.reads = quorum_register::Reads::local;
    own.drop_repeats = start.options.sessions;
    own.retry_anywhere = true;
    own.resend_ticks = start.options.resend_ticks;
    if (start.options.one_at_a_time) own.max_running = 1;
    own.explain = start.explain;
    // Sizes that were meant for the members of another protocol.
    if (!validate(own)) own.read_quorum = own.write_quorum = 0;
    RegisterStorage storage(start.synchronous);
    storage.edit() = static_cast<const RegisterDurable&>(durable).storage().values();
    storage.edit().incarnation = std::max(storage.values().incarnation, start.forgotten_starts);
    auto server = RegisterReplica::Register::with(own, std::move(storage));
    if (!server) return tl::unexpected<Error>(server.error());
    server->trace_lines(start.lines);
    return std::make_unique<RegisterReplica>(std::move(*server), start);
  }
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;

 private:
  static constexpr const char* kTimers[] = {"resend"};
  static constexpr const char* kMessages[] = {"Query", "Query reply", "Store", "Store reply"};
  static constexpr MessageClass kClasses[] = {{.type = "Query reply", .role = MessageClass::Role::report}};

  ProtocolInfo info_;
};

}  // namespace paxoscope
