#include "two_phase_commit/three_phase_views.h"

#include <iterator>

#include "base/text.h"
#include "two_phase_commit/views.h"
#include "view/fields.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope::two_phase_commit::three_phase {
namespace {

/// The pseudo-code's names, indexed by Phase.
constexpr const char* kCommitPhaseNames[] = {"idle",       "voting",         "following", "electing",
                                             "collecting", "pre-committing", "recovering"};
static_assert(std::size(kCommitPhaseNames) == static_cast<size_t>(Phase::recovering) + 1);

RoleId role_in_transaction(const Server& server) {
  if (server.phase() == Phase::recovering) return RoleId::recovering;
  if (server.is_coordinator() || server.phase() == Phase::collecting ||
      server.phase() == Phase::pre_committing)
    return RoleId::coordinator;
  if (server.phase() == Phase::idle) return RoleId::participant;
  return server.is_pre_committed() ? RoleId::pre_committed : RoleId::in_doubt;
}

std::string activity_in_transaction(const Server& server) {
  switch (server.phase()) {
    case Phase::voting:
      return concat("Phase 1: ", count_of(server.yes_votes()), " of ",
                    count_of(server.config().participants()), " votes");
    case Phase::following:
      return server.is_pre_committed() ? "Pre-committed, holding its lock" : "In doubt, holding its lock";
    case Phase::electing:
      return server.is_pre_committed() ? "Pre-committed, asking the others" : "In doubt, asking the others";
    case Phase::collecting:
      return "Backup coordinator, collecting states";
    case Phase::pre_committing:
      return "Phase 2: waiting for Acks";
    case Phase::recovering:
      return "Restarted, asking for the outcome";
    case Phase::idle:
      break;
  }
  return server.is_coordinator() ? "Coordinator, idle" : "Participant, no locks held";
}

}  // namespace

MessageLabel message_label(const Body& body) {
  MessageLabel label = two_phase_commit::message_label(body);
  if (std::holds_alternative<Ack>(body)) {
    label.name = label.type = kMessageNames[body.index()];
    label.brief.format = "ok";
  }
  return label;
}

void describe_message(const Body& body, MessageView& view) {
  two_phase_commit::describe_message(body, view);
  if (std::holds_alternative<Ack>(body)) view.detail = "is now pre-committed";
}

void describe_disk(const PersistentState& state, const LogWindow& window, ServerView& view) {
  show_down(view);
  describe_state(state, state.outcomes.length(), /*has_commit_record=*/false, window, view);
}

void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view) {
  const Site& site = server.site();
  view.members = count_of(server.config().members);
  name_role(view, role_in_transaction(server));
  view.role = view.role_id == RoleId::coordinator ? Role::leader : Role::follower;
  view.activity = activity_in_transaction(server);
  add_field(view, {field_id::kRole, "Role", "role"},
            text_value(server.is_coordinator() ? "Coordinator" : "Participant"));
  add_field(view, {"phase", "Phase", "phase"},
            text_value(kCommitPhaseNames[static_cast<size_t>(server.phase())]));
  add_field(view, {"pre_committed", "Pre-committed", "preCommitted"},
            boolean_value(server.is_pre_committed()));
  add_field(view, {"awaited", "Waiting for", "awaited"}, servers_value(servers_of(server.awaited())));
  if (server.is_coordinator()) {
    const size_t first = view.fields.size();
    add_field(view, {field_id::kYesVotes, "Voted Yes", "votes"},
              servers_value(servers_of(server.yes_votes())));
    add_field(view, {"requests", "Queued requests"}, count_value(static_cast<int64_t>(server.queued())));
    mark_leader_only(view, first);
  } else {
    add_field(view, {"operational", "Operational", "up"}, servers_value(servers_of(server.operational())));
  }
  describe_state(site.state(), site.decided(), /*has_commit_record=*/false, window, view);
  for (LogCell& cell : view.cells)
    cell.pre_committed = server.is_pre_committed() && site.state().is_prepared(cell.index);
  if (server.deadline() == kNoDeadline) return;
  const auto remaining = static_cast<TimeUs>(server.deadline() - site.now());
  view.timers.push_back(
      {kTimerName, TimerKind::election, remaining * tick_us, server.config().timeout_ticks * tick_us});
}

}  // namespace paxoscope::two_phase_commit::three_phase
