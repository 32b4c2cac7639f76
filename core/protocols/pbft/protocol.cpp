// PBFT behind the interfaces of all protocols: Durable, Replica, Protocol and ByzantineSupport.
#include <algorithm>
#include <memory>
#include <utility>

#include "kinds/kinds.h"
#include "pbft/client.h"
#include "pbft/factory.h"
#include "pbft/lies.h"
#include "pbft/message_view.h"
#include "pbft/server.h"
#include "pbft/server_view.h"
#include "pbft/stall_rules.h"
#include "replica/coded.h"
#include "replica/further_invariants.h"

namespace paxoscope::pbft {
namespace {

constexpr const char* kViewTimer = "election";
constexpr const char* kStatusTimer = "resend";
constexpr const char* kTimerNames[] = {kViewTimer, kStatusTimer};

const Body& body_of(const Envelope& message) {
  return message.letter.as<Message>().body;
}

class PbftDurable final : public CodedDurable<Command, PbftDurable, Storage> {
 public:
  using CodedDurable::CodedDurable;

  DiskFacts facts() const override {
    return {.promised = epoch_of_view(storage().members, storage().view),
            .last = {},
            .decided = storage().executed,
            .length = storage().length(),
            .gone = storage().low_watermark(),
            .runs = 1,
            .holds = 1,
            .members = storage().members,
            .next = 0,
            .incarnation = UINT32_MAX};
  }
  const Command* at(LogIndex index) const override {
    const Slot* slot = storage().find(index);
    return slot == nullptr ? nullptr : &slot->request();
  }
  uint64_t identity(LogIndex index) const override {
    const Command* request = at(index);
    return request == nullptr ? 0 : hash_of(*request) | 1;
  }
  AttemptName attempt(LogIndex) const override { return {}; }
  Snapshot snapshot() const override { return {storage().low_watermark(), storage().snapshot.get()}; }
  AcceptedLog accepted() const override {
    const ServerSet members = storage().members;
    return {epoch_of_view(members, storage().entered),
            storage().length(),
            0,
            {1, members, storage().quorum, 0, 0}};
  }
  /// An entry counts towards a quorum in the view of its prepared certificate.
  Epoch accepted_in(LogIndex index) const override {
    const Slot* slot = storage().find(index);
    if (slot == nullptr || slot->prepared.proposal.request.command != slot->request()) return {};
    return epoch_of_view(storage().members, slot->prepared.proposal.view);
  }
  void configurations(std::vector<Configuration>& out) const override {
    if (storage().members != 0) out.push_back({1, storage().members, 0, 0, 0, true});
  }
  void registers(std::vector<HeldValue>&) const override {}
  void describe(const LogWindow& window, ServerView& view) const override {
    describe_storage(storage(), window, view);
  }
  void add_to(Hasher& hasher) const override { HashWriter(hasher).value(storage()); }
  /// An index counts as executed only together with its commit certificate, which is part of the same write.
  void learn_decided(const Durable&) override {}
};

class PbftReplica final : public CodedReplica<Command, PbftReplica, Server, Message, PbftDurable> {
 public:
  using CodedReplica::CodedReplica;

