#include "trace/description_diff.h"

#include "view/roles.h"

namespace paxoscope::traces {
namespace {

/// Moves `key` from `before` to `now`, with a new value. Returns whether the key is new or its value differs.
template <class Value>
bool carry_over(const std::string& key, Value value, std::map<std::string, Value>& before,
                std::map<std::string, Value>& now) {
  auto known = before.extract(key);
  if (!known) {
    now.insert_or_assign(key, std::move(value));
    return true;
  }
  const bool changed = known.mapped() != value;
  known.mapped() = std::move(value);
  now.insert(std::move(known));
  return changed;
}

}  // namespace

void DescriptionDiff::add_changes(const ServerView& view, StateReport& state, TextPool& texts) {
  if (const auto role = std::tie(view.role, view.role_text, view.leads, view.activity);
      !role_ || *role_ != role) {
    role_ = role;
    state.role = view.role;
    state.role_text = texts.intern(view.role_id != RoleId::unknown ? std::string_view(role_key(view.role_id))
                                                                   : view.role_text);
    if (has_activity_ || !view.activity.empty()) state.activity = texts.intern(view.activity);
    has_activity_ = !view.activity.empty();
  }

  auto removed_fields = std::exchange(fields_, {});
  for (const Field& field : view.fields)
    if (!field.value.text.empty() && carry_over(field.name, field.value.text, removed_fields, fields_))
      state.fields.emplace_back(texts.intern(field.name), texts.intern(field.value.text));
  for (const auto& field : removed_fields) state.fields.emplace_back(texts.intern(field.first), 0);

  auto removed_registers = std::exchange(registers_, {});
  for (const RegisterCell& cell : view.registers)
    if (carry_over(cell.key, {cell.value, cell.stamp}, removed_registers, registers_))
      state.registers.emplace_back(texts.intern(cell.key), ReportedEntry{.kind = ReportedEntry::Kind::entry,
                                                                         .label = texts.intern(cell.value),
                                                                         .epoch = cell.stamp});
  for (const auto& cell : removed_registers)
    state.registers.emplace_back(texts.intern(cell.first), ReportedEntry{});
}

}  // namespace paxoscope::traces
