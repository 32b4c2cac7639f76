#include "two_phase_commit/views.h"

#include <iterator>

#include "base/text.h"
#include "two_phase_commit/three_phase_views.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope::two_phase_commit {
namespace {

constexpr MessageKind kCommitKinds[] = {
    {MessageFamily::request, "Forward", {}, "{c}"},
    {MessageFamily::request, "Prepare", {}, "{c}"},
    {MessageFamily::reply, "Yes", kAcknowledgement, "yes"},
    {MessageFamily::refusal, "No", kNegativeReply, "no"},
    {MessageFamily::decision, "Commit", {}, "transaction {e}"},
    {MessageFamily::refusal, "Abort", {}, "transaction {e}"},
    {MessageFamily::reply, "Done", kPositiveReply, "done"},
    {MessageFamily::request, "Ask", {}, "transaction {e}"},
    {MessageFamily::reply, "InDoubt", kNeutralReply, "outcome unknown"},
    {MessageFamily::request, "PreCommit", {}, "transaction {e}"},
    {MessageFamily::request, "StateRequest", {}, "transaction {e}"},
    {MessageFamily::reply, "PreCommitted", kNeutralReply, "pre-committed"},
    {MessageFamily::reply, "Recovering", kNeutralReply, "has restarted"}};
/// MessageView::detail of each kind. It follows the command, if the message carries one.
constexpr const char* kCommitDetails[] = {", for the coordinator",
                                          ", asks for a vote",
                                          "votes Yes, and holds its lock",
                                          "votes No",
                                          "the transaction has committed",
                                          "the transaction has aborted",
                                          "has committed, and released its lock",
                                          "asks for the outcome",
                                          "has voted Yes, and does not know the outcome",
                                          "every participant has voted Yes",
                                          "takes over, and asks for the receiver's state",
                                          "knows that all have voted Yes, but not the outcome",
                                          "has restarted, and does not know the outcome"};
static_assert(std::size(kCommitKinds) == std::variant_size_v<Body>);
static_assert(std::size(kCommitDetails) == std::variant_size_v<Body>);
static_assert(std::size(three_phase::kMessageNames) == std::variant_size_v<Body>);

/// Returns 0 for Forward, whose request has no transaction yet.
TransactionId transaction_of(const Body& body) {
  return std::visit(
      [](const auto& message) -> TransactionId {
        if constexpr (std::is_same_v<decltype(message), const Forward&>)
          return 0;
        else
          return message.transaction;
      },
      body);
}

const Command* command_of(const Body& body) {
  if (const auto* forward = std::get_if<Forward>(&body)) return &forward->command;
  if (const auto* prepare = std::get_if<Prepare>(&body)) return &prepare->command;
  return nullptr;
}

FieldValue transaction_or_none(TransactionId transaction) {
  return text_value(transaction == 0 ? "none" : concat("transaction ", transaction));
}

void describe_coordinator(const Server& server, ServerView& view) {
  const PersistentState& state = server.site().state();
  const Coordinator& coordinator = server.coordinator();
  const uint32_t participants = count_of(server.config().participants());
  view.role = Role::leader;
  name_role(view, RoleId::coordinator);
  view.activity = "Coordinator, idle";
  if (state.prepared) {
    view.support = concat(count_of(coordinator.yes_votes()), " of ", participants, " votes");
    view.activity = concat("Phase 1: ", view.support);
  } else if (state.commit_record != 0) {
    view.activity = concat("Phase 2: ", count_of(coordinator.acknowledged()), " of ", participants, " done");
  }
  show_role(view);
  const size_t first = view.fields.size();
  add_field(view, {field_id::kYesVotes, "Voted Yes", "votes"},
            servers_value(servers_of(coordinator.yes_votes())));
  add_field(view, {field_id::kAcknowledged, "Replied Done", "acks"},
            servers_value(servers_of(coordinator.acknowledged())));
  add_field(view, {"requests", "Queued requests"}, count_value(static_cast<int64_t>(coordinator.queued())));
  mark_leader_only(view, first);
}

void describe_participant(const Server& server, ServerView& view) {
  view.role = Role::follower;
  name_role(view, RoleId::participant);
  view.activity = "Participant, no locks held";
  if (server.participant().is_blocked(server.site())) {
    name_role(view, RoleId::blocked);
    view.activity = "Blocked, waiting for the coordinator";
  } else if (server.site().state().prepared) {
    name_role(view, RoleId::in_doubt);
    view.activity = "In doubt, holding its lock";
  }
  add_field(view, {field_id::kRole, "Role", "role"}, text_value("Participant"));
}

}  // namespace

