// Collects the display text of a run, for the tests of server names.
#pragma once

#include <string>
#include <vector>

#include "engine/run/pending.h"
#include "engine/run/run.h"
#include "kinds/kinds.h"
#include "view/knowledge.h"
#include "view/state_table.h"

namespace paxoscope::test {

struct DisplayTexts {
  std::vector<std::string> all;

  void add(std::initializer_list<std::string> texts) { all.insert(all.end(), texts); }
  void add_fields(const std::vector<Field>& fields) {
    for (const Field& field : fields)
      add({field.name, field.value.text, field.old ? field.old->text : "",
           field.on_disk ? field.on_disk->text : ""});
  }

  void add_server(const ServerView& server) {
    add({server.role_text, server.activity, server.support});
    for (const auto* fields : {&server.fields, &server.details, &server.discarded}) add_fields(*fields);
    for (const LogCell& cell : server.cells) add({cell.label});
    for (const PendingEntry& pending : server.shadow_log.pending) add({pending.label, pending.status});
  }

  void add_present_event(const Run& run) {
    const Observation seen = run.observe({1, 8});
    add({seen.event.title, seen.event.subtitle, seen.event.reasons, seen.event.cause_text});
    add_fields(seen.event.deciding_values);
    for (const NoteView& note : seen.event.notes) {
      add({note.sentence});
      add_fields(note.values);
    }
    for (const ServerView& server : seen.servers) add_server(server);
    for (const MessageView& message : seen.messages) {
      add({message.name, message.value, message.summary, message.detail, message.brief});
      add_fields(message.fields);
    }
    for (const CheckView& check : seen.checks) add({check.detail, check.text});
    for (const FutureView& future : seen.futures) add({future.command, future.reason});
    for (const OperationView& operation : seen.operations) add({operation.command, operation.result});
    for (const FutureLife& life : seen.lives) {
      add({life.command, life.why, life.earlier});
      for (const LifeAttempt& attempt : life.attempts)
        for (const LifeStage& stage : attempt.stages) add({stage.title, stage.detail});
    }
    if (const auto build = kind_of(seen).state_table; build != nullptr) {
      const StateTable table = build(seen);
      add({table.global_view});
      for (const StateTable::Row& row : table.rows)
        for (const StateTable::Cell& cell : row.cells) add({cell.text, cell.note});
    }
    for (const Belief& belief : beliefs_of(seen, run.timeline(), 2)) add({belief.believed, belief.truth});
    for (const ExecutedLine& line : run.code().executed_lines(Listing::implementation)) add({line.values});
    for (const PendingItem& item : pending_items(run.world())) add({item.text, item.reason});
  }

  void add_whole_run(const Run& run) {
    for (const MarkRecord& mark : run.timeline().marks) add({mark.label});
    for (const CutSpan& cut : run.timeline().cuts) add({cut.label});
    for (const BeginningRecord& beginning : run.timeline().beginnings) add({beginning.words});
    for (const Violation& violation : run.violations()) add({violation.text});
  }
};

}  // namespace paxoscope::test
