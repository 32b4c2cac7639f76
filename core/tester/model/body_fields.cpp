#include "model/body_fields.h"

#include <algorithm>
#include <utility>

#include "base/words.h"
#include "model/node_entries.h"

namespace paxoscope::testing {

namespace {

bool kind_fits_role(Value::Kind kind, FieldRole role) {
  using Kind = Value::Kind;
  switch (role) {
    case FieldRole::none:
      return false;
    case FieldRole::entries:
      return kind == Kind::list || kind == Kind::record || kind == Kind::null;
    case FieldRole::entry_terms:
      return kind == Kind::list;

    case FieldRole::success:
    case FieldRole::rejected:
    case FieldRole::objection:
      return kind == Kind::boolean;
    case FieldRole::granted:
    case FieldRole::pre_vote:
      return kind == Kind::boolean || kind == Kind::number;
    case FieldRole::result_code:
    case FieldRole::leader_id:
      return kind == Kind::number || kind == Kind::text;
    default:
      return kind == Kind::number;
  }
}

/// Whether a record describes a log position, so that its "Term" is not the sender's term.
bool describes_log_position(const Value& record) {
  const auto has_any = [](const std::string& name, std::initializer_list<std::string_view> parts) {
    return std::any_of(parts.begin(), parts.end(),
                       [&](std::string_view part) { return name.find(part) != std::string::npos; });
  };
  return has_any(fold_name(record.name),
                 {"pre", "last", "log", "entr", "snap", "conflict", "commit", "hint"}) ||
         std::any_of(record.items.begin(), record.items.end(),
                     [](const Value& field) { return fold_name(field.name) == "index"; });
}

/// Reads the entries of one message. They share a layout, so it looks at the names only of the first.
class EntryReader {
 public:
  EntryReader(FieldNames& names, bool from_node) : names_(names), from_node_(from_node) {}

  LogEntry read(const Value& entry) {
    if (term_name_.empty()) choose_term_field(entry);
    LogEntry found = from_node_ ? identify_node_entry(entry) : LogEntry{.command = only_command(entry)};
    if (!term_name_.empty()) found.term = term_in(entry);
    return found;
  }

 private:
  /// Returns 0 unless the entry has exactly one command.
  int64_t only_command(const Value& entry) {
    commands_.clear();
    collect_commands(entry, commands_);
    const bool one_command =
        !commands_.empty() && std::equal(commands_.begin() + 1, commands_.end(), commands_.begin());
    return one_command ? commands_.front() : 0;
  }

  /// Takes the field that is called "Term", or else the only one with "term" in its name.
  void choose_term_field(const Value& entry) {
    int best = 0;
    const auto consider = [&](const Value& field) {
      if (field.kind != Value::Kind::number) return;
      const FieldMeaning meaning = names_.meaning(field.name);
      int score = 0;
      if (meaning.role == FieldRole::entry_terms || meaning.role == FieldRole::term)
        score = 2 + static_cast<int>(meaning.rank);
      else if (meaning.role == FieldRole::none && fold_name(field.name).find("term") != std::string::npos)
        score = 1;
      if (score == 0 || score < best) return;
      term_name_ =
          score > best || term_name_ == field.name ? std::string_view(field.name) : std::string_view();
      best = score;
    };
    for (const Value& field : entry.items) {
      consider(field);
      for (const Value& inner : field.items) consider(inner);
    }
  }

  [[nodiscard]] std::optional<int64_t> term_in(const Value& record) const {
    for (const Value& field : record.items)
      if (field.kind == Value::Kind::number && field.name == term_name_) return field.number;
    for (const Value& field : record.items)
      if (const std::optional<int64_t> term = term_in(field)) return term;
    return std::nullopt;
  }