MessageLabel message_label(const Body& body) {
  const MessageKind& kind = kCommitKinds[body.index()];
  const TransactionId transaction = transaction_of(body);
  const char* type = body.index() < std::size(kMessageNames) ? kMessageNames[body.index()]
                                                             : three_phase::kMessageNames[body.index()];
  MessageLabel label{kind.family, kind.name, transaction_epoch(transaction), type, kind.traits};
  // A transaction's number is its index.
  if (std::holds_alternative<Yes>(body)) label.acknowledged = transaction;
  label.brief.format = kind.brief;
  if (const Command* command = command_of(body)) label.brief.command = command->text;
  return label;
}

void describe_message(const Body& body, MessageView& view) {
  // No message is ever stale: an earlier transaction still needs its outcome.
  const TransactionId transaction = transaction_of(body);
  if (transaction != 0) {
    add_field(view, {"transaction", "Transaction"}, count_value(static_cast<int64_t>(transaction)));
    view.summary = concat("transaction ", transaction);
  }
  const Command* command = command_of(body);
  view.detail = concat(command != nullptr ? command->label() : "", kCommitDetails[body.index()]);
  if (command == nullptr) return;
  view.summary += concat(transaction != 0 ? ", " : "", short_command(command->label()));
  view.value = command->label();
  add_field(view, {"command", "Command"}, text_value(view.value));
  view.attempts.push_back(command->identity());
}

void describe_state(const PersistentState& state, TransactionId decided, bool has_commit_record,
                    const LogWindow& window, ServerView& view) {
  view.epoch = transaction_epoch(state.length());
  view.decided_index = decided;
  view.log_length = state.length();
  add_field(view, {"prepared", "Prepared", "prepared"},
            transaction_or_none(state.prepared ? state.length() : 0), true);
  add_field(view, {"outcomes", "Outcomes", "outcomes"},
            count_value(static_cast<int64_t>(state.outcomes.length())), true);
  if (has_commit_record)
    add_field(view, {"commit_record", "Commit record", "commitRecord"},
              transaction_or_none(state.commit_record), true);
  show_log(window, view, [&](LogIndex index, LogCell& cell) {
    const bool prepared = state.is_prepared(index);
    const Command& command = prepared ? state.prepared_command : state.outcomes.at(index).command;
    cell.label = prepared || state.has_committed(index) ? std::string(command.label()) : "abort";
    cell.epoch = transaction_epoch(index);
    cell.state = index <= decided ? CellState::decided : CellState::accepted;
    cell.attempt_id = command.identity();
    return true;
  });
}

void describe_disk(const PersistentState& state, const LogWindow& window, ServerView& view) {
  show_down(view);
  describe_state(state, state.outcomes.length(), view.id == first_of(state.members), window, view);
}

void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view) {
  const Site& site = server.site();
  const Config& config = server.config();
  view.members = count_of(config.members);
  if (server.is_coordinator())
    describe_coordinator(server, view);
  else
    describe_participant(server, view);
  describe_state(site.state(), site.decided(), server.is_coordinator(), window, view);
  if (server.role_deadline() == kNoDeadline) return;
  const bool resends = server.is_coordinator() && !server.coordinator().collects_votes();
  const auto remaining = static_cast<TimeUs>(server.role_deadline() - site.now());
  const TimeUs period = resends ? config.resend_ticks : config.timeout_ticks;
  // The ring around a server shows the kind of timer that makes it give up waiting.
  const TimerKind kind = resends ? TimerKind::resend : TimerKind::election;
  view.timers.push_back({kTimerName, kind, remaining * tick_us, period * tick_us});
}

}  // namespace paxoscope::two_phase_commit
