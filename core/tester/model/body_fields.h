// The fields of one message body, sorted by the role that their names suggest.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "model/field_names.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// It looks at the body's own fields and at those of the records directly inside it. It refers to the body,
/// which must outlive it.
class BodyFields {
 public:
  BodyFields(const Value& body, FieldNames& names);

  /// Whether any field has this role, even if it is ambiguous.
  [[nodiscard]] bool has(FieldRole role) const { return slot(role).value != nullptr; }
  /// Returns the field with this role, or null if there is none or two of equal rank disagree.
  [[nodiscard]] const Value* find(FieldRole role) const {
    return slot(role).ambiguous ? nullptr : slot(role).value;
  }
  /// Returns the field's number, or 0 or 1 for a flag.
  [[nodiscard]] std::optional<int64_t> number(FieldRole role) const;
  /// Returns the position from 1 of the top-level field that is or contains find(role), or 0.
  [[nodiscard]] uint8_t position(FieldRole role) const {
    return find(role) != nullptr ? slot(role).position : 0;
  }

  /// Reads the log entries, which may be a list, a map by index, two parallel lists or a single record.
  /// With `from_node`, identify_node_entry() says which command an entry has.
  [[nodiscard]] std::vector<LogEntry> entries(FieldNames& names, bool from_node = false) const;

 private:
  struct Slot {
    const Value* value = nullptr;
    int priority = 0;
    uint8_t position = 0;
    bool ambiguous = false;
  };

  [[nodiscard]] const Slot& slot(FieldRole role) const { return slots_[static_cast<size_t>(role)]; }
  void add_nested(const Value& record, uint8_t position, FieldNames& names);
  void offer(const Value& field, FieldMeaning meaning, uint8_t position, bool nested);

  std::array<Slot, kFieldRoleCount> slots_ = {};
};

/// Reads the log in a node's state line, whose entries look like those in its messages. In an entry that is a
/// list, the first number is taken for the term.
std::vector<LogEntry> read_node_entries(const Value& list, FieldNames& names);

/// Appends every client command that occurs anywhere in `value`.
void collect_commands(const Value& value, std::vector<int64_t>& commands);

}  // namespace paxoscope::testing