  FieldNames& names_;
  bool from_node_;
  std::string_view term_name_;
  std::vector<int64_t> commands_;
};

/// Returns the members of a record whose names are all numbers, in their numeric order; otherwise nothing.
std::vector<std::pair<int64_t, const Value*>> members_by_index(const Value& record) {
  std::vector<std::pair<int64_t, const Value*>> members;
  for (const Value& member : record.items) {
    const auto index = parse_integer<int64_t>(member.name);
    if (!index) return {};
    members.emplace_back(*index, &member);
  }
  std::sort(members.begin(), members.end());
  return members;
}

}  // namespace

void collect_commands(const Value& value, std::vector<int64_t>& commands) {
  if (value.kind == Value::Kind::number && is_command(value.number)) commands.push_back(value.number);
  for (const Value& item : value.items) collect_commands(item, commands);
}

std::vector<LogEntry> read_node_entries(const Value& list, FieldNames& names) {
  EntryReader reader(names, true);
  std::vector<LogEntry> entries;
  entries.reserve(list.items.size());
  for (const Value& item : list.items) {
    LogEntry& entry = entries.emplace_back(reader.read(item));
    if (item.kind != Value::Kind::list) continue;
    for (const Value& part : item.items)
      if (!entry.term && part.kind == Value::Kind::number && !is_command(part.number))
        entry.term = part.number;
  }
  return entries;
}

BodyFields::BodyFields(const Value& body, FieldNames& names) {
  if (body.kind != Value::Kind::record) return;
  for (size_t i = 0; i < std::min<size_t>(body.items.size(), UINT8_MAX); ++i) {
    const Value& field = body.items[i];
    const auto position = static_cast<uint8_t>(i + 1);
    const FieldMeaning meaning = names.meaning(field.name);
    if (field.kind != Value::Kind::record) {
      offer(field, meaning, position, false);
      continue;
    }
    // A record called "Entries" holds either parallel lists, or the entries themselves.
    const bool holds_lists = std::any_of(field.items.begin(), field.items.end(),
                                         [](const Value& inner) { return inner.kind == Value::Kind::list; });
    if (meaning.role == FieldRole::entries && !holds_lists)
      offer(field, meaning, position, false);
    else
      add_nested(field, position, names);
  }
}

void BodyFields::add_nested(const Value& record, uint8_t position, FieldNames& names) {
  const bool log_position = describes_log_position(record);
  for (const Value& field : record.items) {
    // "PrevLog" with a member "Index" reads as "PrevLogIndex".
    FieldMeaning meaning = names.meaning(record.name + field.name);
    if (!kind_fits_role(field.kind, meaning.role)) meaning = names.meaning(field.name);
    if (meaning.role != FieldRole::term || !log_position) offer(field, meaning, position, true);
  }
}

void BodyFields::offer(const Value& field, FieldMeaning meaning, uint8_t position, bool nested) {
  // A name such as "Result" suits both a flag and a code.
  if (meaning.role == FieldRole::result_code && field.kind == Value::Kind::boolean) {
    const bool error = fold_name(field.name).find("err") != std::string::npos;
    meaning.role = error ? FieldRole::objection : FieldRole::success;
  } else if (meaning.role == FieldRole::success && field.kind != Value::Kind::boolean &&
             meaning.rank != FieldMeaning::Rank::variant) {
    meaning.role = FieldRole::result_code;
  }
  // A number called "Vote" or "VoteFor" names a server.
  if (meaning.role == FieldRole::granted && field.kind == Value::Kind::number &&
      meaning.rank == FieldMeaning::Rank::variant)
    return;
  if (!kind_fits_role(field.kind, meaning.role)) return;
  Slot& taken = slots_[static_cast<size_t>(meaning.role)];
  const int priority = 2 * static_cast<int>(meaning.rank) + (nested ? 1 : 2);
  if (priority > taken.priority) {
    taken = {&field, priority, position, false};
  } else if (priority == taken.priority) {
    const Value& other = *taken.value;
    taken.ambiguous |= other.number != field.number || other.text != field.text || !other.items.empty() ||
                       !field.items.empty();
  }
}

std::optional<int64_t> BodyFields::number(FieldRole role) const {
  const Value* field = find(role);
  if (field == nullptr || (field->kind != Value::Kind::number && field->kind != Value::Kind::boolean))
    return std::nullopt;
  return field->number;
}

std::vector<LogEntry> BodyFields::entries(FieldNames& names, bool from_node) const {
  const Value* field = find(FieldRole::entries);
  if (field == nullptr || field->items.empty()) return {};
  EntryReader reader(names, from_node);
  std::vector<LogEntry> found;
  if (field->kind == Value::Kind::list) {
    found.reserve(field->items.size());
    for (const Value& entry : field->items) found.push_back(reader.read(entry));
  } else if (const auto members = members_by_index(*field); !members.empty()) {
    for (const auto& member : members) found.push_back(reader.read(*member.second));
  } else if (const LogEntry single = reader.read(*field); single.command != 0 || single.term > 0) {
    found.push_back(single);  // In a heartbeat, the record is there but blank.
  }
  if (const Value* terms = find(FieldRole::entry_terms);
      terms != nullptr && terms->items.size() == found.size())
    for (size_t i = 0; i < found.size(); ++i)
      if (!found[i].term && terms->items[i].kind == Value::Kind::number)
        found[i].term = terms->items[i].number;
  return found;
}

}  // namespace paxoscope::testing
