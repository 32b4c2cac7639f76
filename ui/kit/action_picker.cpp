#include "ui/kit/action_picker.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "ui/kit/names.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

struct PickableRow {
  ActionKind kind;
  Aim aim;
  const char* prompt;
};

const PickableRow& row_of(PickableAction action) {
  static constexpr PickableRow kRows[] = {
      {ActionKind::heal_all, Aim::nothing, ""},
      {ActionKind::propose, Aim::running_server, "Click the server that proposes "},
      {ActionKind::crash, Aim::server, "Click a server to crash or restart it"},
      {ActionKind::restart, Aim::down_server, "Click the server that restarts"},
      {ActionKind::partition, Aim::server, "Click the servers on one side of the partition"},
      {ActionKind::fire, Aim::running_server, "Click the server whose timeout expires"},
      {ActionKind::isolate, Aim::server, "Click the server to isolate"},
      {ActionKind::cut, Aim::link, "Click the link to cut"},
      {ActionKind::drop, Aim::message, "Click the message to drop"},
      {ActionKind::delay, Aim::message, "Click the message to delay"},
      {ActionKind::set_disk, Aim::running_server, "Click the server whose disk fills up"},
      {ActionKind::play_as, Aim::running_server, "Click the server to recruit"},
  };
  static_assert(std::size(kRows) == static_cast<size_t>(PickableAction::recruit) + 1);
  return kRows[static_cast<size_t>(action)];
}

/// Prefers the election timeout. A leader has none, so its other timer fires instead.
std::string timer_to_fire(const ServerView& server) {
  for (const TimerView& timer : server.timers)
    if (timer.kind == TimerKind::election) return timer.id;
  return server.timers.empty() ? "" : server.timers.front().id;
}

}  // namespace

void ActionPicker::toggle(PickableAction action) {
  const bool was_waiting = action_ == action;
  cancel();
  if (!was_waiting) action_ = action;
}

bool ActionPicker::cancel() {
  side_ = {};
  return std::exchange(action_, PickableAction::none) != PickableAction::none;
}

Aim ActionPicker::aim() const {
  return aim_of(action_);
}

std::string ActionPicker::write(const Observation& seen) const {
  return write_.empty() ? next_write(seen) : write_;
}

std::string ActionPicker::prompt(const Observation& seen) const {
  if (can_apply(seen))
    return concat("Add more servers, or press Apply to cut off ", instance_labels(side_, seen.names));
  return concat(row_of(action_).prompt, action_ == PickableAction::propose ? write(seen) : "");
}

Result<std::optional<Action>> ActionPicker::pick(const Item& item, const Observation& seen) {
  constexpr TimeUs kDelayUs = 100'000;  // Whatever else is in flight arrives first.
  PAXO_ASSERT(waits());
  if (action_ == PickableAction::partition) {
    (is_twin(item.a) ? side_.twins : side_.originals) ^= server_bit(item.a);
    return std::optional<Action>();
  }
  const ServerView* server = server_of(seen, item.a);
  Action action{.kind = row_of(action_).kind, .a = item.a, .b = item.b, .message_id = item.number};
  if (action_ == PickableAction::propose) action.text = write(seen);
  if (action_ == PickableAction::crash && server != nullptr && server->status == ServerStatus::down)
    action.kind = ActionKind::restart;
  if (action_ == PickableAction::delay) action.amount = kDelayUs;
  if (action_ == PickableAction::fill_disk) action.text = "full";
  if (action_ == PickableAction::recruit) action.amount = 1;  // "play A", not "play A off"
  if (action_ == PickableAction::time_out && server != nullptr) {
    if (server->status == ServerStatus::up && server->timers.empty())
      return fail(concat("server ", server_name(seen, item.a), " has no running timer"));
    action.text = timer_to_fire(*server);
  }
  cancel();
  return std::optional(std::move(action));
}

InstanceSet ActionPicker::other_side(const Observation& seen) const {
  InstanceSet others;
  for (const ServerView& server : seen.servers)
    if (!side_.has(server.id)) others.add(server.id);
  return others;
}

bool ActionPicker::can_apply(const Observation& seen) const {
  return side_ != InstanceSet{} && other_side(seen) != InstanceSet{};
}

Action ActionPicker::apply(const Observation& seen) {
  PAXO_ASSERT(can_apply(seen));
  Action action = partition_between(side_, other_side(seen));
  cancel();
  return action;
}

Aim aim_of(PickableAction action) {
  return row_of(action).aim;
}

bool aims_at(Aim aim, const ServerView& server) {
  return aim == Aim::server ||
         aim == (server.status == ServerStatus::down ? Aim::down_server : Aim::running_server);
}

PickableAction action_of(ToolKind tool) {
  constexpr PickableAction kActions[] = {
      PickableAction::cut,     PickableAction::isolate, PickableAction::crash, PickableAction::time_out,
      PickableAction::propose, PickableAction::drop,    PickableAction::delay, PickableAction::fill_disk,
      PickableAction::none,    PickableAction::recruit};
  static_assert(std::size(kActions) == std::size(kToolNames));
  return kActions[static_cast<size_t>(tool)];
}

std::string next_write(const Observation& seen) {
  uint32_t proposed = 0;
  for (const OperationView& operation : seen.operations)
    if (operation.client == 0) proposed = std::max(proposed, operation.number);
  // With signed requests, the user's writes come from clients like all others.
  if (seen.byzantine.is_signed) proposed = static_cast<uint32_t>(seen.operations.size());
  std::string key(1, "xyz"[proposed % 3]);
  for (const ServerView& server : seen.servers) {
    if (seen.has_log || seen.decides_one_value || server.cells.empty() || server.registers.empty()) continue;
    key = server.registers.front().key;
    break;
  }
  return concat(key, "=", proposed + 1);
}

std::string instance_labels(const InstanceSet& instances, const std::vector<std::string>& names) {
  std::vector<ServerId> addresses;
  for (const ServerId id : servers_in(instances.originals | instances.twins)) {
    if (contains(instances.originals, id)) addresses.push_back(id);
    if (contains(instances.twins, id)) addresses.push_back(twin_address(id));
  }
  return name_list(names, addresses);
}

Action partition_between(const InstanceSet& one, const InstanceSet& other) {
  Action action{.kind = ActionKind::partition, .groups = {one.originals, other.originals}};
  if ((one.twins | other.twins) != 0) action.twin_groups = {one.twins, other.twins};
  return action;
}

}  // namespace paxoscope::ui
