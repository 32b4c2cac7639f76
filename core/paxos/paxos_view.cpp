// What a person sees of Paxos: its messages and its servers.
#include "base/text.h"
#include "paxos/factory.h"
#include "paxos/paxos_replica.h"
#include "view/describe_text.h"
#include "view/observation.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using namespace paxos;

constexpr MessageKind kKinds[] = {{MessageFamily::heartbeat, "Query"},  {MessageFamily::decision, "Decided"},
                           {MessageFamily::request, "Prepare"},  {MessageFamily::reply, "Promise"},
                           {MessageFamily::request, "Accept"},   {MessageFamily::reply, "Accepted"},
                           {MessageFamily::refusal, "Refused"}};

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

std::string server_names(ServerSet set) {
  return set == 0 ? "none" : labels_of(set, " ");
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
  view.learns = contains(values.roles.learners | values.roles.proposers, values.id);
  if (view.accepts) {
    show_variable(view, "Promised ballot", "promised", epoch_value(epoch_of(values.promised)), true);
    show_variable(view, "Accepted ballot", "acceptedBallot", epoch_value(epoch_of(values.accepted)), true);
    show_variable(view, "Accepted value", "acceptedValue", text_value(values.accepted ? std::string(values.value.label()) : "none"), true);
    view.epoch = epoch_of(values.promised);
  }
  if (view.learns) show_variable(view, "Learned value", "learnedValue", text_value(values.decided ? std::string(values.decision.label()) : "none"), true);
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
  return {kKinds[envelope.kind].family, kKinds[envelope.kind].name,
          epoch_of(ballot_in(envelope.letter.as<paxos::Message>().body))};
}

void PaxosProtocol::describe(const Envelope& envelope, MessageView& view) const {
  const Body& body = envelope.letter.as<paxos::Message>().body;
  PaxosFields shown(view);
  shown(const_cast<Body&>(body));
  const Command* value = value_in(body);
  const Ballot ballot = ballot_in(body);
  view.value = value != nullptr ? std::string(value->label()) : ballot ? epoch_label(epoch_of(ballot)) : std::string();
  if (value == nullptr) return;
  view.fields.push_back({"Value", text_value(std::string(value->label()))});
  view.attempts.push_back(value->identity());
}

void PaxosDurable::describe(const LogWindow& window, ServerView& view) const {
  view.role_text = "Down";
  view.activity = view.state_lost ? "Down, disk lost" : "Down; persistent state is on disk";
  show_variable(view, "Role", "role", text_value("Down"));
  describe_disk(values(), view);
  if (window.first > 1) view.cells.clear();
}

void PaxosReplica::describe(const LogWindow& window, ServerView& view) const {
  const Config& config = server_.config();
  const Phase phase = server_.phase();
  const uint32_t answers = count_of(server_.answered());
  const bool knows = server_.values().decided;
  const std::string ballot = epoch_label(epoch_of(server_.ballot()));
  const std::string roles = roles_of(config.id, config.roles);
  const bool proposes = contains(config.roles.proposers, config.id), accepts = contains(config.roles.acceptors, config.id);
  view.role_text = !roles.empty() ? roles : phase == Phase::idle ? "Acceptor" : "Proposer";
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
  show_variable(view, "Role", "role", text_value(view.role_text));
  if (proposes) {
    const size_t first = view.fields.size();
    show_variable(view, "Own ballot", "n", epoch_value(epoch_of(server_.ballot())));
    show_variable(view, "Replies from", "replies", text_value(server_names(server_.answered())));
    view.show("Pending proposals", count_value(static_cast<int64_t>(server_.requests().size())));
    mark_leader_only(view, first);
  }
  view.epoch = epoch_of(server_.ballot());
  describe_disk(server_.values(), view);  // an acceptor's colour is that of its promise
  if (window.first > 1) view.cells.clear();
  if (const uint32_t ticks = server_.ticks_to_next_timer(); ticks != UINT32_MAX)
    view.timers.push_back({"resend", TimerKind::resend, ticks * tick_us_, config.resend_ticks * tick_us_});
}

const Protocol<Command>* new_paxos() {
  return new PaxosProtocol();
}

}  // namespace paxoscope