  Result<uint64_t> propose(const Command&) override {
    return fail("a PBFT server accepts only requests that a client has signed");
  }
  Facts facts() const override {
    const Storage& storage = server_.storage();
    const Epoch view = epoch_of_view(storage.members, storage.view);
    return {.promised = view,
            .leads = server_.config().leads() ? view : Epoch{},
            .decided = storage.executed,
            .length = storage.length(),
            .runs = 1,
            .joins = 0,
            .standing = Standing::member,
            .left = 0,
            .timer_ticks = std::min(server_.view_timer().ticks_left(), server_.status_timer().ticks_left()),
            .waiting = 0,
            .broken = nullptr};
  }
  Aims aims() const override {
    const Storage& storage = server_.storage();
    const Epoch view = epoch_of_view(storage.members, storage.view);
    const bool is_view_timer_next = server_.view_timer().ticks_left() <= server_.status_timer().ticks_left();
    return {.stands = view.owner == server_.config().id ? view : Epoch{},
            .follows = storage.is_changing_view() ? Epoch{} : view,
            .place = 1,
            .wants = 0,
            .timer = is_view_timer_next ? kViewTimer : kStatusTimer};
  }
  Quorum quorum(LogIndex) const override {
    const Cluster& cluster = server_.config().cluster;
    return {1, cluster.members, cluster.bounds.quorum, 0, 0};
  }
  void describe(const LogWindow& window, ServerView& view) const override {
    describe_server(server_, tick_us_, window, view);
  }
  void fire(std::string_view timer) override {
    if (timer == kViewTimer) server_.fire_view_timer();
    if (timer == kStatusTimer) server_.fire_status_timer();
  }
  void trace_lines(LineTracer lines) override { server_.trace_lines(lines); }
  Result<void> compact(LogIndex, Compaction) override {
    return fail("PBFT drops its log only at a stable checkpoint; set checkpoint_interval instead");
  }
};

class PbftSupport final : public ByzantineSupport {
 public:
  FaultBounds bounds(ServerSet members, const ByzantineOptions& options) const override {
    return fault_bounds(members, options);
  }
  std::unique_ptr<ProtocolClient> start_client(const Start& start) const override {
    PAXO_ASSERT(start.signer != nullptr);
    return std::make_unique<Client>(start);
  }
  std::vector<LieKind> lies_for(const Envelope& message) const override {
    return possible_lies(body_of(message));
  }
  Result<Envelope> tell(const Envelope& message, const Lie& lie, const LiarMeans& means) const override {
    Result<Body> altered = tell_lie(body_of(message), lie, means);
    if (!altered) return fail(std::move(altered.error().text));
    Letters<Message> letters;
    letters.open().push_back({message.from, message.to, std::move(*altered)});
    std::vector<Envelope> sealed;
    letters.hand_out(sealed);
    return std::move(sealed.front());
  }
  void signatures_in(const Envelope& message, std::vector<Signature>& out) const override {
    collect_signatures(body_of(message), out);
  }
  void certificates(const Durable<Command>& durable, std::vector<HeldCertificate>& out) const override {
    const Storage& storage = static_cast<const PbftDurable&>(durable).storage();
    for (const Slot& slot : storage.slots)
      if (const PrePrepare& proposal = slot.prepared.proposal; proposal.view != 0)
        out.push_back({epoch_of_view(storage.members, proposal.view), slot.index, proposal.request.command});
  }
  std::span<const char* const> phases() const override { return kPhaseNames; }
  uint8_t normal_phases() const override { return kNormalPhases; }
};

class PbftProtocol final : public CodedProtocol<Command, Message, PbftDurable, Storage> {
 public:
  const ProtocolInfo& info() const override { return info_; }
  std::unique_ptr<Durable<Command>> empty() const override {
    return std::make_unique<PbftDurable>(Storage());
  }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start,
                                                  const Durable<Command>& durable) const override {
    if (start.signer == nullptr || start.signer->identity() != start.id)
      return fail("PBFT runs only in the simulator, which gives each server its signing key");
    if (!contains(start.members, start.id))
      return fail("in PBFT every server must be a member from the start");
    return std::make_unique<PbftReplica>(Server(start, static_cast<const PbftDurable&>(durable).storage()),
                                         start);
  }
  MessageLabel label(const Envelope& message) const override { return label_message(body_of(message)); }
  void describe(const Envelope& message, MessageView& view) const override {
    describe_message(body_of(message), view);
  }
  const ByzantineSupport* byzantine() const override { return &support_; }

 private:
  PbftSupport support_;
  ProtocolInfo info_{
      .id = "pbft",
      .name = "PBFT",
      .traits = {.timers_restart = true,
                 .elections_hurry = true,
                 .decides_once = false,
                 .tells_outcome = false,
                 .hub_suffices = false,
                 .flexible_quorums = false,
                 .seals_logs = false,
                 .has_gaps = true,
                 .reconfigures = false,
                 .compacts = false,
                 .epochs_are_terms = true,
                 .rotates_leaders = true,
                 .signs_messages = true,
                 .catches_up_by_polling = true},
      .words = {"view", "configuration", "joined", "follows", "superseded", "commit", "committed", "accepted",
                "promise", "primary"},
      .rules = rules(),
      .switches = switches(),
      .timers = kTimerNames,
      .message_kinds = std::variant_size_v<Body>,
      .message_names = kMessageNames,
      .supports = {.election_timeout = true, .resend = true, .log_reads = true, .byzantine = true},
      .pseudo_code = pseudo_code(),
      .kind = &kByzantineLogKind,
      .narration = narration(),
      .textbook = &textbook(),
      .sends_to_itself = false,
      .further_invariants = kChosenInvariants,
      .stall_rules = kStallRules};
};

}  // namespace
}  // namespace paxoscope::pbft

namespace paxoscope {

const Protocol<Command>* new_pbft() {
  return new pbft::PbftProtocol();
}

}  // namespace paxoscope
