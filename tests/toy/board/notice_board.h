// A protocol that signs its messages and shares nothing else with PBFT. A client sends a signed notice to all
// 4f + 1 servers, each of which stores it, relays it and returns a receipt. There are no leaders,
// certificates or checkpoints.
#pragma once

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "replica/byzantine_support.h"
#include "replica/key_value.h"
#include "replica/protocol_kind.h"
#include "tests/toy/logless_durable.h"
#include "view/futures.h"
#include "view/observation.h"

namespace paxoscope::notice_board {

struct Notice {
  Command command;
  Signature signature;  ///< The client's, or the server's in a receipt.

  bool is_signed_by(ServerId signer) const {
    return signature.signer() == signer && signature.verifies(hash_of(command));
  }
  bool is_authentic() const { return is_signed_by(client_address(command.client)); }
};
struct Post : Notice {};
struct Relay : Notice {};
struct Receipt : Notice {};
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  std::variant<Post, Relay, Receipt> body;
};
/// A server's state, which a crash erases.
struct Board {
  ServerSet members = 0;
  std::vector<Notice> notices = {};

  static void describe(ServerView& view) { view.role_text = view.activity = "Server"; }
};

template <class A>
void fields(A& a, Notice& notice) {
  a(notice.command, notice.signature);
}
template <class A>
void fields(A& a, Message& m) {
  a(m.from, m.to, m.body);
}
template <class A>
void fields(A& a, Board& board) {
  a(board.members, board.notices);
}

inline const Notice& notice_in(const Envelope& envelope) {
  return std::visit([](const Notice& one) -> const Notice& { return one; },
                    envelope.letter.as<Message>().body);
}

using BoardDurable = LoglessDurable<Board>;

inline std::optional<std::string> check_authentic(std::span<const CheckedServer> servers, InvariantMemory&) {
  for (const CheckedServer& server : servers)
    for (const Notice& notice : static_cast<const BoardDurable*>(server.disk)->storage().notices)
      if (!notice.is_authentic()) return concat("server ", server_label(server.id), " holds a forged notice");
  return std::nullopt;
}

inline constexpr const char* kBuiltInInvariants[] = {"no-forgery"};
inline constexpr InvariantInfo kInvariants[] = {{"authentic", "Authenticity", "clients signed all notices",
                                                 "A server holds only what a client has signed.",
                                                 check_authentic}};
inline constexpr ProtocolKind kKind{.name = "notice board",
                                    .built_in_invariants = kBuiltInInvariants,
                                    .invariants = kInvariants,
                                    .clients = {.command = "notice"},
                                    .servers_per_liar = 4};

inline constexpr RuleInfo kRules[] = {
    {"N1", "A server stores a notice only if its client signed it.", "folklore"}};
inline constexpr SwitchInfo kSwitches[] = {{"N1.verify", SwitchKind::safety, "A server stores any notice."}};
inline constexpr const char* kMessageNames[] = {"Post", "Relay", "Receipt"};
inline constexpr MessageClass kMessageClasses[] = {{.type = "Receipt", .role = MessageClass::Role::vote}};

inline FaultBounds bounds_of(ServerSet members) {
  const uint32_t tolerated = (count_of(members) - 1) / kKind.servers_per_liar;
  return {tolerated, count_of(members) - tolerated, count_of(members) - tolerated};
}

class BoardReplica final : public Replica<Command> {
 public:
  explicit BoardReplica(const Start& start)
      : key_(*start.signer), verifies_(start.switches.on(0)), board_{start.members} {}

  std::unique_ptr<Replica> copy() const override { return std::make_unique<BoardReplica>(*this); }
  void deliver(const Envelope& envelope) override {
    const Notice& notice = notice_in(envelope);
    if (verifies_ && !notice.is_authentic()) return;
    const ServerId self = key_.identity();
    if (std::ranges::find(board_.notices, notice.command, &Notice::command) == board_.notices.end()) {
      board_.notices.push_back(notice);
      for (const ServerId peer : servers_in(board_.members & ~server_bit(self)))
        letters_.open().push_back({self, peer, Relay{notice}});
    }
    if (is_client(envelope.from))
      letters_.open().push_back(
          {self, envelope.from, Receipt{{notice.command, key_.sign(hash_of(notice.command))}}});
  }
  void take(Output<Command>& out) override {
    out.write = board_.notices.size() + 1;
    letters_.hand_out(out.messages);
  }
  void tick(uint32_t) override {}
  void completed(uint64_t) override {}
  Result<uint64_t> propose(const Command&) override { return fail("only a client can sign a notice"); }

