// What a person sees of Paxos: its messages and its servers.
#include "base/text.h"
#include "paxos/factory.h"
#include "paxos/paxos_replica.h"
#include "replica/ballot_facts.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/named_text.h"
#include "view/observation.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using namespace paxos;

constexpr MessageKind kKinds[] = {{MessageFamily::heartbeat, "Query", {}, "what was chosen?"},
                                  {MessageFamily::decision, "Decided", {}, "{c}"},
                                  {MessageFamily::request, "Prepare", {}, "ballot {e}"},
                                  {MessageFamily::reply, "Promise", kPromiseReply, "promise"},
                                  {MessageFamily::request, "Accept", {}, "{c}, ballot {e}"},
                                  {MessageFamily::reply, "Accepted", kAcknowledgement, "accepted"},
                                  {MessageFamily::refusal, "Refused", kNegativeReply, "no"}};

/// Sets a message's summary and detail.
struct PaxosWording {
  MessageView& view;

  std::string of(const Ballot& ballot) const { return ballot_name(view.names, epoch_of(ballot)); }
  void proposal(const Ballot& ballot, const Command& value, const char* verb) const {
    set_text(view, concat("ballot ", of(ballot), ", ", short_command(value.label())), concat(verb, " the value ", value.label()));
  }
  void operator()(const Query&) const { set_text(view, "what was chosen?", "asks which value was chosen"); }
  void operator()(const Decided& m) const {
    set_text(view, "value " + short_command(m.value.label()), concat("the value ", m.value.label(), " is chosen"));
  }
  void operator()(const Prepare& m) const { set_text(view, "ballot " + of(m.ballot), "asks for a promise"); }
  void operator()(const Promise& m) const {
    if (!m.accepted) return set_text(view, promise_text(view.names, epoch_of(m.ballot), {}), "has accepted nothing");
    set_text(view, concat("accepted ", short_command(m.value.label()), " in ballot ", of(m.accepted)),
             concat("has accepted the value ", m.value.label(), " in ballot ", of(m.accepted)));
  }
  void operator()(const Accept& m) const { proposal(m.ballot, m.value, "proposes"); }
  void operator()(const Accepted& m) const { proposal(m.ballot, m.value, "has accepted"); }
  void operator()(const Refused& m) const {
    set_text(view, "promised ballot " + of(m.promised), "refused: has promised ballot " + of(m.promised));
  }
};

struct PaxosFields final : ShownFields<PaxosFields> {
  using ShownFields::ShownFields;
  PaxosFields& ballot(const char* name, const Ballot& ballot) { return add(name, epoch_value(epoch_of(ballot))); }
};

/// Null: it carries none.
const Command* value_in(const Body& body) {
  if (const auto* decided = std::get_if<Decided>(&body)) return &decided->value;
  if (const auto* promise = std::get_if<Promise>(&body)) return promise->accepted ? &promise->value : nullptr;
  if (const auto* accept = std::get_if<Accept>(&body)) return &accept->value;
  if (const auto* accepted = std::get_if<Accepted>(&body)) return &accepted->value;
  return nullptr;
}

Ballot ballot_in(const Body& body) {
  return std::visit(
      [](const auto& message) {
        if constexpr (requires { message.ballot; })
          return message.ballot;
        else
          return Ballot{};
      },
      body);
}

std::string server_names(const ServerView& view, ServerSet set) {
  return set == 0 ? "none" : name_list(view.names, set, " ");
}

/// "Proposer, learner"; "": all servers have all roles.
std::string roles_of(ServerId id, const Roles& roles) {
  if (roles == Roles()) return {};
  std::string words;
  const std::pair<ServerSet, const char*> kinds[] = {
      {roles.proposers, "proposer"}, {roles.acceptors, "acceptor"}, {roles.learners, "learner"}};
  for (const auto& [servers, word] : kinds)
    if (contains(servers, id)) words += concat(words.empty() ? "" : ", ", word);
  return capital(words);
}

void describe_disk(const Values& values, ServerView& view) {
  view.accepts = contains(values.roles.acceptors, values.id);
  view.proposes = contains(values.roles.proposers, values.id);
  view.learns = contains(values.roles.learners | values.roles.proposers, values.id);
  if (view.accepts) {
    add_field(view, {field_id::kPromised, "Promised ballot", "promised"}, epoch_value(epoch_of(values.promised)), true);
    add_field(view, {field_id::kAcceptedBallot, "Accepted ballot", "acceptedBallot"}, epoch_value(epoch_of(values.accepted)), true);
    add_field(view, {field_id::kAcceptedValue, "Accepted value", "acceptedValue"}, text_value(values.accepted ? std::string(values.value.label()) : "none"), true);
    view.epoch = epoch_of(values.promised);
  }
  if (view.learns) add_field(view, {field_id::kLearnedValue, "Learned value", "learnedValue"}, text_value(values.decided ? std::string(values.decision.label()) : "none"), true);
  view.decided_index = values.decided ? 1 : 0;
  view.log_length = values.decided || values.accepted ? 1 : 0;
  if (view.log_length == 0) return;
  LogCell& cell = view.cells.emplace_back();
  const Command& shown = values.decided ? values.decision : values.value;
  cell.index = 1;
  cell.label = std::string(shown.label());
  cell.epoch = epoch_of(values.accepted);
  cell.state = values.decided ? CellState::decided : CellState::accepted;
  cell.attempt_id = shown.identity();
}

}  // namespace

