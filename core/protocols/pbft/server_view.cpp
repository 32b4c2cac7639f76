#include "pbft/server_view.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "pbft/certificate_view.h"
#include "view/fields.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope::pbft {
namespace {

AgreementPhase phase_of(const Slot& slot) {
  if (slot.is_committed()) return AgreementPhase::committed;
  return slot.is_prepared() || slot.accepted.view == 0 ? AgreementPhase::prepared
                                                       : AgreementPhase::pre_prepared;
}

void describe_durable_state(const Storage& storage, const LogWindow& window, ServerView& view) {
  add_field(view, {"view", "View", "view"}, count_value(storage.view), true);
  add_field(view, {"entered_view", "Last view entered", "entered"}, count_value(storage.entered), true);
  add_field(view, {field_id::kDecidedIndex, "Last executed", "executed"}, index_value(storage.executed),
            true);
  add_field(view, {"low_watermark", "Low watermark", "h"}, index_value(storage.low_watermark()), true);
  add_field(view, {"high_watermark", "High watermark"}, index_value(storage.high_watermark()), true);
  view.epoch = epoch_of_view(storage.members, storage.view);
  view.decided_index = storage.executed;
  view.log_length = storage.length();
  view.trimmed_to = view.snapshot_to = view.low_watermark = storage.low_watermark();
  view.high_watermark = storage.high_watermark();
  show_log(window, view, [&](LogIndex index, LogCell& cell) {
    const Slot* slot = storage.find(index);
    if (slot == nullptr) return false;
    const Command& request = slot->request();
    cell.label = is_null(request) ? kEmptyEntry : request.label();
    cell.content = is_null(request) ? CellContent::no_op : CellContent::command;
    cell.epoch = epoch_of_view(storage.members, slot->view());
    cell.state = index <= storage.executed ? CellState::decided : CellState::accepted;
    cell.attempt_id = request.identity();
    cell.phase = phase_of(*slot);
    return true;
  });
  show_log_variable(view, "log");
}

void describe_role(const Server& server, ServerView& view) {
  const Context& context = server.config();
  const View number = server.storage().view;
  const ServerId primary = context.cluster.primary(number);
  if (server.storage().is_changing_view()) {
    view.role = primary == context.id ? Role::candidate : Role::follower;
    name_role(view, primary == context.id ? RoleId::next_primary : RoleId::backup);
    const uint32_t quorum = context.cluster.quorum();
    view.support = concat(std::min(server.views().count_asking(number), quorum), " of ", quorum, " agree");
    view.activity = concat("Changing to view ", number, ": ", view.support);
  } else if (context.leads()) {
    view.role = Role::leader;
    name_role(view, RoleId::primary);
    view.leads = epoch_of_view(context.cluster.members, number);
    view.activity = concat("Primary of view ", number);
  } else {
    view.role = Role::follower;
    name_role(view, RoleId::backup);
    view.activity = "Backup of " + server_name(view.names, primary);
  }
  show_role(view);
  add_field(view, {"primary", "Primary"}, server_value(primary));
}

}  // namespace

void describe_storage(const Storage& storage, const LogWindow& window, ServerView& view) {
  show_down(view);
  describe_durable_state(storage, window, view);
}

void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view) {
  view.members = count_of(server.config().cluster.members);
  describe_role(server, view);
  describe_durable_state(server.storage(), window, view);
  add_field(view, {"pending_requests", "Pending requests"},
            count_value(static_cast<int64_t>(server.pending().requests().size())));
  add_field(view, {"view_change_timeout", "View-change timeout"},
            duration_value(server.backoff().ticks() * tick_us));
  if (server.config().leads())
    add_field(view, {"next_free_index", "Next index", "next"}, index_value(server.storage().next_index()))
        .leader_only = true;
  view.certificates = describe_certificates(server, window);
  const auto add_timer = [&](const char* id, TimerKind kind, const Countdown& timer) {
    if (timer.is_running())
      view.timers.push_back({id, kind, timer.ticks_left() * tick_us, timer.period() * tick_us});
  };
  add_timer("election", TimerKind::election, server.view_timer());
  add_timer("resend", TimerKind::resend, server.status_timer());
}

}  // namespace paxoscope::pbft