  const Durable<Command>& durable() const override { return view_.see(board_); }
  Facts facts() const override { return {{}, {}, 0, 0, 1, 0, Standing::member, 0, UINT32_MAX, 0, nullptr}; }
  Aims aims() const override { return {}; }
  Quorum quorum(LogIndex) const override {
    return {1, board_.members, bounds_of(board_.members).quorum, 0, 0};
  }
  void describe(const LogWindow& window, ServerView& view) const override {
    durable().describe(window, view);
  }
  void add_to(Hasher& hasher) const override { durable().add_to(hasher); }

 private:
  Signer key_;
  bool verifies_;
  Board board_;
  Letters<Message> letters_;
  mutable BoardDurable view_;
};

class BoardClient final : public ProtocolClient {
 public:
  explicit BoardClient(const Start& start) : key_(*start.signer), members_(start.members) {}

  std::unique_ptr<ProtocolClient> copy() const override { return std::make_unique<BoardClient>(*this); }
  void request(const Command& command, ServerId) override {
    open_ = Notice{command, key_.sign(hash_of(command))};
    receipts_ = 0;
    time_out();
  }
  void time_out() override {
    for (const ServerId server : servers_in(members_ & ~receipts_))
      letters_.open().push_back({key_.identity(), server, Post{*open_}});
  }
  void deliver(const Envelope& envelope) override {
    const Notice& receipt = notice_in(envelope);
    if (open_ && receipt.command == open_->command && receipt.is_signed_by(envelope.from))
      receipts_ |= server_bit(envelope.from);
  }
  void take(ClientOutput& out) override {
    letters_.hand_out(out.messages);
    if (!open_ || count_of(receipts_) < bounds_of(members_).replies) return;
    open_.reset();
    out.result = ShortText("posted");
  }
  void trace_lines(LineTracer) override {}
  void describe(ClientProgress& view) const override { view.matching = count_of(receipts_); }
  void add_to(Hasher& hasher) const override { hasher.add(receipts_, open_ ? hash_of(open_->command) : 0); }

 private:
  Signer key_;
  ServerSet members_;
  std::optional<Notice> open_;
  ServerSet receipts_ = 0;
  Letters<Message> letters_;
};

class BoardProtocol final : public CodedProtocol<Command, Message, BoardDurable, Board>, ByzantineSupport {
 public:
  const ProtocolInfo& info() const override {
    static const ProtocolInfo kInfo{.id = "board",
                                    .name = "Notice board",
                                    .traits = {.has_log = false,
                                               .keeps_disks = false,
                                               .reconfigures = false,
                                               .compacts = false,
                                               .signs_messages = true},
                                    .words = {},
                                    .rules = kRules,
                                    .switches = kSwitches,
                                    .timers = {},
                                    .message_kinds = 3,
                                    .message_names = kMessageNames,
                                    .supports = {.byzantine = true},
                                    .kind = &kKind,
                                    .message_classes = kMessageClasses};
    return kInfo;
  }
  std::unique_ptr<Durable<Command>> empty() const override { return std::make_unique<BoardDurable>(Board{}); }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start,
                                                  const Durable<Command>&) const override {
    return std::make_unique<BoardReplica>(start);
  }
  MessageLabel label(const Envelope& envelope) const override {
    MessageLabel label{is_client(envelope.to) ? MessageFamily::reply : MessageFamily::request,
                       kMessageNames[envelope.kind],
                       {}};
    label.slot = {notice_in(envelope).command.identity(), 0, static_cast<uint8_t>(envelope.kind + 1)};
    return label;
  }
  void describe(const Envelope&, MessageView&) const override {}
  const ByzantineSupport* byzantine() const override { return this; }

 private:
  FaultBounds bounds(ServerSet members, const ByzantineOptions&) const override { return bounds_of(members); }
  std::unique_ptr<ProtocolClient> start_client(const Start& start) const override {
    return std::make_unique<BoardClient>(start);
  }
  std::vector<LieKind> lies_for(const Envelope&) const override { return {LieKind::other_request}; }
  /// The liar changes the notice's text, and signs it in the client's place.
  Result<Envelope> tell(const Envelope& envelope, const Lie&, const LiarMeans& means) const override {
    Letters<Message> letters;
    Message& message = letters.open().emplace_back(envelope.letter.as<Message>());
    Notice& notice = std::visit([](Notice& one) -> Notice& { return one; }, message.body);
    notice.command.text = ShortText("forged");
    notice.signature = means.key.sign(hash_of(notice.command));
    std::vector<Envelope> one;
    letters.hand_out(one);
    return one.front();
  }
  void signatures_in(const Envelope& envelope, std::vector<Signature>& out) const override {
    out.push_back(notice_in(envelope).signature);
  }
  void certificates(const Durable<Command>&, std::vector<HeldCertificate>&) const override {}
  std::span<const char* const> phases() const override { return kMessageNames; }
  uint8_t normal_phases() const override { return 3; }
};

}  // namespace paxoscope::notice_board
