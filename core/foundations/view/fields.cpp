#include "view/fields.h"

#include <utility>

#include "base/text.h"

namespace paxoscope {
namespace {

Field& append_field(std::vector<Field>& fields, const FieldName& name, FieldValue value) {
  constexpr size_t kUsualFields =
      8;  // A Field is large, so growing from one would cost more than filling it in.
  if (fields.empty()) fields.reserve(kUsualFields);
  Field& field = fields.emplace_back();
  field.id = name.id;
  field.name = name.label;
  field.variable = name.variable;
  field.value = std::move(value);
  return field;
}

}  // namespace

Field& add_field(ServerView& view, const FieldName& name, FieldValue value, bool durable) {
  Field& field = append_field(view.fields, name, named_value(std::move(value), view.names));
  field.durable = durable;
  return field;
}

Field& add_detail(ServerView& view, std::string_view id, std::string_view variable, FieldValue value) {
  return append_field(view.details, {id, variable, variable}, named_value(std::move(value), view.names));
}

void add_peer_detail(ServerView& view, std::string_view id, std::string_view variable, ServerId peer,
                     FieldValue value) {
  Field& element = add_detail(view, id, variable, std::move(value));
  element.name = concat(variable, "[", server_name(view.names, peer), "]");
  element.peer = peer;
  element.leader_only = true;
}

void add_field(MessageView& view, const FieldName& name, FieldValue value) {
  append_field(view.fields, name, named_value(std::move(value), view.names));
}

const Field* find_field(const std::vector<Field>& fields, std::string_view id, ServerId peer) {
  for (const Field& field : fields)
    if (field.peer == peer && id_of(field) == id) return &field;
  return nullptr;
}

const Field* find_field(const ServerView& server, std::string_view id, ServerId peer) {
  const Field* field = find_field(server.fields, id, peer);
  return field != nullptr ? field : find_field(server.details, id, peer);
}

}  // namespace paxoscope
