#include "ui/views/cluster/armed_action.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

InstanceSet unpicked_servers(const Context& context) {
  InstanceSet others;
  for (const ServerView& server : context.frame.observation.servers)
    if (!picked_instances(context.selection).has(server.id)) others.add(server.id);
  return others;
}

/// Prefers the election timeout. A leader has none, so its other timer fires instead.
std::string timer_to_fire(const ServerView& server) {
  for (const TimerView& timer : server.timers)
    if (timer.kind == TimerKind::election) return timer.id;
  return server.timers.empty() ? "" : server.timers.front().id;
}

}  // namespace

std::string next_write(const Observation& observation) {
  uint32_t proposed = 0;
  for (const OperationView& operation : observation.operations)
    if (operation.client == 0) proposed = std::max(proposed, operation.number);
  // With signed requests, the user's writes come from clients like all others.
  if (observation.byzantine.is_signed) proposed = static_cast<uint32_t>(observation.operations.size());
  return concat(std::string(1, "xyz"[proposed % 3]), "=", proposed + 1);
}

void toggle_armed(Context& context, ArmedAction action) {
  const bool waiting = context.selection.armed == action;
  disarm(context);
  if (waiting) return;
  context.selection.armed = action;
  context.semantics.say(armed_prompt(context));
}

void disarm(Context& context) {
  context.selection.armed = ArmedAction::none;
  context.selection.picked = context.selection.picked_twins = 0;
  context.animating = true;
}

std::string armed_prompt(const Context& context) {
  switch (context.selection.armed) {
    case ArmedAction::none:
      break;
    case ArmedAction::propose:
      return concat("Click the server that proposes ", next_write(context.frame.observation));
    case ArmedAction::crash:
      return "Click a server to crash or restart it";
    case ArmedAction::time_out:
      return "Click the server whose timeout expires";
    case ArmedAction::partition:
      if (!can_apply_partition(context)) return "Click the servers on one side of the partition";
      return concat("Add more servers, or press Apply to cut off ",
                    instance_labels(picked_instances(context.selection), context.frame.observation.names));
  }
  return {};
}

bool act_on_server(Context& context, ServerId id) {
  const ServerView* server = server_of(context.frame.observation, id);
  if (server == nullptr || context.frame.read_only) return false;
  switch (context.selection.armed) {
    case ArmedAction::none:
      return false;
    case ArmedAction::partition:
      (is_twin(id) ? context.selection.picked_twins : context.selection.picked) ^= server_bit(id);
      context.semantics.say(armed_prompt(context));
      context.animating = true;
      return true;
    case ArmedAction::propose:
      perform(context, {.kind = ActionKind::propose, .a = id, .text = next_write(context.frame.observation)});
      break;
    case ArmedAction::crash:
      perform(
          context,
          {.kind = server->status == ServerStatus::down ? ActionKind::restart : ActionKind::crash, .a = id});
      break;
    case ArmedAction::time_out:
      if (server->status == ServerStatus::up && server->timers.empty()) {
        context.semantics.say(
            concat("Server ", server_name(context.frame.observation, id), " has no running timer."));
        return true;
      }
      perform(context, {.kind = ActionKind::fire, .a = id, .text = timer_to_fire(*server)});
      break;
  }
  disarm(context);
  return true;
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

bool can_apply_partition(const Context& context) {
  return context.selection.armed == ArmedAction::partition &&
         picked_instances(context.selection) != InstanceSet{} && unpicked_servers(context) != InstanceSet{};
}

void apply_partition(Context& context) {
  perform(context, partition_between(picked_instances(context.selection), unpicked_servers(context)));
  disarm(context);
}

}  // namespace paxoscope::ui
