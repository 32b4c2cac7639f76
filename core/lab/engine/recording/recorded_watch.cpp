#include "engine/recording/recorded_watch.h"

#include "base/text.h"
#include "engine/recording/recorded_observation.h"
#include "engine/run/watchpoint.h"
#include "view/fields.h"

namespace paxoscope::traces {

std::vector<std::string> watchable_names(const EventStore& store, ServerId server) {
  std::vector<std::string> names = {field_id::kRole, field_id::kLog};
  const ServerView last =
      describe_recorded_server(store, server, store.timeline().timeline().last_event, {1, 0});
  for (const Field& field : last.fields)
    if (!field.id.empty()) names.push_back(watch_name(field));
  for (const auto& row : store.servers().at(server).fields()) names.push_back(store.texts().shown(row.first));
  return names;
}

std::string recorded_value(const EventStore& store, const Stop& watch, uint64_t event) {
  const std::optional<WatchTarget> target = parse_watch_target(watch.message);
  if (!target || !store.servers().contains(watch.server)) return "";
  const bool is_log = target->field == field_id::kLog;
  const LogIndex length = store.servers().at(watch.server).state().at(event).length;
  const ServerView view = describe_recorded_server(
      store, watch.server, event, {std::max<LogIndex>(is_log ? length : target->index, 1), 1});
  if (target->kind == WatchTarget::Kind::entry) return watched_entry(view, target->index, {});
  if (target->field == field_id::kRole) return view.role_text;
  if (is_log)
    return watched_log(view.log_length, view.cells.empty() ? "" : view.cells.front().label, view.trimmed_to);
  for (const Field& field : view.fields)
    if (watch_name(field) == target->field || field.name == target->field) return field.value.text;
  return "";
}

bool has_watched_change(const EventStore& store, const Stop& watch, uint64_t event) {
  const auto history = store.servers().find(watch.server);
  return event != 0 && history != store.servers().end() && history->second.has_changed_at(event) &&
         recorded_value(store, watch, event) != recorded_value(store, watch, event - 1);
}

}  // namespace paxoscope::traces
