// Mutual exclusion on a ring. The server that holds the numbered token serves its waiting requests, and then
// passes the token to its successor until that one acknowledges it.
#pragma once

#include <variant>

#include "replica/key_value.h"
#include "tests/toy/logless_durable.h"
#include "tests/toy/ring/mutual_exclusion.h"
#include "view/futures.h"

namespace paxoscope::token_ring {

struct Token {
  uint64_t number = 0;
};
struct Ack {
  uint64_t number = 0;
};
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  std::variant<Token, Ack> body;
};

/// The persistent state.
struct Ring {
  ServerSet members = 0;
  uint64_t token = 0;    ///< The number of the token that this server received last.
  bool holds = false;    ///< It has not passed that token on.
  bool passing = false;  ///< Its successor has not acknowledged token + 1.

  void describe(ServerView& view) const {
    view.epoch = mutual_exclusion::token_epoch(token);
    view.role_text = view.activity = "Server";
    add_field(view, {mutual_exclusion::kTokenField, "Token"}, epoch_value(view.epoch), true);
    add_field(view, {mutual_exclusion::kHoldsField, "Holds it"}, boolean_value(holds), true);
  }
};

template <class A>
void fields(A& a, Token& m) {
  a(m.number);
}
template <class A>
void fields(A& a, Ack& m) {
  a(m.number);
}
template <class A>
void fields(A& a, Message& m) {
  a(m.from, m.to, m.body);
}
template <class A>
void fields(A& a, Ring& ring) {
  a(ring.members, ring.token, ring.holds, ring.passing);
}

inline constexpr RuleInfo kRules[] = {
    {"M1", "A server accepts a token only if its number is higher than that of the last one.", "folklore"}};
inline constexpr SwitchInfo kSwitches[] = {
    {"M1.duplicate", SwitchKind::safety, "A server accepts a token that it has received before."}};

using RingDurable = LoglessDurable<Ring>;

class RingReplica final : public Replica<Command> {
 public:
  RingReplica(const Start& start, const Ring& kept)
      : self_(start.id),
        synchronous_(start.synchronous),
        rejects_duplicates_(start.switches.on(0)),
        ring_(kept) {
    if (ring_.members == 0 && self_ == first_of(start.members)) ring_ = {0, 1, true, false};
    ring_.members = start.members;
  }

  std::unique_ptr<Replica> copy() const override { return std::make_unique<RingReplica>(*this); }
  void tick(uint32_t ticks) override {
    elapsed_ += ticks;
    if (elapsed_ >= kPeriodTicks) fire({});
  }
  void fire(std::string_view) override {
    elapsed_ = 0;
    if (durable_ < written_) return;
    if (ring_.holds) {
      for (const uint64_t request : std::exchange(waiting_, {}))
        served_.push_back({.number = request, .fate = Fate::decided, .ballot = epoch()});
      if (successor() == self_) return;
      edit() = {ring_.members, ring_.token, false, true};
    }
    if (ring_.passing) unsent_.push_back({self_, successor(), Token{ring_.token + 1}});
  }
  void deliver(const Envelope& envelope) override {
    const Message& message = envelope.letter.as<Message>();
    if (const auto* ack = std::get_if<Ack>(&message.body)) {
      if (ring_.passing && ack->number == ring_.token + 1) edit().passing = false;
      return;
    }
    const uint64_t number = std::get<Token>(message.body).number;
    if (number > ring_.token || !rejects_duplicates_) edit() = {ring_.members, number, true, false};
    unsent_.push_back({self_, message.from, Ack{number}});
  }
  Result<uint64_t> propose(const Command&) override {
    waiting_.push_back(++requests_);
    return requests_;
  }
  void completed(uint64_t write) override { durable_ = write; }
  /// Messages wait until every change is on disk.
  void take(Output<Command>& out) override {
    out.write = written_;
    if (synchronous_) durable_ = written_;
    if (durable_ == written_)
      for (const Message& message : std::exchange(unsent_, {})) letters_.open().push_back(message);
    letters_.hand_out(out.messages);
    for (const News<Command>& news : std::exchange(served_, {})) out.news.push_back(news);
  }

