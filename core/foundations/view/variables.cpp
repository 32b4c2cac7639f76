#include "view/variables.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "view/fields.h"
#include "view/named_text.h"
#include "view/roles.h"

namespace paxoscope {

void show_role(ServerView& view) {
  add_field(view, {field_id::kRole, "Role", "role"}, text_value(view.role_text));
}

void show_down(ServerView& view) {
  name_role(view, RoleId::down);
  view.activity = view.state_lost ? "Down, disk lost" : "Down; persistent state is on disk";
  show_role(view);
}

void show_log_variable(ServerView& view, std::string variable, bool durable) {
  std::string entries;
  Epoch named;
  std::string name;
  for (const LogCell& cell : view.cells) {
    if (!cell.epoch) continue;
    if (std::exchange(named, cell.epoch) != cell.epoch) name = ballot_name(view.names, cell.epoch);
    append_item(entries, " ", name);
  }
  if (entries.empty()) entries = view.log_length == 0 ? "empty" : concat("length ", view.log_length);
  view.details.push_back({.name = kLogField,
                          .value = text_value(std::move(entries)),
                          .durable = durable,
                          .variable = std::move(variable),
                          .id = field_id::kLog});
}

void show_applied_index(ServerView& view, std::string variable) {
  view.details.push_back({.name = "Applied index",
                          .value = index_value(view.decided_index),
                          .durable = true,
                          .variable = std::move(variable),
                          .optional_on_disk = true,
                          .id = field_id::kAppliedIndex});
}

void set_applied_index(ServerView& view, LogIndex applied) {
  for (Field& detail : view.details)
    if (detail.id == field_id::kAppliedIndex) detail.value = index_value(applied);
}

void mark_leader_only(ServerView& view, size_t first) {
  for (size_t i = first; i < view.fields.size(); ++i) view.fields[i].leader_only = true;
}

void mark_changed_details(ServerView& now, const ServerView& before) {
  for (Field& detail : now.details)
    if (const Field* old = find_field(before, detail); old != nullptr && old->value != detail.value)
      detail.old = old->value;
}

void list_discarded(ServerView& now, const ServerView& before) {
  const bool crashed = now.status == ServerStatus::down;
  const auto is_leader_only = [](const Field& field) { return field.leader_only; };
  const bool leads = std::any_of(now.fields.begin(), now.fields.end(), is_leader_only) ||
                     std::any_of(now.details.begin(), now.details.end(), is_leader_only);
  for (const std::vector<Field>* fields : {&before.fields, &before.details})
    for (const Field& field : *fields)
      if (crashed ? !field.durable && find_field(now, field) == nullptr : field.leader_only && !leads)
        now.discarded.push_back(field);
}

}  // namespace paxoscope
