#include "two_phase_commit/views.h"

#include <iterator>

#include "base/text.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope::two_phase_commit {
namespace {

constexpr MessageFamily kFamilies[] = {
    MessageFamily::request, MessageFamily::request,  MessageFamily::reply,
    MessageFamily::refusal, MessageFamily::decision, MessageFamily::refusal,
    MessageFamily::reply,   MessageFamily::request,  MessageFamily::reply};
static_assert(std::size(kFamilies) == std::variant_size_v<Body>);
static_assert(std::size(kMessageNames) == std::variant_size_v<Body>);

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

/// Shows the persistent state. An outcome after `decided` is still on its way to the disk.
void describe_state(const PersistentState& state, TransactionId decided, const LogWindow& window,
                    ServerView& view) {
  view.epoch = transaction_epoch(state.length());
  view.decided_index = decided;
  view.log_length = state.length();
  show_variable(view, "Prepared", "prepared", transaction_or_none(state.prepared ? state.length() : 0), true);
  show_variable(view, "Outcomes", "outcomes", count_value(static_cast<int64_t>(state.outcomes.length())),
                true);
  if (view.id == first_of(state.members))
    show_variable(view, "Commit record", "commitRecord", transaction_or_none(state.commit_record), true);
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

void describe_coordinator(const Server& server, ServerView& view) {
  const PersistentState& state = server.site().state();
  const Coordinator& coordinator = server.coordinator();
  const uint32_t participants = count_of(server.config().participants());
  view.role = Role::leader;
  view.role_text = "Coordinator";
  view.activity = "Coordinator, idle";
  if (state.prepared) {
    view.support = concat(count_of(coordinator.yes_votes()), " of ", participants, " votes");
    view.activity = concat("Phase 1: ", view.support);
  } else if (state.commit_record != 0) {
    view.activity = concat("Phase 2: ", count_of(coordinator.acknowledged()), " of ", participants, " done");
  }
  show_variable(view, "Role", "role", text_value(view.role_text));
  const size_t first = view.fields.size();
  show_variable(view, "Voted Yes", "votes", servers_value(servers_of(coordinator.yes_votes())));
  show_variable(view, "Replied Done", "acks", servers_value(servers_of(coordinator.acknowledged())));
  view.show("Queued requests", count_value(static_cast<int64_t>(coordinator.queued())));
  mark_leader_only(view, first);
}

void describe_participant(const Server& server, ServerView& view) {
  view.role = Role::follower;
  view.role_text = "Participant";
  view.activity = "Participant, no locks held";
  if (server.participant().is_blocked(server.site())) {
    view.role_text = "Blocked";
    view.activity = "Blocked, waiting for the coordinator";
  } else if (server.site().state().prepared) {
    view.role_text = "In doubt";
    view.activity = "In doubt, holding its lock";
  }
  show_variable(view, "Role", "role", text_value("Participant"));
}

}  // namespace

MessageLabel message_label(const Body& body) {
  return {kFamilies[body.index()], kMessageNames[body.index()], transaction_epoch(transaction_of(body))};
}

void describe_message(const Body& body, MessageView& view) {
  if (const TransactionId transaction = transaction_of(body); transaction != 0)
    view.fields.push_back({"Transaction", count_value(static_cast<int64_t>(transaction))});
  const Command* command = command_of(body);
  if (command == nullptr) return;
  view.value = command->label();
  view.fields.push_back({"Command", text_value(view.value)});
  view.attempts.push_back(command->identity());
}

void describe_disk(const PersistentState& state, const LogWindow& window, ServerView& view) {
  view.role_text = "Down";
  view.activity = view.state_lost ? "Down, disk lost" : "Down; persistent state is on disk";
  show_variable(view, "Role", "role", text_value("Down"));
  describe_state(state, state.outcomes.length(), window, view);
}

void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view) {
  const Site& site = server.site();
  const Config& config = server.config();
  view.members = count_of(config.members);
  if (server.is_coordinator())
    describe_coordinator(server, view);
  else
    describe_participant(server, view);
  describe_state(site.state(), site.decided(), window, view);
  if (server.role_deadline() == kNoDeadline) return;
  const bool resends = server.is_coordinator() && !server.coordinator().collects_votes();
  const auto remaining = static_cast<TimeUs>(server.role_deadline() - site.now());
  const TimeUs period = resends ? config.resend_ticks : config.timeout_ticks;
  // The ring around a server shows the kind of timer that makes it give up waiting.
  const TimerKind kind = resends ? TimerKind::resend : TimerKind::election;
  view.timers.push_back({kTimerName, kind, remaining * tick_us, period * tick_us});
}

}  // namespace paxoscope::two_phase_commit
