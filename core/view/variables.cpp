#include "view/variables.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope {
namespace {

constexpr char kAppliedField[] = "Applied index";

const Field* field_named(const ServerView& server, const std::string& name) {
  for (const std::vector<Field>* fields : {&server.fields, &server.details})
    for (const Field& field : *fields)
      if (field.name == name) return &field;
  return nullptr;
}

}  // namespace

Field& show_variable(ServerView& view, std::string name, std::string variable, FieldValue value,
                     bool durable) {
  view.show(std::move(name), std::move(value), durable);
  view.fields.back().variable = std::move(variable);
  return view.fields.back();
}

Field& show_detail(ServerView& view, const std::string& variable, FieldValue value) {
  view.details.push_back({.name = variable, .value = std::move(value), .variable = variable});
  return view.details.back();
}

void show_element(ServerView& view, const std::string& variable, ServerId peer, FieldValue value) {
  Field& element = show_detail(view, variable, std::move(value));
  element.name = concat(variable, "[", server_label(peer), "]");
  element.peer = peer;
  element.leader_only = true;
}

void show_log_variable(ServerView& view, std::string variable, bool durable) {
  std::string entries;
  for (const LogCell& cell : view.cells)
    if (cell.epoch) entries += concat(entries.empty() ? "" : " ", epoch_label(cell.epoch));
  if (entries.empty()) entries = view.log_length == 0 ? "empty" : concat("length ", view.log_length);
  view.details.push_back({.name = kLogField,
                          .value = text_value(std::move(entries)),
                          .durable = durable,
                          .variable = std::move(variable)});
}

void show_applied_index(ServerView& view, std::string variable) {
  view.details.push_back({.name = kAppliedField,
                          .value = index_value(view.decided_index),
                          .durable = true,
                          .variable = std::move(variable),
                          .optional_on_disk = true});
}

void set_applied_index(ServerView& view, LogIndex applied) {
  for (Field& detail : view.details)
    if (detail.name == kAppliedField) detail.value = index_value(applied);
}

void mark_leader_only(ServerView& view, size_t first) {
  for (size_t i = first; i < view.fields.size(); ++i) view.fields[i].leader_only = true;
}

void mark_changed_details(ServerView& now, const ServerView& before) {
  for (Field& detail : now.details)
    if (const Field* old = field_named(before, detail.name); old != nullptr && old->value != detail.value)
      detail.old = old->value;
}

void list_discarded(ServerView& now, const ServerView& before) {
  const bool crashed = now.status == ServerStatus::down;
  const auto is_leader_only = [](const Field& field) { return field.leader_only; };
  const bool leads = std::any_of(now.fields.begin(), now.fields.end(), is_leader_only) ||
                     std::any_of(now.details.begin(), now.details.end(), is_leader_only);
  for (const std::vector<Field>* fields : {&before.fields, &before.details})
    for (const Field& field : *fields)
      if (crashed ? !field.durable && field_named(now, field.name) == nullptr : field.leader_only && !leads)
        now.discarded.push_back(field);
}

}  // namespace paxoscope
