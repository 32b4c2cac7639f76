#include "view/named_observation.h"

#include "view/server_names.h"

namespace paxoscope {
namespace {

struct Renamer {
  const std::vector<std::string>& names;
  ServerSet values;

  void operator()(std::string& text) const { text = with_server_names(text, names, values); }
  void operator()(FieldValue& value) const {
    value.text = with_server_names(value.text, names, value.kind == FieldKind::text ? values : 0);
  }
  void operator()(std::vector<Field>& fields) const {
    for (Field& field : fields) {
      (*this)(field.name);
      (*this)(field.value);
      if (field.old) (*this)(*field.old);
      if (field.on_disk) (*this)(*field.on_disk);
    }
  }
  /// A membership entry lists servers, whereas a command is the user's text.
  void operator()(LogCell& cell) const {
    if (cell.content != CellContent::command) cell.label = with_server_names(cell.label, names);
  }
};

}  // namespace

FieldValue named_value(FieldValue value, const std::vector<std::string>& names) {
  if (!names.empty() && value.kind != FieldKind::text) Renamer{names, 0}(value);
  return value;
}

void name_message(MessageView& message, const std::vector<std::string>& names, ServerSet values) {
  const Renamer rename{names, values};
  for (std::string* text : {&message.value, &message.summary, &message.detail, &message.brief}) rename(*text);
  rename(message.fields);
}

void name_note(NoteView& note, const std::vector<std::string>& names, ServerSet values) {
  const Renamer rename{names, values};
  rename(note.sentence);
  rename(note.values);
}

void name_observation(Observation& seen, ServerSet values) {
  const Renamer rename{seen.names, values};
  for (ServerView& server : seen.servers) {
    rename(server.activity);
    for (std::vector<Field>* fields : {&server.fields, &server.details, &server.discarded}) rename(*fields);
    for (LogCell& cell : server.cells) rename(cell);
    for (PendingEntry& pending : server.shadow_log.pending) rename(pending.status);
  }
  for (MessageView& message : seen.messages) name_message(message, seen.names, values);
  for (CheckView& check : seen.checks) rename(check.text);
  for (FutureView& future : seen.futures) rename(future.reason);
  for (ChosenView& chosen : seen.chosen) rename(chosen.cell);
  for (FutureLife& life : seen.lives) {
    rename(life.why);
    rename(life.earlier);
    for (LifeAttempt& attempt : life.attempts)
      for (LifeStage& stage : attempt.stages) {
        rename(stage.title);
        rename(stage.detail);
      }
  }
}

}  // namespace paxoscope
