// The quorum register behind the face of all protocols, for real servers. What a person sees of it are its worlds
// (register_replica.h).
#pragma once

#include <string>

#include "kinds/kinds.h"
#include "quorum_register/quorum_register.h"
#include "replica/coded.h"
#include "replica/payload.h"
#include "replica/register_request.h"
#include "view/observation.h"

namespace paxoscope {

using PayloadRegisterMessage = quorum_register::Message<std::string, std::string>;
using PayloadRegisterStorage = MemoryValues<quorum_register::RegisterValues<std::string, std::string>>;

class PayloadRegisterDurable final : public CodedDurable<Payload, PayloadRegisterDurable, PayloadRegisterStorage> {
 public:
  using CodedDurable::CodedDurable;

  DiskFacts facts() const override {
    return {.promised = {}, .last = {}, .decided = 0, .length = 0, .gone = 0, .runs = 1, .holds = 1, .members = 0, .next = 0, .incarnation = UINT32_MAX};
  }
  const Payload* at(LogIndex) const override { return nullptr; }
  uint64_t identity(LogIndex) const override { return 0; }
  AttemptName attempt(LogIndex) const override { return {}; }
  Snapshot snapshot() const override { return {}; }
  AcceptedLog accepted() const override { return {}; }
  void configurations(std::vector<Configuration>&) const override {}
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow&, ServerView&) const override {}
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(storage()); }
  void learn_decided(const Durable&) override {}
};

/// `propose` takes a RegisterRequest.
class PayloadRegisterReplica final
    : public CodedReplica<Payload, PayloadRegisterReplica, quorum_register::QuorumRegister<std::string, std::string>,
                          PayloadRegisterMessage, PayloadRegisterDurable> {
 public:
  using Register = quorum_register::QuorumRegister<std::string, std::string>;
  using CodedReplica::CodedReplica;

  Result<uint64_t> propose(const Payload& entry) override {
    RegisterRequest asked;
    Reader in(entry.bytes());
    in.value(asked);
    if (!in.done()) return fail("a register supports only reads and writes");
    if (!asked.writes) return server_.request(Register::RequestType::read(std::move(asked.key)));
    return server_.request(Register::RequestType::write(std::move(asked.value), std::move(asked.key), {asked.client, asked.number}));
  }
  void take(Output<Payload>& out) override {
    CodedReplica::take(out);
    for (const auto& how : server_.take_settled()) {
      News<Payload>& news = out.news.emplace_back();
      news.number = how.operation;
      // No timer gives up here, so such a write has lost its session or its room, and has had no effect.
      news.fate = how.outcome == quorum_register::Outcome::gave_up ? Fate::never : Fate::decided;
      news.stamp = {how.stamp.number, how.stamp.writer.server, how.stamp.writer.incarnation, how.stamp.writer.counter};
      ByteWriter answer;
      answer.value(RegisterAnswer{how.stamp.number, how.stamp.writer.server, how.outcome == quorum_register::Outcome::repeated, how.value});
      news.value = Payload(answer.bytes());
    }
  }
  Facts facts() const override {
    return {.promised = {},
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
  Quorum quorum(LogIndex) const override { return {1, server_.config().members, server_.config().to_write(), 0, 0}; }
  /// Shows the beginning of each value, which can have 64 KiB.
  void describe(const LogWindow&, ServerView& view) const override {
    constexpr size_t kShownBytes = 32;
    view.role_text = "Server";
    for (const auto& cell : server_.values().cells) {
      const quorum_register::Stamp& stamp = cell.written.stamp;
      view.registers.push_back({cell.key, cell.written.value.substr(0, kShownBytes), {1, stamp.number, 0, stamp.writer.server}});
    }
  }
  void reconnected(ServerId) override { server_.fire_resend(); }
};

class PayloadRegisterProtocol : public CodedProtocol<Payload, PayloadRegisterMessage, PayloadRegisterDurable, PayloadRegisterStorage> {
 public:
  const ProtocolInfo& info() const override {
    static constexpr const char* kTimers[] = {"resend"};
    static const ProtocolInfo kInfo{.id = "register",
                                    .name = "Quorum register",
                                    .traits = {.has_log = false, .reconfigures = false, .compacts = false},
                                    .words = {.epoch = "timestamp", .decide = "write", .final = "written", .stored = "stored", .leader = "coordinator"},
                                    .rules = quorum_register::rules(),
                                    .switches = quorum_register::switches(),
                                    .timers = kTimers,
                                    .message_kinds = 4,
                                    .kind = &kRegisterKind};
    return kInfo;
  }
  std::unique_ptr<Durable<Payload>> empty() const override { return std::make_unique<PayloadRegisterDurable>(PayloadRegisterStorage(true)); }
  Result<std::unique_ptr<Replica<Payload>>> start(const Start& start, const Durable<Payload>& durable) const override {
    quorum_register::Config own;
    own.id = start.id;
    own.members = start.members;
    own.read_quorum = start.options.read_quorum;
    own.write_quorum = start.options.write_quorum;
    own.resend_ticks = start.options.resend_ticks;
    own.drop_repeats = true;
    own.explain = start.explain;
    PayloadRegisterStorage storage(start.synchronous);
    storage.edit() = static_cast<const PayloadRegisterDurable&>(durable).storage().values();
    prepare(own, storage.edit());
    auto server = PayloadRegisterReplica::Register::with(own, std::move(storage));
    if (!server) return tl::unexpected<Error>(server.error());
    return std::make_unique<PayloadRegisterReplica>(std::move(*server), start);
  }
  MessageLabel label(const Envelope& message) const override {
    static constexpr const char* kNames[] = {"Query", "Query reply", "Store", "Store reply"};
    return {{}, kNames[message.kind], {}};
  }
  void describe(const Envelope&, MessageView&) const override {}

 protected:
  /// Lets a subclass change the settings and the stored values with which a server starts.
  virtual void prepare(quorum_register::Config&, quorum_register::RegisterValues<std::string, std::string>&) const {}
};

}  // namespace paxoscope
