#include "world/state_changes.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/sort_items.h"
#include "base/text.h"
#include "view/assignments.h"
#include "view/difference.h"
#include "view/fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

/// Entries that are replaced without a change of length are noticed this far from the log's end.
constexpr uint32_t kInspectedEntries = 32;
/// Stands for ServerView::support, such as "2 of 3 votes".
constexpr FieldName kTallyField = {"tally", "its tally"};

/// The changes that one note reports.
struct ChangeGroup {
  std::string_view rule;
  const ExecutedLine* line = nullptr;  ///< Made the first change; null if no line writes it.
  std::vector<std::string> phrases = {};
  std::vector<Field> values = {};
};

bool has_replaced_entry(const ServerView& before, const ServerView& after) {
  return std::any_of(after.cells.begin(), after.cells.end(), [&](const LogCell& cell) {
    const LogCell* old = cell_at(before, cell.index);
    if (old == nullptr) return before.log_length == after.log_length && cell.index <= after.log_length;
    return old->attempt_id != cell.attempt_id || old->epoch != cell.epoch;
  });
}

bool log_has_changed(const ServerView& before, const ServerView& after) {
  return before.log_length != after.log_length || before.trimmed_to != after.trimmed_to ||
         has_replaced_entry(before, after);
}

std::string entries_phrase(LogIndex first, LogIndex last) {
  return first == last ? concat("entry ", first) : concat("entries ", first, "–", last);
}

std::string log_change_phrase(const ServerView& before, const ServerView& after) {
  if (before.trimmed_to != after.trimmed_to) return concat("compacts its log up to index ", after.trimmed_to);
  if (has_replaced_entry(before, after)) return "overwrites entries in its log";
  if (after.log_length < before.log_length)
    return concat("removes ", entries_phrase(after.log_length + 1, before.log_length), " from its log");
  return concat("adds ", entries_phrase(before.log_length + 1, after.log_length), " to its log");
}

/// Spells out the dash with which the inspector shows a missing value.
std::string spoken_value(const FieldValue& value) {
  return value.text.empty() || value.text == server_label(0) ? "none" : value.text;
}

/// Returns a variable's name in the pseudo-code, with its subscript, or else the inspector's label in quotes.
std::string spoken_name(const Field& field) {
  if (field.peer != 0 || field.id == kTallyField.id) return field.name;
  return field.variable.empty() ? concat("“", field.name, "”") : field.variable;
}

std::string change_phrase(const Field& field, const ServerView& before, const ServerView& after) {
  if (field.id == field_id::kLog) return log_change_phrase(before, after);
  const std::string name = spoken_name(field);
  if (!field.old) return concat("sets ", name, " to ", spoken_value(field.value));
  if (field.value == FieldValue()) return concat("discards ", name);
  return concat("changes ", name, " from ", spoken_value(*field.old), " to ", spoken_value(field.value));
}

/// Returns a phrase for each segment of the sealed log that a joining server has just received.
std::vector<std::string> fetch_phrases(const ServerView& before, const ServerView& after) {
  std::vector<std::string> phrases;
  for (const CatchUpPiece& piece : after.catch_up) {
    const auto was_done = [&](const CatchUpPiece& old) {
      return old.done && old.from <= piece.from && piece.to <= old.to;
    };
    if (!piece.done || piece.donor == 0 || piece.to <= piece.from ||
        std::any_of(before.catch_up.begin(), before.catch_up.end(), was_done))
      continue;
    phrases.push_back(concat("fetches ", entries_phrase(piece.from, piece.to - 1), " from ",
                             server_name(after.names, piece.donor)));
  }
  return phrases;
}

/// Returns the rule that best describes what a server did in a handler, or in any handler if `within` is
/// null: that of the first line that writes a variable. Only in the second case does any other line count.
std::string_view prevailing_rule(const EventTrace& event, ServerId server, const ExecutedLine* within) {
  std::string_view first;
  for (const ExecutedLine& line : event.lines) {
    if (line.server != server || (within != nullptr && line.position.handler != within->position.handler))
      continue;
    const std::string_view rule = rule_of_line(event.code, line);
    if (!rule.empty() && !variables_written(event.code, line).empty()) return rule;
    if (first.empty() && within == nullptr) first = rule;
  }
  return first;
}

void add_change(ChangeGroup& group, const Field& field, const ServerView& before, const ServerView& after) {
  group.phrases.push_back(change_phrase(field, before, after));
  if (field.value.kind != FieldKind::text)
    group.values.push_back(
        {.name = field.name, .value = field.value, .old = field.old, .peer = field.peer, .id = field.id});
}

