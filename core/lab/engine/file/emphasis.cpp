#include "engine/file/emphasis.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "engine/file/state_claim.h"
#include "view/fields.h"

namespace paxoscope {
namespace {

/// Reads servers or a message in the notation of the equivalent claim.
bool read_subject_as_claim(const std::string& text, StepSubject& subject) {
  WordReader words(text);
  const Result<StateClaim> claim = parse_state_claim(words);
  if (!claim || claim->twins != 0) return false;
  subject.servers = claim->servers;
  subject.from = claim->from;
  subject.to = claim->to;
  subject.name = claim->text;
  return subject.servers != 0 || !subject.name.empty();
}

bool read_subject(std::string_view text, StepSubject& subject) {
  using Kind = StepSubject::Kind;
  if (take_prefix(text, "index ")) {
    subject.kind = Kind::index;
    subject.index = read_number(text, UINT32_MAX).value_or(0);
    return subject.index != 0;
  }
  if (take_prefix(text, "entry ")) {
    subject.kind = Kind::entry;
    subject.name = trim_spaces(text);
    return true;
  }
  if (text == "last entries") return true;
  if (take_prefix(text, "lost ")) {
    subject.kind = Kind::lost_message;
    return read_subject_as_claim(concat("in flight ", text), subject) && subject.from != 0;
  }
  if (text.ends_with(':')) return false;
  std::string_view owner = take_until(text, ':');
  while (!text.empty()) {
    std::string_view key = subject.fields.emplace_back(trim_spaces(take_until(text, ',')));
    // What remains after the field's ID is nothing, or a server's letter as in "next_index[B]".
    if (key.ends_with('[') || take_until(key, '[').empty() || (!key.empty() && key.substr(1) != "]"))
      return false;
  }
  subject.kind = Kind::servers;
  if (take_prefix(owner, "server ")) return read_subject_as_claim(concat("can lead ", owner), subject);
  subject.kind = Kind::message;
  return take_prefix(owner, "message ") && read_subject_as_claim(concat("in flight ", owner), subject);
}

}  // namespace

bool StepSubject::matches(const ServerView& server, const LogCell& cell) const {
  if (kind == Kind::last_entries) return &cell == &server.cells.back();
  if (kind != Kind::entry) return cell.index == index;
  // These two labels are display text, unlike a client's command.
  if (cell.content == CellContent::no_op) return name == "no-op";
  if (cell.outcome == TransactionOutcome::aborted) return name == "abort";
  return cell.label == name;
}

bool StepSubject::matches(const MessageView& message) const {
  return kind == (is_lost(message) ? Kind::lost_message : Kind::message) && type_of(message) == name &&
         (from == 0 || message.from == from) && (to == 0 || message.to == to);
}

Result<StepSubject> parse_step_subject(std::string_view text) {
  StepSubject subject;
  subject.written = text;
  if (read_subject(trim_spaces(text), subject)) return subject;
  return fail(concat("cannot emphasize ", quote(text),
                     "; write 'index 2', 'entry x=1', 'last entries', 'server A,B', 'message Prepare A>B' or "
                     "'lost Prepare A>B'"));
}

bool Emphasis::has_index(LogIndex index) const {
  return std::any_of(subjects.begin(), subjects.end(),
                     [&](const StepSubject& one) { return one.index == index; });
}

bool Emphasis::has_server(ServerId server) const {
  return std::any_of(subjects.begin(), subjects.end(),
                     [&](const StepSubject& one) { return contains(one.servers, server); });
}

bool Emphasis::has_cell(const ServerView& server, const LogCell& cell) const {
  return std::any_of(subjects.begin(), subjects.end(),
                     [&](const StepSubject& one) { return one.matches(server, cell); });
}

const StepSubject* Emphasis::find(const MessageView& message) const {
  for (const StepSubject& subject : subjects)
    if (subject.matches(message)) return &subject;
  return nullptr;
}

std::string field_key(const Field& field) {
  return field.peer == 0 ? id_of(field) : concat(id_of(field), "[", server_label(field.peer), "]");
}

std::string field_values(const StepSubject& subject, const std::vector<Field>& fields) {
  std::string values;
  for (const std::string& key : subject.fields)
    for (const Field& field : fields) {
      if (field_key(field) != key) continue;
      // Braces keep a value such as "x=3, y=1" apart from the list around it.
      const std::string& value = field.value.text;
      append_item(values, ", ", field.variable.empty() || field.peer != 0 ? field.name : field.variable,
                  " = ", value.find('=') == std::string::npos ? value : concat("{", value, "}"),
                  field.on_disk ? " (not yet on disk)" : "");
    }
  return values;
}

std::string printed_values(const Emphasis& emphasis, const Observation& seen) {
  std::string printed;
  for (const StepSubject& subject : emphasis.subjects) {
    if (subject.fields.empty()) continue;
    for (const ServerView& server : seen.servers) {
      if (!contains(subject.servers, server.id)) continue;
      std::string values = field_values(subject, server.fields);
      const std::string details = field_values(subject, server.details);
      if (!details.empty()) append_item(values, ", ", details);
      if (!values.empty())
        append_item(printed, " ", kOwnerMark, server_name(seen, server.id), ":", kOwnerMark, " ", values,
                    ".");
    }
    for (const MessageView& message : seen.messages) {
      const std::string values = subject.matches(message) ? field_values(subject, message.fields) : "";
      if (values.empty()) continue;
      std::string line = concat(kOwnerMark, message.name, " from ", server_name(seen, message.from));
      if (subject.to != 0) append_item(line, " to ", server_name(seen, message.to));
      append_item(line, ":", kOwnerMark, " ", values, ".");
      // The copies of a broadcast are printed once.
      if (printed.find(line) == std::string::npos) append_item(printed, " ", line);
    }
  }
  return printed;
}

}  // namespace paxoscope