MessageLabel PaxosProtocol::label(const Envelope& envelope) const {
  const Body& body = envelope.letter.as<paxos::Message>().body;
  const MessageKind& kind = kKinds[envelope.kind];
  MessageLabel label{kind.family, kind.name, epoch_of(ballot_in(body)), info().message_names[envelope.kind], kind.traits, 0, {kind.brief}};
  if (std::holds_alternative<Accepted>(body)) label.acknowledged = 1;
  if (const Command* value = value_in(body)) label.brief.command = value->text;
  return label;
}

void PaxosProtocol::describe(const Envelope& envelope, MessageView& view) const {
  const Body& body = envelope.letter.as<paxos::Message>().body;
  PaxosFields shown(view);
  shown(const_cast<Body&>(body));
  const Command* value = value_in(body);
  const Ballot ballot = ballot_in(body);
  view.value = value != nullptr ? std::string(value->label()) : ballot ? ballot_name(view.names, epoch_of(ballot)) : std::string();
  std::visit(PaxosWording{view}, body);
  // Proposers and learners count replies whatever they have promised as acceptors.
  if (std::holds_alternative<Prepare>(body) || std::holds_alternative<Accept>(body)) view.fencing_epoch = epoch_of(ballot);
  if (value == nullptr) return;
  add_field(view, {field_id::kValue, "Value"}, text_value(std::string(value->label())));
  view.attempts.push_back(value->identity());
}

void PaxosDurable::describe(const LogWindow& window, ServerView& view) const {
  show_down(view);
  describe_disk(values(), view);
  if (window.first > 1) view.cells.clear();
}

void PaxosReplica::describe(const LogWindow& window, ServerView& view) const {
  const Config& config = server_.config();
  const Phase phase = server_.phase();
  const uint32_t answers = count_of(server_.answered());
  const bool knows = server_.values().decided;
  const std::string ballot = ballot_name(view.names, epoch_of(server_.ballot()));
  const std::string roles = roles_of(config.id, config.roles);
  const bool proposes = contains(config.roles.proposers, config.id), accepts = contains(config.roles.acceptors, config.id);
  name_role(view, phase != Phase::idle || (proposes && !accepts) ? RoleId::proposer : accepts ? RoleId::acceptor : RoleId::learner);
  if (!roles.empty()) view.role_text = roles;
  view.role = phase == Phase::idle ? Role::follower : Role::candidate;
  view.members = count_of(config.members);
  if (phase == Phase::preparing) view.support = concat(answers, " of ", config.promises, " promises");
  if (phase == Phase::accepting) view.support = concat(answers, " of ", config.accepts, " accepted");
  view.activity = phase == Phase::preparing   ? concat("Phase 1 of ", ballot, ": ", view.support)
                  : phase == Phase::accepting ? concat("Phase 2 of ", ballot, ": ", view.support)
                  : phase == Phase::refused   ? "Rejected, backing off"
                  : knows                     ? "Has learned the chosen value"
                  : accepts                   ? "Waiting for a proposer"
                  : proposes                  ? "Waiting for a request"
                                              : "Waiting to learn the value";
  show_role(view);
  if (proposes) {
    const size_t first = view.fields.size();
    add_field(view, {field_id::kOwnBallot, "Own ballot", "n"}, epoch_value(epoch_of(server_.ballot())));
    add_field(view, {"replies_from", "Replies from", "replies"}, text_value(server_names(view, server_.answered())));
    add_field(view, {"proposals", "Pending proposals"}, count_value(static_cast<int64_t>(server_.requests().size())));
    mark_leader_only(view, first);
  }
  view.epoch = epoch_of(server_.ballot());
  describe_disk(server_.values(), view);  // an acceptor's colour is that of its promise
  if (window.first > 1) view.cells.clear();
  if (const uint32_t ticks = server_.ticks_to_next_timer(); ticks != UINT32_MAX)
    view.timers.push_back({"resend", TimerKind::resend, ticks * tick_us_, config.resend_ticks * tick_us_});
}

BallotFacts paxos::ballot_facts(const Durable<Command>& disk, const Replica<Command>* running) {
  const Values& values = static_cast<const PaxosDurable&>(disk).values();
  BallotFacts facts{values.roles, epoch_of(values.promised), epoch_of(values.accepted), values.value,
                    values.decided ? std::optional(values.decision) : std::nullopt};
  if (running == nullptr) return facts;
  const Paxos& server = static_cast<const PaxosReplica*>(running)->server();
  facts.phase = server.phase() == Phase::preparing   ? BallotPhase::preparing
                : server.phase() == Phase::accepting ? BallotPhase::accepting
                : server.phase() == Phase::refused   ? BallotPhase::refused
                                                     : BallotPhase::idle;
  facts.ballot = epoch_of(server.ballot());
  facts.replied = server.answered();
  facts.proposed = server.proposed();
  for (const QueuedRequest& request : server.requests())
    if (!request.reads && !facts.own_value) facts.own_value = request.value;
  facts.quorums = {server.config().promises, server.config().accepts};
  return facts;
}

const Protocol<Command>* new_paxos() {
  return new PaxosProtocol();
}

}  // namespace paxoscope