NoteView note_of_group(const ChangeGroup& group, const ServerView& server, const EventTrace& event) {
  NoteView note;
  note.rule = group.rule;
  note.server = server.id;
  note.values = group.values;
  note.sentence = server_name(server.names, server.id);
  for (size_t i = 0; i < group.phrases.size(); ++i) {
    note.sentence += i == 0 ? " " : i + 1 == group.phrases.size() ? " and " : ", ";
    note.sentence += group.phrases[i];
  }
  if (group.line != nullptr)
    note.sentence += concat(" (", event.code.handlers[group.line->position.handler].title, ", line ",
                            event.code.at(group.line->position).number, ")");
  // A rule's text is quoted only if the line implements it, and the server has followed it in full.
  const bool broken = std::any_of(event.lines.begin(), event.lines.end(), [&](const ExecutedLine& line) {
    return line.disabled && rule_of_line(event.code, line) == group.rule;
  });
  for (const RuleInfo& rule : event.rules) {
    if (group.rule != rule.id) continue;
    note.source = rule.source;
    if (!broken && group.line != nullptr && rule_of_line(event.code, *group.line) == group.rule)
      note.sentence += concat(". ", rule.text);
  }
  return note;
}

}  // namespace

ServerView inspect_server(const World::Host& host, const std::vector<std::string>& names) {
  PAXO_ASSERT(host.server);
  ServerView view;
  view.id = host.id;
  view.names = names;
  view.cells.reserve(kInspectedEntries);
  const LogIndex length = host.facts.length;
  host.server->describe({length > kInspectedEntries ? length - kInspectedEntries + 1 : 1, kInspectedEntries},
                        view);
  set_applied_index(view, host.applied);
  if (!view.support.empty()) add_field(view, kTallyField, text_value(view.support));
  return view;
}

std::vector<Field> changed_fields(const ServerView& before, const ServerView& after) {
  std::vector<Field> changed;
  for (const std::vector<Field>* fields : {&after.fields, &after.details})
    for (const Field& field : *fields) {
      const Field* old = find_field(before, field);
      if (field.value.kind == FieldKind::duration) continue;
      if (old != nullptr) {
        if (old->value.kind == FieldKind::duration) continue;
        if (field.id == field_id::kLog ? !log_has_changed(before, after) : old->value == field.value)
          continue;
      } else if (field.id == field_id::kLog && !log_has_changed(before, after)) {
        continue;
      }
      changed.push_back(field);
      if (old != nullptr) changed.back().old = old->value;
    }
  for (const std::vector<Field>* fields : {&before.fields, &before.details})
    for (const Field& field : *fields)
      if (field.id != field_id::kLog && find_field(after, field) == nullptr) {
        changed.push_back(field);
        changed.back().old = std::exchange(changed.back().value, {});
      }
  return changed;
}

std::vector<NoteView> explain_changes(const ServerView& before, const ServerView& after,
                                      const EventTrace& event) {
  const ServerId server = after.id;
  const auto has_note = [&](std::string_view rule) {
    return std::any_of(event.notes.begin(), event.notes.end(), [&](const NoteView& note) {
      return note.server == server && (rule.empty() || note.rule == rule);
    });
  };
  std::vector<ChangeGroup> groups;
  ChangeGroup others;
  for (const Field& field : changed_fields(before, after)) {
    const bool persists = field.old && field.value != FieldValue();
    const ExecutedLine* line =
        persists ? find_assignment(event.code, event.lines, server, field.variable) : nullptr;
    std::string_view rule = line == nullptr ? "" : rule_of_line(event.code, *line);
    if (line != nullptr && rule.empty()) rule = prevailing_rule(event, server, line);
    if (rule.empty()) {
      add_change(others, field, before, after);
    } else if (!has_note(rule)) {
      auto group = std::find_if(groups.begin(), groups.end(),
                                [&](const ChangeGroup& other) { return other.rule == rule; });
      if (group == groups.end()) group = groups.insert(group, {rule, line});
      add_change(*group, field, before, after);
    }
  }
  sort_items(groups, [](const ChangeGroup& a, const ChangeGroup& b) {
    return std::pair(a.line, a.rule) < std::pair(b.line, b.rule);
  });
  if (groups.empty() && !others.phrases.empty() && !has_note("")) {
    others.rule = prevailing_rule(event, server, nullptr);
    if (std::vector<std::string> fetched = fetch_phrases(before, after); !fetched.empty())
      others.phrases = std::move(fetched);
    groups.push_back(std::move(others));
  }
  std::vector<NoteView> notes;
  notes.reserve(groups.size());
  for (const ChangeGroup& group : groups) notes.push_back(note_of_group(group, after, event));
  return notes;
}

std::vector<NoteView> explain_changes(const World& before, const World& after, const EventTrace& event,
                                      const std::vector<std::string>& names, InspectedServers& known) {
  const World::Host* was = before.host(after.touched());
  const World::Host* is = after.host(after.touched());
  // A crash or a restart is an action, and the inspector lists what it discards.
  if (was == nullptr || is == nullptr || !was->server || !is->server) return {};
  ServerView& view = known[is->id];
  if (view.id == 0) view = inspect_server(*was, names);
  const ServerView old = std::exchange(view, inspect_server(*is, names));
  return explain_changes(old, view, event);
}

}  // namespace paxoscope