  const Durable<Command>& durable() const override { return view_.see(ring_); }
  Facts facts() const override {
    return {{}, {}, 0, 0, 1, 0, Standing::member, 0, kPeriodTicks - elapsed_, waiting_.size(), nullptr};
  }
  Aims aims() const override { return {ring_.holds ? epoch() : Epoch{}, {}, 1, 0, "pass"}; }
  Quorum quorum(LogIndex) const override { return {1, ring_.members, 1, 0, 0}; }
  void describe(const LogWindow& window, ServerView& view) const override {
    durable().describe(window, view);
    if (ring_.holds) view.role = Role::leader;
    add_field(view, {mutual_exclusion::kWaitingField, "Waiting requests"},
              count_value(static_cast<int64_t>(waiting_.size())));
  }
  void add_to(Hasher& hasher) const override {
    hasher.add(elapsed_, waiting_.size(), written_ - durable_);
    HashWriter(hasher).value(unsent_);
  }

 private:
  static constexpr uint32_t kPeriodTicks = 20;

  Epoch epoch() const { return mutual_exclusion::token_epoch(ring_.token); }
  ServerId successor() const {
    for (const ServerId id : servers_in(ring_.members))
      if (id > self_) return id;
    return first_of(ring_.members);
  }
  Ring& edit() {
    ++written_;
    return ring_;
  }

  ServerId self_;
  bool synchronous_;
  bool rejects_duplicates_;
  Ring ring_;
  uint64_t written_ = 1;
  uint64_t durable_ = 0;
  uint32_t elapsed_ = 0;
  uint64_t requests_ = 0;
  std::vector<uint64_t> waiting_;
  std::vector<News<Command>> served_;
  std::vector<Message> unsent_;
  Letters<Message> letters_;
  mutable RingDurable view_;
};

/// The protocol's own invariant, which remembers the number on each server's disk.
inline std::optional<std::string> check_numbers_grow(std::span<const CheckedServer> servers,
                                                     InvariantMemory& memory) {
  memory.resize(servers.size());
  for (size_t i = 0; i < servers.size(); ++i) {
    const Ring& ring = static_cast<const RingDurable*>(servers[i].disk)->storage();
    const uint64_t before = std::exchange(memory[i], ring.token);
    if (ring.token < before)
      return concat("server ", server_label(servers[i].id), " went back from token ", before, " to ",
                    ring.token);
  }
  return std::nullopt;
}

inline constexpr InvariantInfo kInvariants[] = {
    {"tokens-grow", "Monotonic Tokens", "token numbers never decrease",
     "The token number on a server's disk never decreases.", check_numbers_grow}};

class RingProtocol : public CodedProtocol<Command, Message, RingDurable, Ring> {
 public:
  const ProtocolInfo& info() const override {
    static constexpr const char* kTimers[] = {"pass"};
    static const ProtocolInfo kInfo{.id = "token-ring",
                                    .name = "Token ring",
                                    .traits = {.has_log = false, .reconfigures = false, .compacts = false},
                                    .words = {.epoch = "token", .leader = "token holder"},
                                    .rules = kRules,
                                    .switches = kSwitches,
                                    .timers = kTimers,
                                    .message_kinds = 2,
                                    .message_names = kMessageNames,
                                    .kind = &mutual_exclusion::kKind,
                                    .invariants = kInvariants};
    return kInfo;
  }
  std::unique_ptr<Durable<Command>> empty() const override { return std::make_unique<RingDurable>(Ring{}); }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start,
                                                  const Durable<Command>& durable) const override {
    return std::make_unique<RingReplica>(start, static_cast<const RingDurable&>(durable).storage());
  }
  MessageLabel label(const Envelope& envelope) const override {
    const auto& body = envelope.letter.as<Message>().body;
    const uint64_t number = std::visit([](const auto& message) { return message.number; }, body);
    return {body.index() == 0 ? MessageFamily::request : MessageFamily::reply, kMessageNames[body.index()],
            mutual_exclusion::token_epoch(number)};
  }
  void describe(const Envelope&, MessageView&) const override {}

 private:
  static constexpr const char* kMessageNames[] = {"Token", "Ack"};
};

}  // namespace paxoscope::token_ring
